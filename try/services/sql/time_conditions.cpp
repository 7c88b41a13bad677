#include "try/services/sql/time_conditions.hpp"

#include <algorithm>
#include <array>
#include <boost/algorithm/string.hpp>
#include <span>
#include <sstream>

#include "try/core/timeouts.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

using SqlSpan = std::span<const std::string>;

std::string without_single_quotes(const std::string& token) { return boost::erase_all_copy(token, "'"); }

std::optional<double> seconds_in_unit(const std::string& unit) {
  constexpr std::array<std::pair<std::string_view, double>, 13> kUnits{{{"ms", 0.001},
                                                                        {"milli", 0.001},
                                                                        {"micro", 0.000'001},
                                                                        {"sec", 1},
                                                                        {"min", 60},
                                                                        {"hour", kHourSeconds},
                                                                        {"hr", kHourSeconds},
                                                                        {"day", kDaySeconds},
                                                                        {"week", 7 * kDaySeconds},
                                                                        {"s", 1},
                                                                        {"m", 60},
                                                                        {"h", kHourSeconds},
                                                                        {"d", kDaySeconds}}};
  for (const auto& [start, seconds] : kUnits) {
    if (start.size() == 1 ? unit == start : unit.starts_with(start)) return seconds;
  }
  return std::nullopt;
}

// Reads "4 hours", "90s" and "1 day 02:30:00". Months and years have no fixed length, and give nothing.
std::optional<double> seconds_in_interval(const std::string& text) {
  std::istringstream words(text);
  std::optional<double> sum;
  for (double number = 0; words >> number;) {
    std::optional<double> unit = kHourSeconds;
    if (words.peek() == ':') {
      for (double scale = 60, part = 0; words.peek() == ':' && words.ignore() >> part; scale *= 60)
        number += part / scale;
    } else {
      std::string name;
      words >> name;
      unit = seconds_in_unit(name);
    }
    if (!unit) return std::nullopt;
    sum = sum.value_or(0) + number * *unit;
  }
  return sum;
}

// Recognizes "interval '2 seconds'", "'500 ms'::interval", "interval 2 second" and "make_interval(secs =>
// 2)". `at` is the index of the value, without regard to a factor.
bool is_interval_value(SqlSpan words, std::size_t at) {
  return (at > 1 && words[at - 1] == "interval" && words[at - 2] != ":") ||
         (at > 4 && words[at - 5] == "make_interval") ||
         (at + 3 < words.size() && words[at + 1] == ":" && words[at + 3] == "interval");
}

bool has_factor(SqlSpan words, std::size_t at) {
  return (at + 1 < words.size() && words[at + 1] == "*") || (at > 1 && words[at - 2] == "*");
}

// Returns nothing if the length is unknown, or has a factor that is not one plain number.
std::optional<double> interval_at(SqlSpan words, std::size_t at) {
  const auto word = [&](std::size_t index) {
    return index < words.size() ? without_single_quotes(words[index]) : ";";
  };
  std::optional<double> seconds = seconds_in_interval(word(at));
  if (!seconds) seconds = seconds_in_interval(word(at) + " " + word(word(at - 1) == ">" ? at - 3 : at + 1));
  if (!seconds || !has_factor(words, at)) return seconds;
  const bool is_behind = word(at + 1) == "*";
  const std::optional<double> factor = amount_in(word(is_behind ? at + 2 : at - 3));
  if (!factor || is_among(word(is_behind ? at + 3 : at - 4), " . * / ^ ")) return std::nullopt;
  return *factor * *seconds;
}

// Any wait for a lease outlasts these intervals.
bool has_only_short_intervals(const SqlTokens& statement) {
  constexpr double kLongest = std::chrono::duration<double>(Timeouts::kLease).count();
  bool has_interval = false;
  for (std::size_t at = 0; at < statement.size(); ++at) {
    if (!is_interval_value(statement, at)) continue;
    if (has_factor(statement, at) || interval_at(statement, at).value_or(kLongest) >= kLongest) return false;
    has_interval = true;
  }
  return has_interval;
}

// PostgreSQL's binary timestamps and intervals count microseconds. The first byte of each is 0 here.
std::string text_of_parameter(const std::string& value) {
  constexpr std::size_t kTimestampSize = 8, kIntervalSize = 16, kLongestText = 64;
  constexpr std::uint64_t kMicroseconds = 1'000'000, kYear2000 = 946'684'800, kDay = 86'400;
  const auto number = [&](std::size_t at, std::size_t size) {
    std::uint64_t sum = 0;
    for (const char each : value.substr(at, size)) sum = sum << 8U | static_cast<unsigned char>(each);
    return sum;
  };
  if (!value.starts_with('\0')) return value.substr(0, kLongestText);
  if (value.size() == kIntervalSize && number(12, 4) == 0)
    return std::to_string(number(0, 8) / kMicroseconds + number(8, 4) * kDay) + " seconds";
  if (value.size() > kTimestampSize) return "?";
  const std::uint64_t plain = number(0, kTimestampSize);
  // A smaller number is an integer, such as a factor or a Unix time in milliseconds.
  const bool is_timestamp = plain > 100'000 * kYear2000;
  return std::to_string(is_timestamp ? plain / kMicroseconds + kYear2000 : plain);
}

// Each parameter becomes one quoted token.
SqlTokens with_parameter_values(const SqlTokens& statement, const std::vector<std::string>& parameters) {
  SqlTokens words;
  for (std::size_t at = 0, marks = 0; at < statement.size(); ++at) {
    const bool is_numbered = statement[at] == "$" && at + 1 < statement.size();
    if (!is_numbered && statement[at] != "?") {
      words.push_back(statement[at]);
      continue;
    }
    const double number = is_numbered ? amount_in(statement[++at]).value_or(0) : static_cast<double>(++marks);
    const bool is_known = number >= 1 && number <= static_cast<double>(parameters.size());
    words.push_back(is_known ? "'" + text_of_parameter(parameters[static_cast<std::size_t>(number) - 1]) + "'"
                             : "?");
  }
  return words;
}

// A time without a zone may be local or in UTC. The lesser age is taken, so that "now" never has one.
std::optional<double> age_of_time(const std::string& token, const StatementContext& context) {
  constexpr double kSlackSeconds = 300;
  const std::string value = boost::to_upper_copy(without_single_quotes(token));
  const std::optional<double> time = time_in(value, context.now_s);
  if (!time || (value.size() == kDateShape.size() && has_shape(value, kDateShape))) return std::nullopt;
  const double in_utc = static_cast<double>(context.now_s) - *time,
               local = in_utc + (lacks_zone(value) ? static_cast<double>(context.utc_offset_s) : 0),
               lesser = std::min(in_utc, local);
  return std::max(0.0, lesser > -kSlackSeconds ? lesser : std::max(in_utc, local));
}

// `rest` starts with the sign after the column: "< ...", "+ ... < now()", or "> ..." after "now() - column".
std::optional<double> age_in_condition(SqlSpan rest, const StatementContext& context) {
  const auto ends_condition = [](const std::string& each) {
    return is_among(each, " and or order group limit returning for where ; ");
  };
  constexpr std::size_t kLongestCondition = 32;
  rest = rest.first(std::min(rest.size(), kLongestCondition));
  const SqlSpan words(rest.begin(), std::ranges::find_if(rest, ends_condition));
  const bool is_bound = words.front() == "<";
  if (words.front() == "+" && std::ranges::count(words, "<") == 0)
    return std::nullopt;  // it selects young rows
  for (std::size_t at = 1; at < words.size(); ++at) {
    if (is_bound && is_among(words[at], " + date_add ")) return 0;
    if (is_interval_value(words, at)) return interval_at(words, at);
  }
  const std::size_t value = words.size() > 1 && words[1] == "=" ? 2 : 1;
  if (!is_bound || value >= words.size() || std::ranges::count(words, "-") > 0) return std::nullopt;
  return age_of_time(words[value], context);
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

std::vector<AgedColumn> columns_with_age(const SqlTokens& statement, const StatementContext& context) {
  std::vector<AgedColumn> columns;
  if (statement.front() == "delete" || has_only_short_intervals(statement)) return columns;
  SqlTokens words = with_parameter_values(statement, context.parameters);
  words.emplace_back(";");
  for (auto each = std::ranges::find(words, "where"); words.end() - each > 3; ++each) {
    const bool is_bounded =
        (each[2] == "<" && each[3] != ">") || each[2] == "+" || (*each == "-" && each[2] == ">");
    if (is_bounded && is_sql_name(each[1]))
      columns.push_back({unquoted_name(each[1]), age_in_condition(SqlSpan(each + 2, words.end()), context)});
  }
  return columns;
}

std::vector<std::string> columns_with_deadline(SqlTokens words) {
  constexpr std::size_t kPadding = 10;  // lets the loop look at the neighbors of each token
  std::vector<std::string> columns;
  if (words.front() == "delete") return columns;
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
      columns.push_back(unquoted_name(words[column]));
  }
  return columns;
}

}  // namespace ackboard::trial
