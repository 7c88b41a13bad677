#include "try/core/compare/tally.hpp"

#include <cmath>

#include "try/core/elements.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

constexpr const char* kPresentTime = "{now}";
constexpr double kLongestTouchDays = kLongestTouchSeconds / kDaySeconds;

// Whether a time only went with the clock, as the time of a row's last change does.
bool is_touch(const FactColumn& column, bool is_next_day) {
  const auto& [before, after] = column;
  if (!before || !after || !before->days || !after->days) return false;
  if (before->is_present && after->is_present && is_next_day) return true;
  return std::abs(*after->days - *before->days) < kLongestTouchDays && (!after->number || after->is_present);
}

bool counts_as_time(const FactValue& value, const ColumnMeasure& how) {
  return value.days && (how.measure == Measure::timed || (how.measure == Measure::exact && !value.number));
}

// A past time of day comes from the message. A past midnight may be the start of this month.
bool is_fixed_time(const FactValue& value, const ColumnMeasure& how) {
  return how.measure == Measure::exact && !value.is_present && value.days < 0 &&
         value.text.size() > kDateShape.size() && value.text.find(":00:00") == std::string::npos;
}

// Months differ in length, so a distance stands for the usual one, or a multiple of it, that is near.
std::string time_text(const FactValue& value, const ColumnMeasure& how, bool is_next_day) {
  if (how.short_period > kLongestTouchDays && value.days &&
      std::abs(*value.days - 2 * how.short_period) < kLongestTouchDays / 2)
    return kPresentTime + std::string("+2 periods");
  const double days = value.is_present ? 0 : value.days.value_or(0);
  const auto text = [](double distance) {
    return kPresentTime +
           (distance == 0 ? "" : (distance > 0 ? "+" : "") + number_text(std::round(distance)) + "d");
  };
  for (const double usual : how.days) {
    const double times = usual == 0 ? 1 : std::max(1.0, std::round(days / usual));
    if (is_same_shift(days, times * usual, times) ||
        (is_next_day && is_same_shift(days - 1, times * usual, times)))
      return text(is_next_day && usual < kShortestPeriod ? usual : times * usual);
  }
  const auto near = std::ranges::find_if(how.days, [](double each) { return each < kShortestPeriod; });
  return text(is_next_day && near != how.days.end() && days < kShortestPeriod ? *near : days);
}

// Returns false if the new value lacks an element of the old one.
bool count_new_elements(Counts& counts, const std::string& before, const std::string& after,
                        const WordPatterns& words) {
  auto elements = added_elements(before, after);
  if (!elements) return false;
  const std::string old_words = words.with_whole_words(before), new_words = words.with_whole_words(after);
  if (auto whole = added_elements(old_words, new_words); whole && !whole->empty())
    elements = std::move(whole);
  for (const std::string_view each : *elements)
    ++counts[words.contains(each) ? std::string(each) : kAnyValue];
  return true;
}

std::string reduced(const FactValue& value, const ColumnMeasure& how, bool is_next_day) {
  if (how.measure == Measure::presence) return value.text.empty() ? "" : kAnyValue;
  if (how.measure == Measure::words)
    return value.days && !value.number ? kAnyValue : how.words.form_of(value.text);
  if (counts_as_time(value, how) && !is_fixed_time(value, how)) return time_text(value, how, is_next_day);
  if (!is_next_day || !value.days || !value.number) return value.text;
  for (const double day : {kDaySeconds, 1'000 * kDaySeconds}) {  // a constant number can be today's midnight
    std::string yesterday = std::to_string(std::llround(*value.number - day));
    if (how.words.contains(yesterday)) return yesterday;
  }
  return value.text;
}

void add_number_change(ColumnTally& tally, const FactColumn& column) {
  const auto& [before, after] = column;
  const double change = *after->number - (before ? *before->number : 0);
  (change > 0 ? tally.gain : tally.loss) += std::abs(change);
  const double days = before && before->days && after->days ? *after->days - *before->days : 0;
  if (std::abs(days) >= kLongestTouchDays) tally.second = std::abs(change / days / kDaySeconds);
}

// The members of a JSON value that is not compared are not compared either.
const ColumnMeasure& measure_in(const std::map<std::string, ColumnMeasure>& known, const std::string& name,
                                const FactColumn& column) {
  static const ColumnMeasure of_number{Measure::change}, of_other{Measure::timed};
  if (known.contains(name)) return known.at(name);
  const auto parent = known.find(name.substr(0, name.find('.')));
  if (parent != known.end() && parent->second.measure == Measure::none) return parent->second;
  return column.before && column.before->number && column.after && !column.after->is_present ? of_number
                                                                                             : of_other;
}

// Whether the new row has today's date, and that may not be the date on which the trial began. A date or a
// rounded time can be of any zone. An exact time shows how long ago its day began.
bool may_begin_day(const Fact& fact) {
  const Present trial{fact.old_since_s, fact.present.end_s};
  return trial.may_have_midnight() && std::ranges::any_of(fact.columns, [&](const auto& column) {
           const std::optional<FactValue>& value = column.second.after;
           if (!value || !value->is_present) return value && value->text.find(kAnyDate) != std::string::npos;
           const double of_day_s = std::fmod(value->unix_time_s.value_or(0), kDaySeconds);
           return std::fmod(of_day_s, kHourSeconds / 2) == 0 || of_day_s <= trial.end_s - trial.begin_s;
         });
}

}  // namespace

double PlaceTally::rows() const {
  double all = 0;
  for (const auto& [row, count] : added) all += count;
  return all;
}

void PlaceTally::add(const PlaceTally& other, double factor) {
  if (factor == 0) return;
  for (const auto& [row, count] : other.added) added[row] += factor * count;
  deleted += factor * other.deleted;
  for (const auto& [name, from] : other.changed) {
    ColumnTally& to = changed[name];
    for (const auto number : {&ColumnTally::gain, &ColumnTally::loss, &ColumnTally::days})
      to.*number += factor * from.*number;
    to.second = std::max(to.second, from.second);
    for (const auto& [value, count] : from.values) to.values[value] += factor * count;
  }
}

bool is_label(const std::string& value) {
  return value != kAnyValue && !value.starts_with(kPresentTime) && !amount_in(value) &&
         !has_shape(value, kDateShape);
}

void add_to_tally(ColumnTally& tally, const FactColumn& column, const ColumnMeasure& how, bool is_next_day) {
  const auto& [before, after] = column;
  if (how.measure == Measure::none || is_touch(column, is_next_day)) return;
  if (!after) {
    ++tally.values["null"];
  } else if (how.measure == Measure::change && after->number && (!before || before->number)) {
    add_number_change(tally, column);
  } else if (before && counts_as_time(*before, how) && counts_as_time(*after, how) &&
             (!after->is_present || before->is_present) && !is_fixed_time(*after, how)) {
    tally.days += *after->days - *before->days;
  } else if (how.measure != Measure::elements ||
             !count_new_elements(tally.values, before ? before->text : "", after->text, how.words)) {
    ++tally.values[reduced(*after, how, is_next_day)];
  }
}

PlaceTally tally_of(const std::vector<Fact>& facts, const PlaceMeasures& measures, bool is_next_day) {
  PlaceTally tally;
  for (const Fact& fact : measures.times.aligned(facts)) {
    const bool is_added = fact.action == Fact::Action::added;
    bool continues_total = false;  // as the row of another day does
    Values row;
    for (const auto& [name, column] : fact.columns) {
      const std::string of_row = measures.name_in(fact, name);
      const auto counter = measures.of_changed.find(of_row);
      const bool is_total = measures.of_added.empty() && counter != measures.of_changed.end() &&
                            counter->second.measure == Measure::change;
      if (!is_added || is_total)
        add_to_tally(tally.changed[of_row], column, measure_in(measures.of_changed, of_row, column),
                     is_next_day);
      continues_total = continues_total || is_total;
      const ColumnMeasure& how = measure_in(measures.of_added, name, column);
      if (is_added && how.measure != Measure::none)
        row[name] = reduced(column.after.value(), how, is_next_day);
    }
    if (is_added && !(continues_total && (is_next_day || may_begin_day(fact)))) ++tally.added[row];
    if (fact.action == Fact::Action::deleted) ++tally.deleted;
  }
  std::erase_if(tally.changed, [](const auto& each) {
    return each.second.values.empty() && each.second.gain + each.second.loss == 0 && each.second.days == 0;
  });
  return tally;
}

}  // namespace ackboard::trial
