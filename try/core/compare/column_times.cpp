#include "try/core/compare/column_times.hpp"

#include <boost/algorithm/string/predicate.hpp>
#include <cmath>

#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

constexpr std::size_t kMostUsualTimes = 400;

// "R-2027-03" becomes "R-0-0".
std::string without_numbers(const std::string& text) {
  std::string form;
  for (const char each : text) {
    const bool is_digit = each >= '0' && each <= '9';
    if (!is_digit || !form.ends_with('0')) form += is_digit ? '0' : each;
  }
  return form;
}

// An update of a shared row is the work of all payments together, so it has no value of one payment.
const FactValue* value_of_payment(const Fact& fact, const std::string& column) {
  const auto cell = fact.columns.find(column);
  if (cell == fact.columns.end() || (fact.owner == 0 && fact.action != Fact::Action::added)) return nullptr;
  const std::optional<FactValue>& value = cell->second.after;
  return value ? &*value : nullptr;
}

std::set<std::string> written_times(const std::string& column, const std::vector<Fact>& facts) {
  std::set<std::string> times;
  for (const Fact& fact : facts) {
    const FactValue* const value = value_of_payment(fact, column);
    if (value != nullptr && has_time(*value)) times.insert(value->written);
  }
  return times;
}

std::optional<double> seconds_moved(const FactColumn& cell) {
  const auto& [before, after] = cell;
  if (!before || !after || !before->unix_time_s || !after->unix_time_s) return std::nullopt;
  return *after->unix_time_s - *before->unix_time_s;
}

// Whether the old and the new value can each have been the present when they were written.
bool went_with_clock(const FactColumn& cell, const Fact& fact) {
  const double shift = seconds_moved(cell).value_or(-1);
  if (shift < 0 || !cell.after || !cell.after->is_present) return false;
  const Present since{fact.old_since_s, fact.present.end_s};
  const bool may_be_day = std::fmod(shift, kDaySeconds) == 0 && since.may_have_midnight();
  return shift < since.end_s - since.begin_s + (may_be_day ? kDaySeconds : kLongestTouchSeconds);
}

}  // namespace

void ColumnTimes::UsualTime::align(FactColumn& cell, TimeMatch match, const Present& of_cell) const {
  const bool starts_now =
      cell.before && before ? cell.before->is_present && before->is_present : !cell.before && !before;
  const bool has_same_start =
      starts_now || (cell.before && before && cell.before->written == before->written);
  if (match == TimeMatch::same && has_same_start) cell = {before, after};
  // A distance counts from the end of the run, although the value may have been written days earlier.
  const double span_days = (of_cell.end_s - of_cell.begin_s) / kDaySeconds;
  if (match != TimeMatch::unclear || !starts_now || span_days < 0.5 || !cell.after) return;
  std::optional<double>& days = cell.after->days;
  if (!days || !after.days) return;
  days = std::clamp(*after.days, *days, *days + span_days);
  cell.before = before;
}

TimeMatch ColumnTimes::ExactColumn::match(const UsualTime& usual, const TimedValue& actual) const {
  if (is_pinned && usual.after.written != actual.value.written) return TimeMatch::different;
  return match_times({usual.after, usual.present}, actual, slack_s);
}

void ColumnTimes::ExactColumn::learn(const std::string& name, const std::vector<Fact>& facts,
                                     double payments) {
  for (const Fact& fact : facts) {
    const FactValue* const value = value_of_payment(fact, name);
    if (value == nullptr || !has_time(*value) || times.size() > kMostUsualTimes) continue;
    auto known = std::ranges::find_if(times, [&](const UsualTime& each) {
      return slack_s == 0 ? each.after.written == value->written
                          : match(each, {*value, fact.present}) <= TimeMatch::same_times;
    });
    if (known == times.end())
      known = times.insert(known, {fact.columns.at(name).before, *value, fact.present});
    known->rows += 1 / payments;
  }
}

bool ColumnTimes::ExactColumn::fits(const std::string& name, const HabitSample& sample) const {
  return std::ranges::all_of(times, [&](const UsualTime& usual) {
    const auto rows = std::ranges::count_if(sample.facts, [&](const Fact& fact) {
      const FactValue* const value = value_of_payment(fact, name);
      return value != nullptr && match(usual, {*value, fact.present}) <= TimeMatch::same_times;
    });
    return rows >= std::max(1L, std::lround(usual.rows * sample.payments));
  });
}

// Of several usual times, one can move to where another was. Those are therefore aligned only if none moved.
void ColumnTimes::ExactColumn::align(const std::string& name, std::vector<Fact>& facts) const {
  const auto as_written = [this](const std::string& text) {
    return std::ranges::find_if(times, [&](const UsualTime& each) { return each.after.written == text; });
  };
  const auto has_moved = [&](const std::string& text) { return as_written(text) == times.end(); };
  if (times.size() > 1 && std::ranges::any_of(written_times(name, facts), has_moved)) return;
  for (Fact& fact : facts) {
    const FactValue* const value = value_of_payment(fact, name);
    if (value == nullptr) continue;
    const auto usual = times.size() > 1 ? as_written(value->written) : times.begin();
    if (usual != times.end())
      usual->align(fact.columns.at(name), match(*usual, {*value, fact.present}), fact.present);
  }
}

std::optional<WrongTime> ColumnTimes::ExactColumn::wrong_time(const std::string& name,
                                                              const std::vector<Fact>& facts,
                                                              double payments) const {
  for (const UsualTime& usual : times) {
    auto lacking = std::lround(usual.rows * payments);
    std::vector<const Fact*> others;
    for (const Fact& fact : facts) {
      const FactValue* const value = value_of_payment(fact, name);
      if (value == nullptr) continue;
      if (match(usual, {*value, fact.present}) == TimeMatch::different) {
        others.push_back(&fact);
      } else {
        --lacking;
      }
    }
    if (lacking <= 0 || others.empty()) continue;
    const Fact* const oddest = std::ranges::min(others, {}, [&](const Fact* fact) {
      return std::ranges::any_of(times, [&](const UsualTime& each) {
        return match(each, {*value_of_payment(*fact, name), fact->present}) != TimeMatch::different;
      });
    });
    return WrongTime{name, *value_of_payment(*oddest, name), usual.after, oddest};
  }
  return std::nullopt;
}

ColumnTimes::ColumnTimes(std::vector<HabitSample>& samples) {
  learn_shapes(samples);
  for (HabitSample& sample : samples) {
    for (Fact& fact : sample.facts) read_again(fact);
  }
  std::set<std::string> timed;
  for (const Fact& fact : samples.back().facts) {
    for (const auto& [name, cell] : fact.columns) {
      if (cell.after && has_time(*cell.after)) timed.insert(name);
      if (std::abs(seconds_moved(cell).value_or(0)) >= kLongestTouchSeconds) moved_.insert(name);
    }
  }
  for (const std::string& name : timed) learn_exact_column(name, samples);
}

void ColumnTimes::learn_shapes(const std::vector<HabitSample>& samples) {
  for (const HabitSample& sample : samples) {
    decltype(shapes_) seen;
    for (const Fact& fact : sample.facts) {
      for (const auto& [name, cell] : fact.columns) {
        if (!cell.after) continue;
        DateShapes& shapes = seen[{name, without_numbers(cell.after->written)}];
        if (cell.after->is_masked()) shapes |= date_shapes_in(cell.after->written, fact.present);
      }
    }
    if (&sample == &samples.front()) shapes_ = seen;
    std::erase_if(shapes_, [&](const auto& each) { return !seen.contains(each.first); });
    for (auto& [form, shapes] : shapes_) shapes &= seen.at(form);
  }
}

// Without faults, a time must follow the clock to the second. Otherwise it may be the next slot of a
// calendar.
void ColumnTimes::learn_exact_column(const std::string& name, const std::vector<HabitSample>& samples) {
  const HabitSample& last = samples.back();
  const std::set<std::string> usual = written_times(name, last.facts);
  const bool varies = std::ranges::any_of(
      samples, [&](const HabitSample& each) { return written_times(name, each.facts) != usual; });
  ExactColumn column{varies ? 1.0 : 0.0};
  column.learn(name, last.facts, last.payments);
  if (samples.size() < 2 || column.times.empty() ||
      !std::ranges::all_of(samples, [&](const HabitSample& each) { return column.fits(name, each); }))
    return;
  const auto is_clock = [](const UsualTime& each) { return shows_running_clock({each.after, each.present}); };
  if (varies || std::ranges::any_of(column.times, is_clock)) column.slack_s = kLongestTouchSeconds;
  exact_[name] = std::move(column);
}

void ColumnTimes::read_again(Fact& fact) const {
  for (auto& [name, cell] : fact.columns) {
    if (!cell.after || !(cell.after->is_masked() || (cell.before && cell.before->is_masked()))) continue;
    const auto shapes = shapes_.find({name, without_numbers(cell.after->written)});
    if (shapes == shapes_.end()) continue;
    cell.after = read_value(cell.after->written, fact.present, shapes->second);
    if (cell.before) cell.before = read_value(cell.before->written, fact.present, shapes->second);
  }
}

void ColumnTimes::pin(const std::string& column, const std::string& value) {
  for (auto& [name, exact] : exact_) {
    if (boost::iequals(name, column) && exact.times.size() == 1 && exact.times.front().after.written == value)
      exact.is_pinned = true;
  }
}

std::vector<Fact> ColumnTimes::aligned(std::vector<Fact> facts) const {
  for (Fact& fact : facts) {
    read_again(fact);
    std::erase_if(fact.columns, [&](const auto& each) {
      return !moved_.contains(each.first) && went_with_clock(each.second, fact);
    });
  }
  for (const auto& [name, column] : exact_) column.align(name, facts);
  return facts;
}

std::vector<WrongTime> ColumnTimes::wrong_times(const std::vector<Fact>& facts, double payments) const {
  std::vector<WrongTime> all;
  for (const auto& [name, column] : exact_) {
    if (auto wrong = column.wrong_time(name, facts, payments)) all.push_back(std::move(*wrong));
  }
  return all;
}

std::vector<WrongTime> ColumnTimes::wrong_times(const std::vector<Fact>& facts,
                                                const std::vector<Fact>& reference) const {
  ColumnTimes expected;
  for (const auto& [name, column] : exact_)
    (expected.exact_[name] = ExactColumn{column.slack_s}).learn(name, reference, 1);
  return expected.wrong_times(facts, 1);
}

std::vector<WrongTime> ColumnTimes::changed_constants(const std::vector<Fact>& facts) const {
  std::vector<WrongTime> all;
  for (const auto& [name, column] : exact_) {
    if (column.slack_s != 0) continue;
    auto wrong = ExactColumn{0, column.times, true}.wrong_time(name, facts, 1);
    // Each shard of a trial renews its events at other times.
    if (wrong &&
        !may_be_renewed({wrong->usual, column.times.front().present}, {wrong->actual, wrong->fact->present}))
      all.push_back(std::move(*wrong));
  }
  return all;
}

}  // namespace ackboard::trial
