#include "try/core/compare/habit.hpp"

#include <cmath>

#include "io/text/quoted_text.hpp"
#include "try/core/contract.hpp"
#include "try/core/elements.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

// For each sample, the changes of one column.
using ColumnCells = std::vector<std::vector<const FactColumn*>>;

std::map<std::string, ColumnCells> columns_of(const std::vector<HabitSample>& samples, Fact::Action action,
                                              const PlaceMeasures& measures) {
  std::map<std::string, ColumnCells> columns;
  for (std::size_t index = 0; index < samples.size(); ++index) {
    for (const Fact& fact : samples[index].facts) {
      if (fact.action != action) continue;
      for (const auto& [name, column] : fact.columns)
        columns
            .try_emplace(action == Fact::Action::added ? name : measures.name_in(fact, name), samples.size())
            .first->second[index]
            .push_back(&column);
    }
  }
  return columns;
}

// Prefers the column that tells most rows apart, and then a name to a serial number.
void find_row_key(const std::vector<HabitSample>& samples, const PlaceInfo& info, PlaceMeasures& measures) {
  std::pair<std::size_t, bool> best;
  for (const std::string& column : info.unique) {
    std::set<std::set<std::string>> all;
    for (const HabitSample& sample : samples) {
      std::set<std::string> values;
      for (const Fact& fact : sample.facts) {
        if (fact.action == Fact::Action::changed && fact.keys.contains(column))
          values.insert(fact.keys.at(column));
      }
      all.insert(std::move(values));
    }
    const std::set<std::string>& values = *all.begin();
    if (all.size() > 1 || values.empty()) continue;
    const std::pair rank(values.size(),
                         is_label(*values.begin()) && values.begin()->find('{') == std::string::npos);
    if (rank <= best) continue;
    best = rank;
    measures.row_key = column;
    measures.only_row = values.size() == 1 ? *values.begin() : "";
  }
}

bool has_same_counts(const auto& one, const auto& other, double factor) {
  return std::ranges::equal(one, other, [factor](const auto& left, const auto& right) {
    return left.first == right.first && is_same_number(left.second * factor, right.second);
  });
}

// "ch_12", as the provider names its objects.
bool is_object_id(const std::string& text) {
  constexpr std::size_t kLongestPrefix = 5;
  const std::size_t end = text.find_first_not_of("abcdefghijklmnopqrstuvwxyz");
  return end > 1 && end <= kLongestPrefix && text[end] == '_' && words_of_value(text).size() == 1;
}

class ColumnLearner {
 public:
  ColumnLearner(const std::vector<HabitSample>& samples, const ColumnCells& cells)
      : samples_(samples), cells_(cells) {}

  [[nodiscard]] ColumnMeasure strictest_measure(bool is_key) const {
    ColumnMeasure how{Measure::none, word_patterns(), {}};
    for (const FactColumn* const cell : cells_.back()) {
      if (cell->after && cell->after->days)
        how.days.push_back(cell->after->is_present ? 0 : *cell->after->days);
      if (cell->after && cell->after->is_present)
        how.short_period = std::max(how.short_period, *cell->after->days);
    }
    for (const Measure each : {Measure::change, Measure::exact, Measure::timed, Measure::elements,
                               Measure::words, Measure::presence}) {
      how.measure = each;
      if (fits(each, is_key) && is_even(how)) return how;
    }
    return {Measure::none};
  }

  // A shared row keeps only the ID and the time of the last payment, which show nothing.
  [[nodiscard]] bool has_only_ids_and_times() const {
    return all([](const FactColumn& cell) {
      if (!cell.after || grows(cell)) return false;
      const std::string& text = cell.after->text;
      const bool names_payment = text.find("{id}") != text.npos || text.find("{number}") != text.npos;
      return cell.after->is_present ||
             (names_payment && text.find_first_of(" ,;|") == text.npos && is_readable(cell)) ||
             is_object_id(text) || has_shape(text, R"(????????-????-????-????-)");
    });
  }

  // Whether each payment stores its own object of the provider, or the next number of a series.
  [[nodiscard]] bool is_distinct() const {
    std::set<std::string> values;
    std::set<std::string> steps;
    const FactValue* last = nullptr;
    for (const auto& cells : cells_) {
      if (cells.size() != 1 || !cells.front()->after) return false;
      const FactValue& value = *cells.front()->after;
      if (!values.insert(value.text).second || value.is_present ||
          !(value.number || is_object_id(value.text)))
        return false;
      if (last != nullptr) steps.insert(std::to_string(value.number.value_or(0) - last->number.value_or(0)));
      last = &value;
    }
    return cells_.size() > 2 && steps.size() == 1;
  }

  // Requires is_distinct().
  [[nodiscard]] double step_of_series() const {
    const auto number_at = [this](std::size_t sample) {
      return cells_.at(sample).at(0)->after.value_or(FactValue()).number.value_or(0);
    };
    return number_at(1) - number_at(0);
  }

 private:
  [[nodiscard]] bool all(bool (*holds)(const FactColumn&)) const {
    return std::ranges::all_of(cells_, [holds](const auto& cells) {
      return std::ranges::all_of(cells, [holds](const FactColumn* cell) { return holds(*cell); });
    });
  }

  static bool has_old_value(const FactColumn& cell) { return cell.before && !cell.before->text.empty(); }
  static bool is_readable(const FactColumn& cell) {
    return !cell.after || valid_utf8(cell.after->text) == cell.after->text;
  }
  static bool grows(const FactColumn& cell) {
    return has_old_value(cell) && cell.after && !cell.after->days &&
           cell.after->text.size() > cell.before->text.size() &&
           cell.after->text.find(cell.before->text) != std::string::npos;
  }
  static bool gains_elements(const FactColumn& cell) {
    return cell.before && cell.after && has_old_value(cell) &&
           added_elements(cell.before->text, cell.after->text);
  }
  // Presence would not show that a value was added to the old one twice.
  static bool cannot_accumulate(const FactColumn& cell) {
    return !has_old_value(cell) || !cell.after ||
           (!cell.after->number && !cell.after->days && !grows(cell) && is_readable(cell));
  }

  [[nodiscard]] bool fits(Measure measure, bool is_key) const {
    switch (measure) {
      case Measure::change:
        return !is_key && all([](const FactColumn& cell) {
          return cell.before && cell.before->number && cell.after && cell.after->number;
        });
      case Measure::exact:  // a coarse clock looks constant
        return all([](const FactColumn& cell) {
          return !cell.after || !cell.after->number || !cell.after->is_present;
        });
      case Measure::elements:  // the first run may have begun the list
        return all(has_old_value) ||
               (!cells_.back().empty() && std::ranges::all_of(cells_.back(), [](const FactColumn* cell) {
                 return gains_elements(*cell);
               }));
      case Measure::words:
        return all(cannot_accumulate) && all(is_readable);
      case Measure::presence:
        return all(cannot_accumulate);
      default:
        return true;
    }
  }

  [[nodiscard]] std::set<std::string> common_words() const {
    std::set<std::string> common;
    for (const auto& cells : cells_) {
      std::set<std::string> words;
      for (const FactColumn* const cell : cells) {
        if (!cell->after) continue;
        const std::string_view old = cell->before ? std::string_view(cell->before->text) : "";
        for (const std::string_view word :
             added_elements(old, cell->after->text).value_or(words_of_value(cell->after->text)))
          words.emplace(word);
      }
      if (&cells != &cells_.front())
        std::erase_if(words, [&](const std::string& word) { return !common.contains(word); });
      common = std::move(words);
    }
    return common;
  }

  [[nodiscard]] WordPatterns word_patterns() const {
    std::vector<std::vector<std::string_view>> texts;
    for (const auto& cells : cells_) {
      texts.emplace_back();
      for (const FactColumn* const cell : cells) {
        if (cell->after) texts.back().emplace_back(cell->after->text);
      }
    }
    return {common_words(), texts};
  }

  [[nodiscard]] bool is_even(const ColumnMeasure& how) const {
    std::vector<ColumnTally> tallies(cells_.size());
    for (std::size_t index = 0; index < cells_.size(); ++index) {
      for (const FactColumn* const cell : cells_[index]) add_to_tally(tallies[index], *cell, how, false);
    }
    const ColumnTally& last = tallies.back();
    const double payments = samples_.back().payments;
    for (std::size_t index = 0; index < cells_.size(); ++index) {
      const ColumnTally& each = tallies[index];
      const double factor = payments / samples_[index].payments;
      if (!is_same_number(each.gain * factor, last.gain) || !is_same_number(each.loss * factor, last.loss) ||
          !is_same_shift(each.days * factor, last.days, payments) ||
          !has_same_counts(each.values, last.values, factor))
        return false;
    }
    return true;
  }

  const std::vector<HabitSample>& samples_;
  const ColumnCells& cells_;
};

}  // namespace

Habit habit_of(std::vector<HabitSample> samples, const PlaceInfo& info) {
  Habit habit;
  habit.measures.times = ColumnTimes(samples);
  find_row_key(samples, info, habit.measures);
  for (const Fact::Action action : {Fact::Action::added, Fact::Action::changed}) {
    auto& measures = action == Fact::Action::added ? habit.measures.of_added : habit.measures.of_changed;
    for (const auto& [name, cells] : columns_of(samples, action, habit.measures)) {
      const ColumnLearner learner(samples, cells);
      const bool is_key = std::ranges::count(info.key, name) > 0;
      measures[name] = learner.strictest_measure(is_key);
      // The checksum of a long value shows nothing unless it is constant.
      if (action == Fact::Action::changed && name.ends_with(kRestOfValue) &&
          measures[name].measure > Measure::exact)
        measures[name] = {Measure::none};
      if (!is_key && measures[name].measure >= Measure::words && learner.is_distinct())
        habit.distinct[name] = learner.step_of_series();
      if (measures[name].measure != Measure::none || is_key || learner.has_only_ids_and_times()) continue;
      // The names of a JSON value's members may be generated.
      const std::string column = pattern_of(name).name.substr(0, name.find('.'));
      habit.unread.insert(column);
      if (column != name) measures.try_emplace(column, ColumnMeasure{Measure::none});
    }
  }
  const auto step_of = [&](const HabitSample& sample) {
    PlaceTally step;
    step.add(tally_of(sample.facts, habit.measures, false), 1 / sample.payments);
    return step;
  };
  habit.step = step_of(samples.back());
  const bool has_even_rows = std::ranges::all_of(samples, [&](const HabitSample& each) {
    const PlaceTally step = step_of(each);
    return is_same_number(step.deleted, habit.step.deleted) &&
           has_same_counts(step.added, habit.step.added, 1);
  });
  if (!has_even_rows) {
    std::erase_if(habit.unread,
                  [&](const std::string& each) { return !habit.measures.of_changed.contains(each); });
    habit.unread.emplace();
  }
  return habit;
}

}  // namespace ackboard::trial
