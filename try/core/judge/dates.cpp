#include "try/core/judge/dates.hpp"

#include <algorithm>
#include <cmath>
#include <regex>

#include "try/core/values.hpp"

namespace ackboard::trial {

// Long numbers are dates only if all are days of the calendar, or if two are Unix times that lie whole hours
// apart.
bool differs_in_date(const std::string& values, std::int64_t now_s) {
  constexpr double kHour = 3'600;
  const std::string year = R"(20\d\d)", month = "(0[1-9]|1[0-2])", day = R"((0[1-9]|[12]\d|3[01]))";
  // A year of four digits must be a recent one, so that an amount such as 19.9800 is no date.
  const std::regex with_separator(R"((^|\D)(\d{6,8}|20[2-9]\d|[2-9]\d)" + month +
                                  R"()[-/]\d\d|\d[-/.]20[2-9]\d(?!\d))");
  if (std::regex_search(values, with_separator)) return true;
  const std::regex date("^(" + year + month + day + "|" + day + month + year + "|" + month + day + year +
                        ")");
  const std::regex long_number(R"(\d{8,20})");
  const std::vector<std::string> numbers(
      std::sregex_token_iterator(values.begin(), values.end(), long_number), {});
  const auto is_date = [&](const std::string& number) { return std::regex_search(number, date); };
  const auto are_hours_apart = [now_s](const std::string& one, const std::string& other) {
    const std::optional<double> first = time_in(one, now_s), second = time_in(other, now_s);
    return first && second && first != second && std::fmod(*first - *second, kHour) == 0;
  };
  return (!numbers.empty() && std::ranges::all_of(numbers, is_date)) ||
         std::ranges::adjacent_find(numbers, are_hours_apart) != numbers.end();
}

}  // namespace ackboard::trial
