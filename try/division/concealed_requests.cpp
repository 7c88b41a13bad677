#include "try/division/concealed_requests.hpp"

#include <boost/algorithm/string.hpp>

#include "try/core/guess/evidence.hpp"
#include "try/core/guess/secret_columns.hpp"
#include "try/core/judge/checker.hpp"
#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {
namespace {

// Evidence has placeholders for IDs and its own spacing, so only the letters of a quotation are the same.
std::string letters_of(std::string text) {
  for (const char* const id : {"try-", "{id}", "{number}"}) boost::erase_all(text, id);
  std::erase_if(text, [](unsigned char each) { return std::isalpha(each) == 0; });
  return text;
}

// The size of the longest start of the text that the evidence quotes.
std::size_t quoted_size(const std::string& text, const std::string& evidence_letters) {
  std::size_t size = 0;
  while (size < text.size() && !evidence_letters.empty()) {
    const std::size_t next = std::string_view(text).substr(size).starts_with("try-") ? size + 4 : size + 1;
    if (evidence_letters.find(letters_of(text.substr(0, next))) == std::string::npos) break;
    size = next;
  }
  return size;
}

// In E'a\'b', a backslash escapes the quote.
std::size_t size_of_sql_part(std::string_view sql, bool follows_e) {
  if (!follows_e || !sql.starts_with('\'')) return sql_token_size(sql);
  std::size_t end = 1;
  while (end < sql.size() && (sql[end] != '\'' || sql.substr(end).starts_with("''")))
    end += sql[end] == '\\' || sql[end] == '\'' ? 2U : 1U;
  return end + 1;
}

bool is_sql_value(const std::string& token) {
  return token.size() > 2 &&
         (token.find_first_of("'$0123456789") == 0 || token.starts_with("--") || token.starts_with("/*"));
}

class RequestConcealer {
 public:
  explicit RequestConcealer(const StoreCatalog& stores) {
    for (const auto& [place, info] : stores.places) {
      if (info.is_key_value) places_.push_back(place);
    }
    for (const auto& [place, reason] : stores.unread) places_.push_back(place);
  }

  // `quoted` is the size of the start that must stay. Each argument of a command other than SQL is a value.
  [[nodiscard]] std::string concealed(const std::string& text, std::size_t quoted) const {
    const Query query = read_query(text);
    const bool is_sql = query.reads || query.writes || query.writes_unseen;
    std::string result, token;
    for (std::size_t at = 0; at < text.size(); at += token.size()) {
      token = text.substr(
          at, is_sql ? size_of_sql_part(std::string_view(text).substr(at), boost::iequals(token, "e"))
                     : text.find(' ', at + 1) - at);
      const bool is_value = is_sql ? is_sql_value(token) : at > 0;
      if (!is_value || at + token.size() <= quoted) {
        result += token;
      } else {
        result += token.substr(0, std::max(quoted, at) - at) + " ***" + places_in(token) + " ";
      }
    }
    return result;
  }

 private:
  // The judge asks whether a request names a lock, or a table that Ackboard could not read.
  [[nodiscard]] std::string places_in(const std::string& value) const {
    std::string names;
    for (const StorePlace& place : places_) {
      if (writes_to({Request::Kind::write, value}, place)) names += " " + place.name;
    }
    return names;
  }

  std::vector<StorePlace> places_;
};

}  // namespace

void conceal_requests(const TrialOptions& options, History& history) {
  std::map<std::size_t, std::string> evidence;  // by run
  for (const Run& run : finished_runs(history)) {
    if (const std::optional<TrialRow> row = row_of(options, history, run))
      evidence[run.index] = letters_of(boost::join(row->evidence, " "));
  }
  const RequestConcealer concealer(history.stores);
  for (Run& run : history.runs) {
    for (Job& job : run.jobs) {
      for (Request& request : job.requests) {
        if (request.kind != Request::Kind::read && request.kind != Request::Kind::write) continue;
        const std::string text = without_secret_columns(request.text, run, job),
                          error = without_secret_columns(request.error, run, job);
        request.text = concealer.concealed(text, quoted_size(text, evidence[run.index]));
        request.error = error.substr(0, quoted_size(error, evidence[run.index]));
        if (request.error != error) request.error += "***";
      }
    }
  }
}

}  // namespace ackboard::trial
