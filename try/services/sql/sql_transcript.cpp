#include "try/services/sql/sql_transcript.hpp"

#include <boost/algorithm/string.hpp>

#include "io/text/unit_text.hpp"
#include "try/core/guess/secret_columns.hpp"
#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {
namespace {

// A document or a binary value is none.
bool is_short_key(std::string_view value) {
  constexpr std::size_t kLongestKey = 80;
  return !value.empty() && value.size() <= kLongestKey &&
         boost::all(value, boost::is_alnum() || boost::is_any_of("'_-.:@/#%+ "));
}

// The tokens without comments, with one space for each gap, and with the parameters in their places.
std::vector<std::string> tokens_with_parameters(std::string_view sql,
                                                const std::vector<std::string>& parameters) {
  constexpr std::size_t kMostTokens = 5'000;
  const bool has_numbers = sql.find("$1") != sql.npos;
  std::vector<std::string> tokens;
  for (std::size_t next = 0; !sql.empty() && tokens.size() < kMostTokens;) {
    const std::size_t digits =
        sql.front() == '$' ? std::min(sql.find_first_not_of("0123456789", 1), sql.size()) - 1 : 0;
    std::string token(sql.substr(0, digits > 0 ? digits + 1 : sql_token_size(sql)));
    sql.remove_prefix(token.size());
    if (digits > 0 || (token == "?" && !has_numbers)) {
      const std::size_t index = digits > 0 ? std::strtoul(token.c_str() + 1, nullptr, 10) - 1 : next++;
      token =
          index < parameters.size() && is_short_key(parameters[index]) ? "'" + parameters[index] + "'" : "?";
    }
    if (boost::is_space()(token.front()) || token.starts_with("--") || token.starts_with("/*")) token = " ";
    if (token != " " || (!tokens.empty() && tokens.back() != " ")) tokens.push_back(token);
  }
  return tokens;
}

// A server quotes names and values alike. A name follows its kind, as in `column "total"`.
std::string without_hidden_values(const std::string& error, const std::string& statement) {
  constexpr std::string_view kKindsOfName =
      " column constraint database extension field function in index key parameter relation role savepoint "
      "schema sequence statement table type user variable view ";
  const auto ends_word = [&](std::size_t at) { return at + 1 == error.size() || error[at + 1] == ' '; };
  std::string text;
  for (std::size_t at = 0; at < error.size(); ++at) {
    const char quote = error[at];
    if ((quote != '"' && quote != '\'') || (at > 0 && boost::is_alnum()(error[at - 1]))) {
      text += quote;
      continue;
    }
    const std::string before = boost::to_lower_copy(boost::trim_right_copy(text));
    const bool is_name = is_among(before.substr(before.rfind(' ') + 1), kKindsOfName);
    // A value may contain quotes, as JSON does.
    std::size_t end = at + 1;
    while (end < error.size() && (error[end] != quote || !(is_name || ends_word(end)))) ++end;
    const std::string quoted = error.substr(at, end + 1 - at);
    text += is_name || boost::contains(statement, error.substr(at + 1, end - at - 1)) ? quoted : "?";
    at = end;
  }
  return text;
}

}  // namespace

std::string statement_with_keys(std::string_view sql, const std::vector<std::string>& parameters,
                                const std::function<bool(std::string_view)>& names_payment) {
  std::string text, table;
  bool is_condition = false, is_secret = false, follows_comparison = false;
  for (const std::string& token : tokens_with_parameters(sql, parameters)) {
    if (without_values(token).find('?') != std::string::npos) {
      const bool is_key = (is_condition && follows_comparison) || names_payment(token);
      const bool is_member = boost::trim_right_copy(text).ends_with('>') || token.starts_with("'$.");
      text += is_key && is_short_key(token) && !(is_condition && is_secret) ? token : "?";
      // A string names the member of a JSON value.
      is_secret = is_secret ||
                  (is_member && hides_values({"", table}, boost::trim_copy_if(token, !boost::is_alnum())));
      continue;
    }
    const std::string word = boost::to_lower_copy(token), name = boost::erase_all_copy(token, "\"");
    if (is_among(word, " where ; set values select ")) is_condition = word == "where";
    if (!is_among(word, " ( [ , - any array ") && word != " ")
      follows_comparison = is_among(word, " = < > in like ilike between limit offset ");
    if (boost::iends_with(text, "from ") || boost::iends_with(text, "update ") ||
        (!is_condition && text.ends_with('.')))
      table = name;
    is_secret =
        !is_among(word, " where and or ") && (is_secret || (is_condition && hides_values({"", table}, name)));
    text += token;
  }
  return boost::trim_copy(without_long_select_list(text));
}

TranscriptEntry transcribe_statement(const TrialContext& context, const std::string& sql,
                                     const std::vector<std::string>& parameters, bool is_of_library) {
  const auto names_payment = [&](std::string_view text) {
    return context.recorder.job_or_account_in(text) != nullptr;
  };
  const Query query = read_query(sql);
  TranscriptLine line{"database", statement_with_keys(sql, parameters, names_payment), kNoAnswer};
  line.is_routine =
      is_of_library || (query.reads && !query.writes && !names_payment(line.request) && is_housekeeping(sql));
  if (!boost::istarts_with(line.request, "insert"))
    line.advice =
        "If your consumer needs a row there, create it with --setup for each payment, or once with "
        "--migrate.";
  return transcribe(context, line);
}

void add_row_count(TranscriptLine& line, std::optional<std::uint64_t> rows) {
  using Mark = TranscriptLine::Mark;
  add_result(line, rows ? counted(*rows, "row") : "",
             !rows        ? Mark::none
             : *rows == 0 ? Mark::empty
                          : Mark::found);
}

void add_sql_error(TranscriptLine& line, const std::string& message) {
  add_result(line, without_hidden_values(message, line.request), TranscriptLine::Mark::error);
  const bool lacks_table =
      boost::contains(message, "does not exist") || boost::contains(message, "doesn't exist");
  line.advice = lacks_table ? "Create your tables with --migrate." : "";
}

}  // namespace ackboard::trial
