#include "try/core/compare/run_clock.hpp"

#include <boost/algorithm/string/case_conv.hpp>
#include <cmath>

#include "try/core/compare/times.hpp"
#include "try/core/timeouts.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

constexpr double kStampSlackSeconds = 300;  // a stamp may be rounded down or backdated

// The offsets at which the other timestamps of the row mark the start of the run.
std::set<std::int64_t> offsets_beside(const RunClock& clock, const std::string& value, const RowChange& row) {
  std::set<std::int64_t> offsets;
  for (const auto& cell : row.after) {
    if (cell.second == value || !lacks_zone(cell.second)) continue;
    for (const std::int64_t offset : {std::int64_t{0}, clock.utc_offset_s}) {
      const double time = time_in(cell.second, clock.now_s).value_or(0) - static_cast<double>(offset);
      if (std::abs(time - static_cast<double>(clock.begin_s)) <= kStampSlackSeconds) offsets.insert(offset);
    }
  }
  return offsets;
}

// In doubt this returns the later reading, which leaves a result inconclusive instead of failing it.
double time_in_likely_zone(const RunClock& clock, const std::string& value, const RowChange& row,
                           TimeUse use) {
  constexpr double kUsualLease = kHourSeconds - kStampSlackSeconds, kLongLease = 4 * kHourSeconds;
  const double in_utc = time_in(value, clock.now_s).value_or(0),
               offset = static_cast<double>(clock.utc_offset_s), early = in_utc - std::max(offset, 0.0),
               late = early + std::abs(offset), since_begin = early - static_cast<double>(clock.begin_s);
  if (since_begin < -kStampSlackSeconds) {
    const bool is_old =
        std::ranges::any_of(row.before, [&](const auto& cell) { return cell.second == value; });
    return is_old ? early : late;
  }
  if (use == TimeUse::stamp) return early;
  if (offset > 0 && offset <= kLongLease) return late;  // a lease in UTC can look like the local present
  if (const std::set<std::int64_t> offsets = offsets_beside(clock, value, row); offsets.size() == 1)
    return in_utc - static_cast<double>(*offsets.begin());
  const bool fits_run =
      since_begin <= kUsualLease || std::abs(early - static_cast<double>(clock.now_s)) <= kStampSlackSeconds;
  return fits_run ? early : late;
}

}  // namespace

std::optional<double> RunClock::seconds_until(const std::string& value, const RowChange& row,
                                              TimeUse use) const {
  constexpr double kNever = 360 * kDaySeconds;
  const std::optional<double> time =
      lacks_zone(value) ? time_in_likely_zone(*this, value, row, use) : time_in(value, now_s);
  const double ahead = time.value_or(0) - static_cast<double>(now_s);
  return time && ahead < kNever ? std::optional(ahead) : std::nullopt;
}

double RunClock::seconds_until_aged(const Traits& traits, const RowChange& row,
                                    const std::string& column) const {
  constexpr double kShortestAge = 30;  // a lesser one is only the delay of a query
  const std::string in_sql = boost::to_lower_copy(column);
  const auto ages = traits.column_ages.find(row.place);
  if (ages == traits.column_ages.end() || !ages->second.contains(in_sql)) return 0;
  const double age = ages->second.at(in_sql);
  const std::optional<double> ahead = seconds_until(row.after.at(column), row, TimeUse::stamp);
  if (!ahead || age < kShortestAge ||
      std::chrono::duration<double>(age + kStampSlackSeconds) >= Timeouts::kLongestHorizon)
    return 0;
  const bool is_renewed = static_cast<double>(now_s - begin_s) + *ahead >= age;
  return is_renewed || *ahead + age < 2 ? 0 : *ahead + age;  // the clock is rounded down to a second
}

RunClock clock_of(const History& history, const Run& run) {
  return {std::llround(present_of(history, run).begin_s), run.stores.unix_time_s, run.stores.utc_offset_s};
}

}  // namespace ackboard::trial
