// Says how far a stored time lies ahead of the end of a run. A timestamp without a zone can be in UTC or in
// local time, and one consumer can write both.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// A stamp records when something happened. Any other time may have been in the future when it was written.
enum class TimeUse : std::uint8_t { stamp, maybe_deadline };

struct RunClock {
  std::int64_t begin_s = 0, now_s = 0, utc_offset_s = 0;

  // `value` is a text in the row. Returns nothing unless it is a time, and also for a time that stands for
  // "never", such as the year 9999.
  [[nodiscard]] std::optional<double> seconds_until(const std::string& value, const RowChange& row,
                                                    TimeUse use) const;
  // The seconds until the time in this column has the age at which a query selects the row. Returns 0 if it
  // has that age, if the run has already outlasted an earlier claim, or if no query states an age that a
  // horizon can reach.
  [[nodiscard]] double seconds_until_aged(const Traits& traits, const RowChange& row,
                                          const std::string& column) const;
};

// The clock when the run's stores were last read.
RunClock clock_of(const History& history, const Run& run);

}  // namespace ackboard::trial
