#include "try/core/compare/deviation.hpp"

#include <cmath>

#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

template <class Map>
const typename Map::mapped_type& or_empty(const Map& all, const typename Map::key_type& key) {
  static const typename Map::mapped_type empty{};
  return all.contains(key) ? all.at(key) : empty;
}

bool exceeds(double one, double other, double slack = 0) {
  return one > other + slack && !is_same_number(one, other);
}

// How much more often each key is in `one`.
template <class Map>
Map excess_of(const Map& one, const Map& other) {
  Map excess;
  for (const auto& [key, count] : one) {
    if (exceeds(count, or_empty(other, key))) excess[key] = count - or_empty(other, key);
  }
  return excess;
}

using Unit = Contrast::Unit;

std::string value_in(const Values& row, const std::string& column) {
  return row.contains(column) ? row.at(column) : "null";
}

bool is_higher(const std::string& value, const std::string& usual) {
  const std::optional<double> one = amount_in(value), other = amount_in(usual);
  return one && other && *one * *other >= 0 && std::abs(*one) > std::abs(*other);
}

// A column comes before the members of a JSON value, and a short value before a long one.
std::vector<std::string> unequal_columns(const Values& row, const Values& usual) {
  Values differing;
  std::ranges::set_symmetric_difference(row, usual, std::inserter(differing, differing.end()));
  std::vector<std::string> names;
  for (const auto& each : differing) names.push_back(each.first);
  std::ranges::stable_sort(names, {}, [&](const std::string& name) {
    return std::tuple(!row.contains(name), std::ranges::count(name, '.'),
                      words_of_value(or_empty(row, name)).size());
  });
  return names;
}

std::vector<std::string> other_labels(const Values& row, const Values& usual) {
  std::vector<std::string> names = unequal_columns(row, usual);
  std::erase_if(names,
                [&](const std::string& name) { return !usual.contains(name) || !is_label(usual.at(name)); });
  return names;
}

std::pair<std::size_t, std::size_t> distance_between(const Values& row, const Values& usual) {
  return {other_labels(row, usual).size(), unequal_columns(row, usual).size()};
}

class RowComparison {
 public:
  RowComparison(const TallyBounds& bounds, const PlaceTally& actual) : bounds_(bounds), actual_(actual) {}

  Deviations deviations() {
    Rows lacking = excess_of(bounds_.least.added, actual_.added),
         surplus = excess_of(actual_.added, bounds_.most.added);
    pair_rows(lacking, surplus);
    for (const auto& [row, count] : lacking) {
      if (exceeds(count, 0)) add_rows(Allowance::missing, row, bounds_.least).lacks_usual = true;
    }
    for (const auto& [row, count] : surplus) {
      if (exceeds(count, 0)) add_surplus(row);
    }
    compare_deleted();
    return std::move(found_);
  }

 private:
  using Rows = std::map<Values, double>;

  [[nodiscard]] Allowance surplus_kind() const {
    return bounds_.is_declined ? Allowance::declined : Allowance::extra;
  }

  // A lacking row and the surplus row that is most like it are one row with other values.
  void pair_rows(Rows& lacking, Rows& surplus) {
    std::multimap<std::pair<std::size_t, std::size_t>, std::pair<Rows::value_type*, Rows::value_type*>> pairs;
    for (auto& other : surplus) {
      if (bounds_.most.added.contains(other.first)) continue;
      for (auto& usual : lacking)
        pairs.insert({distance_between(other.first, usual.first), {&usual, &other}});
    }
    for (const auto& [distance, pair] : pairs) {
      const auto [usual, other] = pair;
      const double count = std::min(usual->second, other->second);
      if (!exceeds(count, 0)) continue;
      usual->second -= count;
      other->second -= count;
      for (const std::string& name : unequal_columns(other->first, usual->first)) {
        Deviation& each = add_column(name, other->first, usual->first);
        each.lacks_usual =
            usual->first.contains(name) && (each.kind != Allowance::extra || usual->first.at(name) == "0");
      }
    }
  }

  Deviation& add_column(const std::string& name, const Values& row, const Values& usual) {
    const std::string value = value_in(row, name), right = value_in(usual, name);
    const bool is_more = is_higher(value, right);
    Deviation each{is_more ? Allowance::extra : Allowance::different,
                   {},
                   name,
                   Contrast::of_values(value, right),
                   row,
                   other_labels(row, usual)};
    each.is_unusual = !each.marks.empty();
    each.is_new_value = true;
    each.is_copy = is_more && is_same_number(amount_in(value).value_or(0), 2 * amount_in(right).value_or(0));
    return found_.emplace_back(std::move(each));
  }

  Deviation& add_rows(Allowance kind, const Values& row, const PlaceTally& limit) {
    const bool is_usual = limit.added.contains(row) && (kind == Allowance::missing || limit.added.size() > 1);
    const double count = is_usual ? or_empty(actual_.added, row) : actual_.rows(),
                 usual = is_usual ? limit.added.at(row) : limit.rows();
    Deviation each{kind, {}, "", {Unit::new_rows, count, usual}, row};
    if (usual > 0 && std::fmod(count, usual) == 0) each.times = static_cast<std::uint32_t>(count / usual);
    each.marks = marks_of_kind(row);
    return found_.emplace_back(std::move(each));
  }

  // Where a payment has several kinds of row, the columns that tell most of the others from this one.
  [[nodiscard]] std::vector<std::string> marks_of_kind(const Values& row) const {
    std::map<std::string, int> told;
    std::vector<std::string> marks;
    for (const auto& usual : bounds_.step.added) {
      for (const std::string& name : other_labels(row, usual.first)) {
        if (told[name]++ == 0) marks.push_back(name);
      }
    }
    std::ranges::stable_sort(marks, std::greater(), [&](const std::string& name) { return told.at(name); });
    return marks;
  }

  void add_surplus(const Values& row) {
    Deviation& each = add_rows(surplus_kind(), row, bounds_.most);
    const Rows& usual_rows = bounds_.step.added;
    if (usual_rows.empty()) {
      each.is_unusual = !bounds_.step.changed.empty() || bounds_.step.deleted > 0;
      if (each.is_unusual) each.action = kNewRow;
      return;
    }
    const Values& usual = std::ranges::min_element(usual_rows, {}, [&](const auto& other) {
                            return distance_between(row, other.first);
                          })->first;
    each.is_unusual = !other_labels(row, usual).empty();
    each.is_copy = row == usual;
    if (each.is_unusual) {
      each.contrast = {Unit::new_rows, or_empty(actual_.added, row), or_empty(bounds_.most.added, row)};
      return;
    }
    // An abandoned or declined attempt lacks a value or has a flag, unlike a repeated success.
    std::vector<std::string> others;
    for (const std::string& name : unequal_columns(row, usual)) {
      const bool is_flag =
          value_in(row, name) == "0" || (value_in(row, name) == "1" && value_in(usual, name) == "0");
      const bool is_mark = !row.contains(name) || row.at(name).empty() || !usual.contains(name) ||
                           (is_flag && bounds_.is_declined);
      (is_mark ? each.marks : others).push_back(name);
    }
    std::stable_partition(each.marks.begin(), each.marks.end(),
                          [&](const std::string& name) { return usual.contains(name); });
    for (const std::string& name : each.marks) {
      if (!usual.contains(name) && row.contains(name) && usual_rows.size() == 1) each.row[name] = "*";
    }
    if (bounds_.is_declined) return;
    for (const std::string& name : others) add_column(name, row, usual).is_copy = false;
  }

  void compare_deleted() {
    const bool lacks = exceeds(bounds_.least.deleted, actual_.deleted);
    if (!lacks && !exceeds(actual_.deleted, bounds_.most.deleted)) return;
    Deviation each{lacks ? Allowance::missing : surplus_kind(),
                   {},
                   "",
                   {Unit::deleted_rows, actual_.deleted, (lacks ? bounds_.least : bounds_.most).deleted}};
    each.action = kDeletedRow;
    each.is_unusual = true;
    each.lacks_usual = lacks;
    each.is_copy = !lacks && bounds_.step.deleted > 0;
    found_.push_back(std::move(each));
  }

  const TallyBounds& bounds_;
  const PlaceTally& actual_;
  Deviations found_;
};

class UpdateComparison {
 public:
  UpdateComparison(const TallyBounds& bounds, const PlaceTally& actual) : bounds_(bounds), actual_(actual) {}

  Deviations deviations() {
    std::set<std::string> names;
    for (const PlaceTally* const tally : {&bounds_.least, &actual_}) {
      for (const auto& each : tally->changed) names.insert(each.first);
    }
    for (const std::string& name : names) {
      const Column column{name, or_empty(actual_.changed, name), or_empty(bounds_.least.changed, name),
                          or_empty(bounds_.most.changed, name), or_empty(bounds_.step.changed, name)};
      const bool has_short_period = column.step.days != 0 && std::abs(column.step.days) < kShortestPeriod;
      if (!(bounds_.is_next_day && has_short_period) && !compare_number(column) && !compare_days(column))
        compare_values(column);
    }
    // A status such as "declined" also explains the reason and the time beside it.
    if (std::ranges::none_of(found_, &Deviation::is_unusual))
      std::ranges::move(remarks_, std::back_inserter(found_));
    return std::move(found_);
  }

 private:
  struct Column {
    const std::string& name;
    const ColumnTally &actual, &least, &most, &step;
  };

  [[nodiscard]] Deviation deviation_in(const Column& column, bool lacks, bool has_more,
                                       Contrast contrast) const {
    const Allowance surplus = bounds_.is_declined ? Allowance::declined : Allowance::extra;
    Deviation each{!lacks     ? surplus
                   : has_more ? Allowance::different
                              : Allowance::missing,
                   {},
                   column.name,
                   std::move(contrast)};
    each.lacks_usual = lacks;
    for (const auto& [name, other] : actual_.changed) {
      if (other.values.size() == 1) each.row[name] = other.values.begin()->first;
    }
    return each;
  }

  bool compare_number(const Column& column) {
    constexpr double kSecondsOfRun = 120;
    const auto& [name, actual, least, most, step] = column;
    const double slack = step.second * (kSecondsOfRun + (bounds_.is_next_day ? kDaySeconds : 0));
    const bool lacks = exceeds(least.gain, actual.gain, slack) || exceeds(least.loss, actual.loss, slack);
    const bool has_more = exceeds(actual.gain, most.gain, slack) || exceeds(actual.loss, most.loss, slack);
    if (!lacks && !has_more) return false;
    const ColumnTally& usual = lacks ? least : most;
    Contrast values(Unit::change, actual.gain - actual.loss, usual.gain - usual.loss);
    if (step.gain > 0 && step.loss > 0) {
      values = {Unit::change, actual.gain, usual.gain};
      values.actual_loss = actual.loss;
      values.usual_loss = usual.loss;
    }
    const double size = step.gain + step.loss, times = size == 0 ? 0.5 : (actual.gain + actual.loss) / size;
    found_.emplace_back(deviation_in(column, lacks, has_more, values)).is_copy =
        !lacks && is_same_number(times, std::round(times));
    return true;
  }

  bool compare_days(const Column& column) {
    const double days = column.actual.days, step = column.step.days;
    const double nearest = std::clamp(days, std::min(column.least.days, column.most.days),
                                      std::max(column.least.days, column.most.days));
    const double payments = step == 0 ? 1 : std::max(1.0, nearest / step);
    if (is_same_shift(days, nearest, payments) ||
        (bounds_.is_next_day && is_same_shift(days - 1, nearest, payments)))
      return false;
    const bool lacks = std::abs(days) < std::abs(nearest);
    found_.emplace_back(deviation_in(column, lacks, !lacks, {Unit::days, days, nearest})).is_copy =
        !lacks && step != 0;
    return true;
  }

  void compare_values(const Column& column) {
    const Counts &usual = column.step.values, lacking = excess_of(column.least.values, column.actual.values),
                 surplus = excess_of(column.actual.values, column.most.values);
    const Contrast values(column.actual.values, (lacking.empty() ? column.most : column.least).values);
    if (surplus.empty() && !lacking.empty()) found_.push_back(deviation_in(column, true, false, values));
    for (const auto& [value, count] : surplus) {
      Deviation each = deviation_in(column, !lacking.empty(), true, values);
      each.row[column.name] = value;
      each.is_new_value = true;
      each.is_copy = lacking.empty() && usual.contains(value);
      each.is_unusual =
          !usual.contains(value) && std::ranges::any_of(usual, is_label, &Counts::value_type::first);
      if (each.is_unusual) each.marks = {column.name};
      if (each.kind == Allowance::extra && !each.is_copy) each.kind = Allowance::different;
      if (lacking.size() == 1 && is_higher(value, lacking.begin()->first)) {
        each.kind = Allowance::extra;
        each.lacks_usual = false;
      }
      const bool shows_success = each.is_copy && value != kAnyValue && value != "{now}" && value != "null";
      (each.kind == Allowance::declined && !each.is_unusual && !shows_success ? remarks_ : found_)
          .push_back(std::move(each));
    }
  }

  const TallyBounds& bounds_;
  const PlaceTally& actual_;
  Deviations found_, remarks_;
};

}  // namespace

void add_wrong_time(Deviations& all, const WrongTime& time, const PlaceMeasures& measures) {
  const Fact& fact = *time.fact;
  const std::string column =
      fact.action == Fact::Action::added ? time.column : measures.name_in(fact, time.column);
  const auto stands_for_it = [&](const Deviation& each) {
    return each.column == column || (each.lacks_usual && each.column.empty());
  };
  if (std::ranges::any_of(all, stands_for_it)) return;
  const bool is_more = is_later(time.actual, time.usual);
  Deviation each{is_more ? Allowance::extra : Allowance::different,
                 {},
                 column,
                 Contrast::of_values(time.actual.written, time.usual.written)};
  for (const auto& [name, cell] : fact.columns) {
    if (cell.after) each.row[name] = cell.after->text;
  }
  each.is_new_value = true;
  each.lacks_usual = !is_more;
  all.push_back(std::move(each));
}

void name_changed_row(Deviation& each, const PlaceMeasures& measures) {
  if (const PlacePattern named = pattern_of(each.column); named.selects_value()) {
    if (each.row.contains(each.column)) each.row[named.name] = each.row.at(each.column);
    each.column = named.name;
    each.row_key = named.column();
    each.row[each.row_key] = named.selector.substr(each.row_key.size() + 1);
  } else if (!measures.only_row.empty()) {
    each.row.emplace(measures.row_key, measures.only_row);
  }
}

Deviations compare_tallies(const TallyBounds& bounds, const PlaceTally& actual) {
  Deviations found = RowComparison(bounds, actual).deviations();
  std::ranges::move(UpdateComparison(bounds, actual).deviations(), std::back_inserter(found));
  if (bounds.is_partial)
    std::erase_if(found, [](const Deviation& each) { return !each.lacks_usual && !each.is_copy; });
  return found;
}

}  // namespace ackboard::trial
