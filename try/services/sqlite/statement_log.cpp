#include "try/services/sqlite/statement_log.hpp"

#include <boost/algorithm/string.hpp>
#include <nlohmann/json.hpp>

#include "io/files/embedded.hpp"
#include "try/process/preloads.hpp"
#include "try/services/sql/sql_text.hpp"
#include "try/services/sql/sql_transcript.hpp"

namespace ackboard {

// Each has one file of try/services/sqlite/preloads.
std::span<const EmbeddedFile> node_statement_files();
std::span<const EmbeddedFile> python_statement_files();

namespace trial {
namespace {

// SQLite reads "text" as a string if no column has that name, so it must be masked like one. In a clause with
// values, only a qualified name or the left side of an operator stays.
std::string without_double_quoted_values(std::string_view sql) {
  std::string text;
  bool is_in_values = false;
  for (std::string last; !sql.empty();) {
    const std::string token(sql.substr(0, sql_token_size(sql)));
    sql.remove_prefix(token.size());
    const std::string_view rest = sql.substr(std::min(sql.size(), sql.find_first_not_of(" \t\r\n")));
    const std::string next(rest.substr(0, rest.empty() ? 0 : sql_token_size(rest)));
    const bool is_name = !is_in_values || last == "." ||
                         is_among(boost::to_lower_copy(next), " . = < > ! + - is in not like ");
    text += token.starts_with('"') && !is_name ? "''" : token;
    if (!boost::is_space()(token.front())) last = boost::to_lower_copy(token);
    if (is_among(last, " values set where in when like = < > ") ||
        (last == "select" && boost::istarts_with(text, "insert")))
      is_in_values = true;
    if (is_among(last, " from conflict returning by ; ")) is_in_values = false;
  }
  return text;
}

// With ?2 or :name, the order of the values need not be that of the question marks.
bool has_named_parameter(std::string_view sql) {
  const auto begins_name = [](char sign, char next) {
    return sign == '?' ? boost::is_digit()(next) : boost::is_any_of(":@$")(sign);
  };
  return std::ranges::adjacent_find(sql, begins_name) != sql.end();
}

}  // namespace

void add_sqlite_patches(Consumer& consumer, const std::string& folder) {
  add_preload(consumer, folder, "log_statements.cjs", node_statement_files().front().text);
  add_preload(consumer, folder, "log_statements.py", python_statement_files().front().text);
}

void StatementLog::attach(Consumer& consumer) {
  if (!context_.options.probes || !is_transcribed(context_.history)) return;
  if (!file_.is_open()) file_.open(write_trial_file(context_.folder + "/sqlite-statements.log", ""));
  add_sqlite_patches(consumer, context_.folder);
}

void StatementLog::read() {
  file_.clear();
  for (std::string text; file_.is_open() && std::getline(file_, text);) {
    partial_record_ += text;
    if (!file_.eof()) add(std::exchange(partial_record_, {}));
  }
}

void StatementLog::add(const std::string& record) {
  constexpr std::size_t kMostRecent = 1'000;
  nlohmann::json json = nlohmann::json::parse(record, nullptr, false);
  if (!json.is_object()) return;
  const auto text_in = [](const nlohmann::json& value) {
    return value.is_string() ? value.get<std::string>() : "";
  };
  const std::string id = text_in(json["id"]);
  if (const std::string sql = text_in(json["sql"]); !sql.empty()) {
    std::vector<std::string> parameters;
    if (!has_named_parameter(sql))
      std::ranges::transform(json["parameters"], std::back_inserter(parameters), text_in);
    const Query query = read_query(sql);
    // SqliteWatcher shows each commit with its changes.
    const bool is_routine = boost::istarts_with(sql, "pragma") || (query.commits && !query.writes);
    recent_.push_front(
        {id, transcribe_statement(context_, without_double_quoted_values(sql), parameters, is_routine),
         query.reads || query.writes});
    recent_.front().line->peer = "SQLite";
    if (recent_.size() > kMostRecent) recent_.pop_back();
    return;
  }
  const auto statement = std::ranges::find(recent_, id, &Statement::id);
  if (statement == recent_.end()) return;
  TranscriptLine& line = *statement->line;
  line.result.clear();
  line.mark = TranscriptLine::Mark::none;
  if (json.contains("error")) add_sql_error(line, text_in(json["error"]));
  if (statement->has_rows && json["rows"].is_number_unsigned())
    add_row_count(line, json["rows"].get<std::uint64_t>());
}

}  // namespace trial
}  // namespace ackboard
