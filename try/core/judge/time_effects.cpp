#include "try/core/judge/time_effects.hpp"

#include <boost/algorithm/string/predicate.hpp>
#include <cmath>

#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

bool is_date_alone(const FactValue& time) { return !time.number && time.text.size() == kDateShape.size(); }

// A time that is rounded to a day is the same for all payments, although it follows the clock.
bool may_be_rounded(const FactValue& time) {
  if (time.number) return std::fmod(*time.number, kDaySeconds) == 0;
  return is_date_alone(time) || boost::contains(time.text, "00:00:00") ||
         boost::contains(time.text, "23:59:59");
}

// The exact distance, which time zones and the time of day still blur.
std::optional<double> days_in(const FactColumn& column, bool is_from_old_value, double payments) {
  const auto& [before, after] = column;
  if (!after || !after->days) return std::nullopt;
  if (!is_from_old_value) return after->days;
  if (!before || !before->days) return std::nullopt;
  return (*after->days - *before->days) / payments;
}

}  // namespace

std::optional<TimeDistance> distance_of(const FactColumn& column, bool is_from_old_value, double payments) {
  const std::optional<double> days = days_in(column, is_from_old_value, payments);
  if (!days) return std::nullopt;
  return TimeDistance{is_from_old_value, std::round(*days)};
}

bool has_distance(const FactColumn& column, const TimeDistance& wanted, double payments) {
  constexpr double kShortestMonth = 28, kZones = 0.9, kZonesAndRounding = 1.5;
  const std::optional<double> days = days_in(column, wanted.is_from_old_value, payments);
  if (!days || !column.after) return false;
  if (std::abs(wanted.days) >= kShortestMonth) return is_same_shift(*days, wanted.days, 1);
  const bool is_blurred = !wanted.is_from_old_value && may_be_rounded(*column.after);
  return std::abs(*days - wanted.days) < (is_blurred ? kZonesAndRounding : kZones);
}

std::optional<TimeDistance> proposed_distance(const TimeSamples& samples) {
  constexpr double kYear = 365.25, kLongestPeriod = 11 * kYear, kSummerTimeDays = 0.05;
  if (samples.empty()) return std::nullopt;
  const auto& [column, payments] = samples.back();
  const std::optional<TimeDistance> from_now = distance_of(column, false, payments),
                                    from_old = distance_of(column, true, payments);
  if (!from_now || !column.after || column.after->is_present) return std::nullopt;
  // Of the two distances, the longer one includes the age of a fixed date.
  if (from_old && from_old->days != 0 && std::abs(from_old->days) < std::abs(from_now->days)) return from_old;
  const std::string& text = column.after->text;
  const bool varies = std::ranges::any_of(
      samples, [&](const auto& each) { return each.first.after && each.first.after->text != text; });
  const double days = from_now->days;
  // A serial number may lie among the Unix times, but hardly whole days from the present.
  if (column.after->number && varies && std::abs(column.after->days.value_or(0) - days) > kSummerTimeDays)
    return std::nullopt;
  const bool is_period = days > 0 && days < kLongestPeriod &&
                         (days < kYear || is_same_shift(days, std::round(days / kYear) * kYear, 1));
  return varies || (is_period && may_be_rounded(*column.after)) ? from_now : std::nullopt;
}

}  // namespace ackboard::trial
