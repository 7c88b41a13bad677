// The one reader of dates and times in compared values. It finds them, masks those near the present, and says
// whether the trial's clock explains a difference between two of them.
#pragma once

#include <bitset>

#include "try/core/history.hpp"

namespace ackboard::trial {

// A time that moves by less than this has only been written again.
inline constexpr double kLongestTouchSeconds = 600;

// The Unix times on the trial's clock between which a run wrote its values. They can be hours apart.
struct Present {
  double begin_s = 0, end_s = 0;
  bool is_next_day = false;  // some processes were a day ahead

  [[nodiscard]] double latest_s() const;
  // Whether a day begins in some time zone during this time.
  [[nodiscard]] bool may_have_midnight() const;
};
Present present_of(const History& history, const Run& run);
// Without the run before, the beginning is an estimate.
Present present_of(const Run& run);

struct FactValue {
  std::string text;  // with placeholders such as {id} and {date}
  std::optional<double> number{};
  std::optional<double> days{};  // from the present, if it can be a time
  bool is_present = false;       // that time is the present in some time zone
  std::string written{};         // with placeholders only for IDs
  std::optional<double> unix_time_s{};

  [[nodiscard]] bool is_masked() const { return !number && text != written; }
};

// Has a bit for each way to write a day, a month or a year.
using DateShapes = std::bitset<23>;
inline constexpr DateShapes kAllDateShapes{~0ULL};

// The shapes in which the text has a date near the present.
DateShapes date_shapes_in(const std::string& text, const Present& present);
// Replaces such dates with {date}, and times of day with {clock}.
std::string with_times_masked(std::string text, const Present& present, DateShapes shapes = kAllDateShapes);
FactValue read_value(const std::string& written, const Present& present, DateShapes shapes = kAllDateShapes);
// Whether the value is a date, a timestamp or a Unix time that is the present in some time zone.
bool is_present_time(const std::string& value, const Present& present);
bool has_time(const FactValue& value);

struct TimedValue {
  const FactValue& value;
  const Present& present;
};

enum class TimeMatch : std::uint8_t {
  same,        // as written, or after moving as the clock has moved
  same_times,  // the text around the times differs
  unclear,     // for example, a new day has begun, so "in one month" may have moved by several days
  different,
};

// With a `slack_s` of 0, the usual value is a constant, and all of its text counts.
TimeMatch match_times(const TimedValue& usual, const TimedValue& actual, double slack_s);
// Whether the value shows the second in which it was written, in some time zone.
bool shows_running_clock(const TimedValue& time);
// Whether the values differ only as the times of two built-in events can.
bool may_be_renewed(const TimedValue& usual, const TimedValue& actual);
bool is_later(const FactValue& one, const FactValue& other);

}  // namespace ackboard::trial
