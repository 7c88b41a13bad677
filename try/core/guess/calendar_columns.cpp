#include "try/core/guess/calendar_columns.hpp"

#include <algorithm>
#include <array>

#include "try/core/guess/names.hpp"

namespace ackboard::trial {

bool names_calendar_part(std::string_view column) {
  constexpr std::array kParts{"year", "quarter", "month", "week", "weekday", "dow", "day", "hour", "minute"};
  const std::vector<std::string> words = words_in(column.substr(column.rfind('.') + 1));
  return std::ranges::find_first_of(words, kParts) != words.end() && std::ranges::count(words, "per") == 0;
}

}  // namespace ackboard::trial
