#include "try/core/time_distance.hpp"

#include <algorithm>
#include <array>
#include <boost/algorithm/string.hpp>
#include <cmath>

#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

constexpr std::string_view kFromNow = "{now}", kFromOld = "{old}";

}  // namespace

std::string TimeDistance::value() const {
  return std::string(is_from_old_value ? kFromOld : kFromNow) + (days < 0 ? "-" : "+") +
         number_text(std::abs(days)) + "d";
}

std::string TimeDistance::phrase() const {
  const char* const direction =
      is_from_old_value ? (days < 0 ? "earlier" : "later") : (days < 0 ? "ago" : "ahead");
  return number_text(std::abs(days)) + (std::abs(days) == 1 ? " day " : " days ") + direction;
}

std::optional<TimeDistance> time_distance_in(const std::string& value) {
  if ((!value.starts_with(kFromNow) && !value.starts_with(kFromOld)) || !value.ends_with('d'))
    return std::nullopt;
  const std::string number = value.substr(kFromNow.size(), value.size() - kFromNow.size() - 1);
  const std::optional<double> days =
      number.starts_with('+') || number.starts_with('-') ? number_in(number) : std::nullopt;
  if (!days) return std::nullopt;
  return TimeDistance{value.starts_with(kFromOld), *days};
}

bool resembles_time_distance(const std::string& value) {
  const std::string text = boost::erase_all_copy(boost::to_lower_copy(value), " ");
  if (text.starts_with(kFromNow) || text == "{today}") return true;
  return std::ranges::any_of(std::array{"{now", "{old", "{today"}, [&](const std::string& word) {
    return std::ranges::any_of(std::array{"}+0", "}-0", "+0", "-0"},
                               [&](const char* end) { return has_shape(text, word + end); });
  });
}

}  // namespace ackboard::trial
