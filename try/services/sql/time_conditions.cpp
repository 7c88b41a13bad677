#include "try/services/sql/time_conditions.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <sstream>

namespace ackboard::trial {
namespace {

// Recognizes "interval '2 seconds'", "'500 ms'::interval" and "interval 2 second".
bool has_interval_below(const SqlTokens& statement, double seconds) {
  bool has_interval = false;
  for (std::size_t i = 1; i + 1 < statement.size(); ++i) {
    const bool is_cast =
        i + 3 < statement.size() && statement[i + 1] == ":" && statement[i + 3] == "interval";
    if (statement[i - 1] != "interval" && !is_cast) continue;
    std::istringstream words(boost::erase_all_copy(statement[i], "'") + " " + statement[i + 1]);
    double number = 0;
    std::string unit;
    if (!(words >> number >> unit)) continue;
    const bool is_scaled = statement[i + 1] == "*" || (i > 1 && statement[i - 2] == "*");
    const bool is_short = unit.starts_with('s')
                              ? number < seconds
                              : (unit == "ms" || unit.starts_with("milli")) && number < 1000 * seconds;
    if (is_scaled || !is_short) return false;
    has_interval = true;
  }
  return has_interval;
}

// The number of tokens with which the statement reads the clock at this index, as in "now(6)". May be 0.
std::size_t clock_size(const SqlTokens& statement, std::size_t at) {
  if (!is_among(statement[at],
                " now current_timestamp localtimestamp clock_timestamp statement_timestamp "
                "transaction_timestamp utc_timestamp sysdate "))
    return 0;
  return statement[at + 1] != "(" ? 1 : statement[at + 2] == ")" ? 3 : 4;
}

}  // namespace

std::vector<std::string> columns_with_age(std::string_view sql, double seconds) {
  std::vector<std::string> columns;
  if (sql.find_first_of("<>") == sql.npos) return columns;
  for (SqlTokens& statement : statements_of(sql)) {
    statement.emplace_back(";");
    if (statement.front() == "delete" || has_interval_below(statement, seconds)) continue;
    for (auto each = std::ranges::find(statement, "where"); statement.end() - each > 3; ++each) {
      const bool is_bounded =
          (each[2] == "<" && each[3] != ">") || each[2] == "+" || (*each == "-" && each[2] == ">");
      if (is_bounded && is_sql_name(each[1])) columns.push_back(boost::erase_all_copy(each[1], "\""));
    }
  }
  return columns;
}

std::vector<std::string> columns_with_deadline(std::string_view sql) {
  constexpr std::size_t kPadding = 10;  // lets the loop look at the neighbors of each token
  std::vector<std::string> columns;
  if (sql.find_first_of("<>") == sql.npos) return columns;
  for (SqlTokens& words : statements_of(sql)) {
    if (words.front() == "delete") continue;
    std::erase(words, "=");
    words.insert(words.begin(), kPadding, ";");
    words.insert(words.end(), kPadding, ";");
    for (std::size_t at = kPadding; at + kPadding < words.size(); ++at) {
      const std::size_t end = at + clock_size(words, at);
      const bool follows_column = is_among(words[at - 1], " < > ");
      if (end == at || (!follows_column && !is_among(words[end], " < > "))) continue;
      const std::size_t column = follows_column ? at - 2 : end + (words[end + 2] == "." ? 3 : 1);
      const std::string& next = words[follows_column ? end : column + 1];
      if (is_sql_name(words[column]) && words[column - 1] != "+" && !is_among(next, " + - at : "))
        columns.push_back(boost::erase_all_copy(words[column], "\""));
    }
  }
  return columns;
}

}  // namespace ackboard::trial
