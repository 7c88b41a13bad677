#include "try/core/compare/run_clock.hpp"

#include <cmath>

#include "try/core/compare/times.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

constexpr double kStampSlackSeconds = 300;  // a stamp may be rounded down or backdated

bool lacks_zone(const std::string& value) {
  constexpr std::string_view kShape = "0000-00-00?00:00";
  return has_shape(value, kShape) && value.find_first_not_of("0123456789:.", kShape.size()) == value.npos;
}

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

RunClock clock_of(const History& history, const Run& run) {
  return {std::llround(present_of(history, run).begin_s), run.stores.unix_time_s, run.stores.utc_offset_s};
}

}  // namespace ackboard::trial
