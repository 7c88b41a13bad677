#include "try/core/compare/times.hpp"

#include <cctype>
#include <cmath>

#include "try/core/compare/word_pattern.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

constexpr double kZoneStepSeconds = 1'800, kWidestZoneSeconds = 15 * kHourSeconds;
// A snapshot's time is rounded down, and a server's clock may differ a little.
constexpr double kClockErrorSeconds = 2;
constexpr const char* kClockCharacters = "0123456789:.";

// N stands for the name of a month, and W for that of a weekday. Lower case gives the short form. A longer
// shape comes before its parts.
constexpr std::array<std::string_view, kAllDateShapes.size()> kShapesOfDates{
    "Y-M-D", "Y/M/D", "D.M.Y", "D/M/Y", "M/D/Y", "m/d/Y", "YMD", "Y-M", "Y/M", "YM", "Y", "N D",
    "N d",   "n D",   "n d",   "n  d",  "D N",   "d N",   "D n", "d n", "N",   "W",  "w"};

// Whether a number or a word starts or ends at this index.
bool is_word_boundary(const std::string& text, std::size_t at) {
  const auto sort = [](unsigned char each) {
    return std::isdigit(each) != 0 ? 1 : std::isalpha(each) != 0 ? 2 : 0;
  };
  return at == 0 || at >= text.size() ||
         sort(static_cast<unsigned char>(text[at - 1])) != sort(static_cast<unsigned char>(text[at]));
}

std::map<char, std::string> parts_of_day(int days_since_epoch) {
  using namespace std::chrono;
  constexpr std::array kMonths{"January", "February", "March",     "April",   "May",      "June",
                               "July",    "August",   "September", "October", "November", "December"};
  constexpr std::array kWeekdays{"Sunday",   "Monday", "Tuesday", "Wednesday",
                                 "Thursday", "Friday", "Saturday"};
  const year_month_day date{sys_days(days(days_since_epoch))};
  const auto of_year = static_cast<unsigned>(date.month()), of_month = static_cast<unsigned>(date.day());
  const std::string name = kMonths.at(of_year - 1),
                    of_week = kWeekdays.at(weekday(sys_days(date)).c_encoding());
  return {{'Y', std::to_string(static_cast<int>(date.year()))},
          {'M', std::to_string(100 + of_year).substr(1)},
          {'m', std::to_string(of_year)},
          {'D', std::to_string(100 + of_month).substr(1)},
          {'d', std::to_string(of_month)},
          {'N', name},
          {'n', name.substr(0, 3)},
          {'W', of_week},
          {'w', of_week.substr(0, 3)}};
}

struct NearDate {
  std::size_t shape = 0;
  std::string text{};

  [[nodiscard]] bool stands_at(const std::string& value, std::size_t at) const {
    return value[at] == text[0] && value.compare(at, text.size(), text) == 0 &&
           is_word_boundary(value, at + text.size());
  }
};

// Each day that can be today in some time zone, also for a clock that is a day ahead, in each shape.
const std::vector<NearDate>& dates_near(const Present& present) {
  thread_local std::map<std::pair<int, int>, std::vector<NearDate>> by_days;
  const int first = static_cast<int>(present.begin_s / kDaySeconds) - 1,
            last = static_cast<int>(present.end_s / kDaySeconds) + 2;
  const auto [known, is_new] = by_days.try_emplace({first, last});
  for (std::size_t shape = 0; is_new && shape < kShapesOfDates.size(); ++shape) {
    for (int day = first; day <= last; ++day) {
      const std::map<char, std::string> parts = parts_of_day(day);
      std::string& text = known->second.emplace_back(NearDate{shape}).text;
      for (const char each : kShapesOfDates.at(shape))
        text += parts.contains(each) ? parts.at(each) : std::string(1, each);
    }
  }
  return known->second;
}

bool may_start_time(const std::string& text, std::size_t at) {
  return text[at] >= '0' && text[at] <= 'Z' && is_word_boundary(text, at);
}

struct TimeInText {
  double seconds = 0;  // since 1970, or since midnight
  bool has_date = true;
  bool is_number = false;  // it may also be an amount or an ID
};

struct SplitValue {
  std::vector<TimeInText> times;
  std::string rest{};
};

// The digits with which the text starts, if they can be a Unix time in seconds or milliseconds.
std::string_view unix_time_at(std::string_view text) {
  const std::string_view digits = text.substr(0, text.find_first_not_of("0123456789"));
  return (digits.size() == 10 || digits.size() == 13) && (digits[0] == '1' || digits[0] == '2') ? digits : "";
}

// Finds ISO dates, timestamps, Unix times and times of day, however far they are from the present.
SplitValue split_at_times(const FactValue& value) {
  if (value.unix_time_s) return {{{*value.unix_time_s, true, value.number.has_value()}}};
  if (value.number) return {{}, value.text};
  SplitValue split;
  const std::string& text = value.written;
  for (std::size_t at = 0; at < text.size();) {
    const std::string_view rest = may_start_time(text, at) ? std::string_view(text).substr(at) : "";
    if (const std::string_view digits = unix_time_at(rest); !digits.empty()) {
      split.times.push_back({number_in(digits).value_or(0) / (digits.size() == 10 ? 1 : 1'000), true, true});
      split.rest += kAnyClock;
      at += digits.size();
      continue;
    }
    const bool has_date = has_shape(rest, kDateShape), has_short_hour = has_shape(rest, "0:00:00");
    if (!has_date && !has_short_hour && !has_shape(rest, "00:00")) {
      split.rest += text[at++];
      continue;
    }
    const std::size_t clock = has_date ? kDateShape.size() + 1 : 0;
    const bool has_clock = !has_date || has_shape(rest, "0000-00-00?00:00");
    const std::string time(
        rest.substr(0, has_clock ? rest.find_first_not_of(kClockCharacters, clock) : kDateShape.size()));
    const char* const prefix = has_date ? "" : has_short_hour ? "1970-01-01 0" : "1970-01-01 ";
    split.times.push_back({time_in(prefix + time, 0).value_or(0), has_date});
    split.rest += kAnyClock;
    at += time.size();
  }
  return split;
}

// Whether at most the times of day differ, which the start of a new day cannot explain.
bool has_same_days(const SplitValue& one, const SplitValue& other) {
  const auto day = [](const TimeInText& time) { return std::floor(time.seconds / kDaySeconds); };
  return one.rest == other.rest && std::ranges::equal(one.times, other.times, {}, day, day);
}

bool is_near(double time_s, const Present& present, double zones_s = kWidestZoneSeconds) {
  return time_s > present.begin_s - zones_s && time_s < present.latest_s() + zones_s;
}

// When a clock showed this time, if that can be shortly before the end of its run. The time may be in any
// zone, or whole days away.
std::optional<double> stamped_at(double time_s, const Present& present) {
  constexpr double kLongestStartSeconds = 900;
  const double age_s =
      std::remainder(present.end_s - time_s, is_near(time_s, present) ? kZoneStepSeconds : kDaySeconds);
  if (age_s < -kClockErrorSeconds || age_s > kLongestStartSeconds) return std::nullopt;
  return present.end_s - age_s;
}

// How the clock has moved from the run of a usual value to another run.
class ClockMove {
 public:
  ClockMove(const TimedValue& usual, const Present& to)
      : from_(usual.present),
        to_(to),
        both_{std::min(from_.begin_s, to.begin_s), std::max(from_.latest_s(), to.latest_s())},
        // It is midnight somewhere every half hour, which must not excuse an extra day in a short trial. If
        // it was the consumer's own midnight, the control run shows that.
        has_any_zone_(both_.end_s - both_.begin_s >= kHourSeconds || usual.value.is_present ||
                      usual.value.text.find(kAnyDate) != std::string::npos) {}

  [[nodiscard]] bool has_midnight() const {
    return has_any_zone_ ? both_.may_have_midnight()
                         : std::floor(both_.begin_s / kDaySeconds) != std::floor(both_.end_s / kDaySeconds);
  }

  [[nodiscard]] bool explains(const TimeInText& usual, double shift, double slack_s) const {
    if (shift == 0 || (slack_s == 0 && is_stamped_again(usual, shift))) return true;
    if (usual.has_date)
      return usual.seconds > from_.begin_s - 2 * kDaySeconds && moves_by(usual, shift, slack_s);
    // A time of day starts again after 12 or 24 hours.
    constexpr double kRound = kDaySeconds / 2;
    for (auto round = std::lround(least_s() / kRound) - 2; round <= std::lround(most_s() / kRound) + 2;
         ++round) {
      const double whole = shift + static_cast<double>(round) * kRound;
      if (whole != 0 && moves_by(usual, whole, slack_s)) return true;
    }
    return false;
  }

  // Whether the shift fits a time from earlier in the trial, such as the start of a process.
  [[nodiscard]] bool has_passed(double shift) const {
    return shift > earliest_stamp_s() && shift <= most_s();
  }

  // The times in the built-in events are constant until the trial skips time.
  [[nodiscard]] bool is_stamped_again(const TimeInText& usual, double shift) const {
    const bool is_rounded = std::fmod(usual.seconds, kZoneStepSeconds) == 0;
    const std::optional<double> stamp_s = stamped_at(usual.seconds, from_);
    return usual.has_date && stamp_s && !is_rounded && shift > earliest_stamp_s() &&
           *stamp_s + shift <= to_.end_s + kClockErrorSeconds;
  }

 private:
  [[nodiscard]] double least_s() const { return to_.begin_s - from_.latest_s(); }
  [[nodiscard]] double most_s() const { return to_.latest_s() - from_.begin_s; }

  // Another shard may have begun before the one that has the usual value.
  [[nodiscard]] double earliest_stamp_s() const { return std::min(0.0, least_s()) - kZoneStepSeconds; }

  [[nodiscard]] bool moves_by(const TimeInText& usual, double shift, double slack_s) const {
    if (usual.has_date && ticks_by(shift, kDaySeconds)) return true;
    if (usual.is_number && !is_near(usual.seconds, from_) && !stamped_at(usual.seconds, from_)) return false;
    const double error_s = std::max(slack_s, kClockErrorSeconds);
    constexpr std::array<double, 6> kUnits{60, 300, 600, 900, 1'800, kHourSeconds};
    return (shift >= least_s() - error_s && shift <= most_s() + error_s) ||
           std::ranges::any_of(kUnits, [&](double unit) {
             return std::fmod(usual.seconds, unit) == 0 && ticks_by(shift, unit);
           });
  }

  // Whether a time that is rounded down to the unit can have moved by this much.
  [[nodiscard]] bool ticks_by(double shift, double unit) const {
    if (std::fmod(shift, unit) != 0) return false;
    const int zones = has_any_zone_ ? static_cast<int>(std::ceil(unit / kZoneStepSeconds)) : 1;
    for (int zone = 0; zone < zones; ++zone) {
      const auto rounded = [&](double time) {
        return std::floor((time + zone * kZoneStepSeconds) / unit) * unit;
      };
      if (shift >= rounded(to_.begin_s) - rounded(from_.latest_s()) &&
          shift <= rounded(to_.latest_s()) - rounded(from_.begin_s))
        return true;
    }
    return false;
  }

  Present from_, to_, both_;
  bool has_any_zone_;
};

}  // namespace

double Present::latest_s() const { return end_s + (is_next_day ? kDaySeconds : 0); }

bool Present::may_have_midnight() const {
  return std::floor(begin_s / kZoneStepSeconds) != std::floor(latest_s() / kZoneStepSeconds);
}

Present present_of(const Run& run) {
  constexpr double kLongestRunSeconds = 120;
  const auto end_s = static_cast<double>(run.stores.unix_time_s);
  return {end_s - std::chrono::duration<double>(run.skipped).count() - kLongestRunSeconds, end_s,
          run.is_next_day};
}

Present present_of(const History& history, const Run& run) {
  Present present = present_of(run);
  const std::int64_t before_s = run.index == 0 ? 0 : history.runs.at(run.index - 1).stores.unix_time_s;
  if (before_s != 0 && before_s <= run.stores.unix_time_s) present.begin_s = static_cast<double>(before_s);
  return present;
}

DateShapes date_shapes_in(const std::string& text, const Present& present) {
  DateShapes shapes;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (!may_start_time(text, at)) continue;
    for (const NearDate& date : dates_near(present)) {
      if (date.stands_at(text, at)) shapes.set(date.shape);
    }
  }
  return shapes;
}

std::string with_times_masked(std::string text, const Present& present, DateShapes shapes) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (!may_start_time(text, at)) continue;
    const std::vector<NearDate>& dates = dates_near(present);
    const auto date = std::ranges::find_if(
        dates, [&](const NearDate& each) { return each.stands_at(text, at) && shapes.test(each.shape); });
    if (date != dates.end()) {
      text.replace(at, date->text.size(), kAnyDate);
    } else if (const std::string_view rest = std::string_view(text).substr(at); has_shape(rest, "00:00")) {
      text.replace(at, rest.find_first_not_of(kClockCharacters), kAnyClock);
    }
  }
  return text;
}

FactValue read_value(const std::string& written, const Present& present, DateShapes shapes) {
  constexpr std::size_t kDigitsOfMonth = 6;
  const bool is_timestamp =
      has_shape(written, kDateShape) && written.find_first_not_of("0123456789+-:. TZUC") == written.npos;
  const bool has_point = written.find('.') != written.npos;
  FactValue value{is_timestamp ? written : with_times_masked(written, present, shapes)};
  value.written = written;
  if (!is_timestamp && (value.text == written || written.size() < kDigitsOfMonth || has_point))
    value.number = amount_in(written);
  if (value.number) value.text = has_point ? number_text(*value.number) : written;
  if (is_timestamp || value.number) value.unix_time_s = time_in(written, std::llround(present.end_s));
  if (!value.unix_time_s) return value;
  value.days = (*value.unix_time_s - present.end_s) / kDaySeconds;
  value.is_present = is_present_time(written, present);
  return value;
}

bool is_present_time(const std::string& value, const Present& present) {
  const bool is_date = value.size() == kDateShape.size() && has_shape(value, kDateShape);
  const std::optional<double> time = time_in(value, std::llround(present.end_s));
  // A date stands for its noon.
  return time && is_near(*time, present, kWidestZoneSeconds + (is_date ? kDaySeconds / 2 : 0));
}

bool has_time(const FactValue& value) { return value.is_masked() || !split_at_times(value).times.empty(); }

TimeMatch match_times(const TimedValue& usual, const TimedValue& actual, double slack_s) {
  if (usual.value.written == actual.value.written) return TimeMatch::same;
  const SplitValue from = split_at_times(usual.value), to = split_at_times(actual.value);
  const ClockMove clock(usual, actual.present);
  const bool is_constant = slack_s == 0;
  const bool has_date = std::ranges::any_of(from.times, &TimeInText::has_date) ||
                        usual.value.text.find(kAnyDate) != std::string::npos;
  const TimeMatch unexplained = has_date && clock.has_midnight() && !has_same_days(from, to)
                                    ? TimeMatch::unclear
                                    : TimeMatch::different;
  if (from.times.empty() || from.times.size() != to.times.size())
    return is_constant ? unexplained : TimeMatch::unclear;
  bool has_moved = false;
  for (std::size_t index = 0; index < from.times.size(); ++index) {
    const double shift = to.times[index].seconds - from.times[index].seconds;
    if (!clock.explains(from.times[index], shift, slack_s))
      return !is_constant && clock.has_passed(shift) ? TimeMatch::unclear : unexplained;
    has_moved = has_moved || shift != 0;
  }
  if (is_constant) return has_moved && from.rest == to.rest ? TimeMatch::same : unexplained;
  return from.rest == to.rest ? TimeMatch::same : TimeMatch::same_times;
}

bool shows_running_clock(const TimedValue& time) {
  return time.value.is_present && stamped_at(time.value.unix_time_s.value_or(0), time.present) >=
                                      time.present.begin_s - kClockErrorSeconds;
}

bool may_be_renewed(const TimedValue& usual, const TimedValue& actual) {
  const SplitValue from = split_at_times(usual.value), to = split_at_times(actual.value);
  const ClockMove clock(usual, actual.present);
  return from.rest == to.rest &&
         std::ranges::equal(from.times, to.times, [&](const TimeInText& old, const TimeInText& now) {
           return old.seconds == now.seconds || clock.is_stamped_again(old, now.seconds - old.seconds);
         });
}

bool is_later(const FactValue& one, const FactValue& other) {
  const SplitValue left = split_at_times(one), right = split_at_times(other);
  return left.rest == right.rest &&
         std::ranges::lexicographical_compare(right.times, left.times, {}, &TimeInText::seconds,
                                              &TimeInText::seconds);
}

}  // namespace ackboard::trial
