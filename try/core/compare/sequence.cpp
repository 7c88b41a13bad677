#include "try/core/compare/sequence.hpp"

#include <boost/algorithm/string.hpp>
#include <cmath>

#include "try/core/compare/run_comparison.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

// The latest run with this order before the reference of `run`.
const Run* sequence_sample(const History& history, const Run& run, const std::string& order) {
  for (std::size_t index = run.reference; index > 1;) {
    const Run& each = history.runs.at(--index);
    if (each.starts_with(FaultAction::sequence) && each.faults.front().order == order) return &each;
  }
  return nullptr;
}

// Whether message `later` arrives before message `earlier` has finished.
bool overtakes_in(const std::string& order, std::size_t later, std::size_t earlier) {
  const std::string one = std::to_string(earlier), other = std::to_string(later);
  if (order.find(one) == order.npos) return false;
  return order.find(other) < order.find(one) || order.find(one + "+" + other) != order.npos;
}

bool has_number_in(const std::vector<Fact>& facts, const std::string& column, double number) {
  return std::ranges::any_of(facts, [&](const Fact& fact) {
    const auto cell = fact.columns.find(column);
    return cell != fact.columns.end() &&
           amount_in(cell->second.after.value_or(FactValue()).written) == number;
  });
}

// Shorter words are marks in IDs.
std::set<std::string> vocabulary_of(const std::string& text) {
  std::set<std::string> words;
  boost::split(words, boost::to_lower_copy(text), !boost::is_alpha());
  std::erase_if(words, [](const std::string& word) { return word.size() < 3; });
  return words;
}

// Compares the payment's own facts, or the shared rows.
class SequenceComparison {
 public:
  SequenceComparison(const History& history, const Run& run, bool is_shared)
      : history_(history), run_(run), is_shared_(is_shared) {
    for (std::size_t length = 1; length <= history.traits.further.sequence_length; ++length)
      after_.push_back(facts_in(sequence_sample(history, run, listed_order(length))));
    for (const Facts* const facts : {&actual_, &listed_, &model_}) {
      for (const auto& each : *facts) places_.insert(each.first);
    }
    std::erase_if(places_, [&](const StorePlace& place) {
      return is_short_lived(history, place) || history.stores.unread.contains(place) ||
             history.stores.unread.contains({place.store, ""});
    });
  }

  [[nodiscard]] Deviations deviations(bool has_any_amount) const {
    Deviations found;
    for (const StorePlace& place : places_) {
      for (Deviation& each : is_summed() && !is_interrupted_sequence(run_)
                                 ? wrong_totals(place, has_any_amount)
                                 : wrong_state(place)) {
        each.place = place;
        each.owners = {is_shared_ ? 0 : run_.jobs.front().id};
        found.push_back(std::move(each));
      }
    }
    return found;
  }

  void add_uneven(Deviations& all) const {
    for (const StorePlace& place : places_) {
      for (const std::string& column : habit_at(place).unread)
        all.push_back({Allowance::unread, place, column,
                       Contrast::because("it differs between two runs of the sequence in its listed order")});
    }
  }

  void add_excused(std::set<std::string>& names) const {
    for (const StorePlace& place : places_) {
      const Habit habit = habit_at(place);
      const double rows = tally_of(facts_at(actual_, place), habit.measures, false).rows();
      if (!is_summed() && rows < habit.step.rows() && rows >= without_superseded(place, habit).rows())
        names.insert(place.name);
    }
  }

  [[nodiscard]] bool has_amount() const {
    return std::ranges::any_of(places_,
                               [this](const StorePlace& place) { return !amounts_in(place).empty(); });
  }
  [[nodiscard]] bool has_effect() const { return is_summed() ? has_amount() : !places_.empty(); }

 private:
  [[nodiscard]] bool is_summed() const { return history_.traits.further.sums_sequence; }

  [[nodiscard]] Facts facts_in(const Run* run) const {
    if (run == nullptr) throw std::logic_error("a sequence has run without its samples");
    const Standard& standard = *history_.baseline.standard;
    Facts facts = facts_of(history_, *run, {is_shared_ ? 0 : run->jobs.front().id}, standard.rule);
    for (const auto& [place, start] : standard.of_start) {
      if (is_shared_ && facts.contains(place)) start.remove_from(facts.at(place));
    }
    return facts;
  }

  [[nodiscard]] Habit habit_at(const StorePlace& place) const {
    return habit_of({{facts_at(after_.back(), place)}, {facts_at(listed_, place)}}, info_at(history_, place));
  }

  [[nodiscard]] Deviations wrong_state(const StorePlace& place) const {
    const Habit habit = habit_at(place);
    const std::vector<Fact>& facts = facts_at(actual_, place);
    const PlaceTally actual = tally_of(facts, habit.measures, false);
    Deviations all = compare_tallies({without_superseded(place, habit), habit.step, habit.step}, actual);
    for (const WrongTime& each : habit.measures.times.wrong_times(facts, 1)) {
      if (!(each.actual.is_present && each.usual.is_present) &&
          is_same_number(actual.rows(), habit.step.rows()))
        add_wrong_time(all, each, habit.measures);
    }
    std::erase_if(all, [&](const Deviation& each) {
      const bool is_of_rows = each.column.empty() || !habit.measures.of_changed.contains(each.column);
      return (is_of_rows && habit.unread.contains("")) ||
             (each.is_copy && each.column.empty() && may_repeat(place)) ||
             (is_interrupted_sequence(run_) && is_due_to_retry(each, place));
    });
    for (Deviation& each : all) name_changed_row(each, habit.measures);
    return all;
  }

  [[nodiscard]] bool may_repeat(const StorePlace& place) const {
    const Traits& traits = history_.traits;
    return place.store == kMessageStore ||
           (run_.makes(Move::send_rival) && traits.repeatable_operations.contains(place.name) &&
            !traits.mail_like_operations.contains(place.name));
  }

  [[nodiscard]] bool is_due_to_retry(const Deviation& each, const StorePlace& place) const {
    return is_allowed_by_protocol(history_, run_.jobs.front(), each, place, listed_.contains(place));
  }

  [[nodiscard]] bool may_be_absent(std::size_t number) const {
    return history_.traits.optional_messages.contains(listed_form(number)) &&
           (is_interrupted_sequence(run_) ||
            !boost::contains(run_.faults.front().order, std::to_string(number)));
  }

  // A row only records an optional message if the other messages add rows to the same table, and each of its
  // words comes from that message or is in their rows too.
  [[nodiscard]] bool only_records(const Values& row, std::size_t number, const PlaceTally& others) const {
    std::string known = history_.traits.optional_messages.at(listed_form(number));
    for (const auto& [other, count] : others.added) {
      for (const auto& cell : other) known += count > 0 ? " " + cell.second : "";
    }
    const std::set<std::string> words = vocabulary_of(known);
    return others.rows() > 0 && std::ranges::all_of(row, [&](const auto& cell) {
             return std::ranges::includes(words, vocabulary_of(cell.second));
           });
  }

  // A row only records a superseded message if no later message changes it, the message that overtook this
  // one adds a row to the same table, and it has no amount.
  [[nodiscard]] PlaceTally without_superseded(const StorePlace& place, const Habit& habit) const {
    PlaceTally least = habit.step;
    const auto rows_after = [&](std::size_t number) {
      return tally_of(facts_at(after_.at(number), place), habit.measures, false);
    };
    for (std::size_t number = 1; number < after_.size() && place.store != kRequestStore; ++number) {
      bool is_superseded = false;
      for (std::size_t later = number + 1; later < after_.size(); ++later)
        is_superseded = is_superseded || (overtakes_in(run_.faults.front().order, later, number) &&
                                          rows_after(later).rows() > rows_after(later - 1).rows());
      PlaceTally own = rows_after(number);
      own.add(rows_after(number - 1), -1);
      PlaceTally others = habit.step;
      others.add(own, -1);
      for (const auto& [row, count] : own.added) {
        const bool is_record = may_be_absent(number) && !is_sent(place) && only_records(row, number, others);
        if ((is_superseded || is_record) && count > 0 && least.added.contains(row) &&
            !carries_amount(row, habit.step, number))
          least.added.at(row) -= count;
      }
    }
    return least;
  }

  // A number is no amount if it is a constant flag, a member of a JSON value, or a copy of a state such as a
  // version.
  [[nodiscard]] bool carries_amount(const Values& row, const PlaceTally& all, std::size_t message) const {
    return std::ranges::any_of(row, [&](const auto& cell) {
      const double number = amount_in(cell.second).value_or(0);
      const bool is_flag = number == 1 && std::ranges::all_of(all.added, [&](const auto& other) {
                             return std::ranges::count(other.first, cell) > 0;
                           });
      return number != 0 && !is_flag && cell.first.find('.') == std::string::npos &&
             !is_overwritten(number, message);
    });
  }

  [[nodiscard]] bool is_overwritten(double number, std::size_t message) const {
    for (const auto& [place, facts] : after_.at(message)) {
      if (facts.size() != 1 || facts_at(listed_, place).size() != 1) continue;
      for (const auto& [name, cell] : facts.front().columns) {
        if (std::ranges::count(info_at(history_, place).key, name) == 0 &&
            has_number_in(facts, name, number) && !has_number_in(facts_at(listed_, place), name, number))
          return true;
      }
    }
    return false;
  }

  static double total_in(const Facts& facts, const StorePlace& place, const std::string& column) {
    return net_change(facts_at(facts, place), column);
  }

  // The numbers that change equally in both listed runs, unlike serial IDs. Times are left out, and so is a
  // JSON value in a row for each message.
  [[nodiscard]] std::set<std::string> numbers_in(const StorePlace& place) const {
    std::set<std::string> names;
    const bool has_copies =
        !is_sent(place) && facts_at(listed_, place).size() > facts_at(model_, place).size();
    for (const Fact& fact : facts_at(model_, place)) {
      for (const auto& [name, cell] : fact.columns) {
        if (cell.after && !cell.after->days && amount_in(cell.after->written) &&
            !(has_copies && name.find('.') != name.npos) &&
            is_same_number(total_in(listed_, place, name), total_in(after_.back(), place, name)))
          names.insert(name);
      }
    }
    return names;
  }

  // The numbers that the first message changes otherwise than the sum does.
  [[nodiscard]] std::set<std::string> amounts_in(const StorePlace& place) const {
    std::set<std::string> names = numbers_in(place);
    std::erase_if(names, [&](const std::string& name) {
      return is_same_number(total_in(after_.at(1), place, name), total_in(model_, place, name));
    });
    return names;
  }

  // Beside an amount, a constant may be a copy, such as the price. A debit is none, and a step of 1 counts
  // messages. Beside a right total, new rows may also have the running total.
  [[nodiscard]] Deviations wrong_totals(const StorePlace& place, bool has_any_amount) const {
    const std::set<std::string> amounts = amounts_in(place);
    const std::vector<Fact>& facts = facts_at(actual_, place);
    const auto is_right = [&](const std::string& name) {
      return is_same_number(net_change(facts, name), total_in(model_, place, name));
    };
    Deviations all;
    for (const std::string& name : numbers_in(place)) {
      const double right = total_in(model_, place, name), total = net_change(facts, name);
      const bool is_total = amounts.contains(name) || right < 0 || (right > 1 && !has_any_amount);
      const bool is_running =
          facts.size() > 1 && std::ranges::any_of(amounts, is_right) && has_number_in(facts, name, right);
      if (!is_total || is_right(name) || is_running) continue;
      const bool lacks = std::abs(total) < std::abs(right);
      all
          .emplace_back(Deviation{
              lacks ? Allowance::missing : Allowance::extra, {}, name, {Contrast::Unit::total, total, right}})
          .lacks_usual = lacks;
    }
    return all;
  }

  const History& history_;
  const Run& run_;
  bool is_shared_;
  const Facts actual_ = facts_in(&run_), listed_ = facts_in(&history_.runs.at(run_.reference)),
              model_ = facts_in(model_of_sequence(history_, run_));
  std::vector<Facts> after_{Facts()};  // by the number of messages that were sent in the listed order
  std::set<StorePlace> places_;
};

}  // namespace

bool is_interrupted_sequence(const Run& run) {
  return run.has_sequence() && !is_extra(run.faults.front().action) && !run.makes(Move::send_rival);
}

Deviations without_event_times(const History& history, const Run& run, Deviations all) {
  if (all.empty() || !run.jobs.front().is_in_same_second) return all;
  const auto times_in = [&](const Run& one, const Deviation& each) {
    const Facts facts = facts_of(history, one, {0, one.jobs.front().id}, history.baseline.standard->rule);
    return std::ranges::count_if(facts_at(facts, each.place), [&](const Fact& fact) {
      const auto cell = fact.columns.find(each.column);
      const FactValue value =
          cell == fact.columns.end() ? FactValue() : cell->second.after.value_or(FactValue());
      return value.days ? *value.days < 0 || value.is_present : has_time(value);
    });
  };
  std::erase_if(all, [&](const Deviation& each) {
    const auto times = times_in(run, each);
    return times > 0 && times <= times_in(history.runs.at(run.reference), each);
  });
  return all;
}

const Run* model_of_sequence(const History& history, const Run& run) {
  const FurtherFaults& further = history.traits.further;
  const std::string order = listed_order(further.sequence_length);
  const Run& reference = history.runs.at(run.reference);
  if (sequence_sample(history, run, order) == nullptr || reference.faults.front().order != order)
    return nullptr;
  return further.sums_sequence ? sequence_sample(history, run, "0") : &reference;
}

Deviations sequence_deviations(const History& history, const Run& run) {
  const Run* const model = model_of_sequence(history, run);
  if (model == nullptr || model == &run) return {};
  const SequenceComparison own(history, run, false), shared(history, run, true);
  const bool has_amount = own.has_amount() || shared.has_amount();
  Deviations all = own.deviations(has_amount);
  std::ranges::move(shared.deviations(has_amount), std::back_inserter(all));
  return all;
}

Deviations uneven_in_sequence(const History& history) {
  Deviations all;
  for (const Run& run : finished_runs(history)) {
    if (!run.has_sequence() || model_of_sequence(history, run) != &run) continue;
    for (const bool is_shared : {false, true}) SequenceComparison(history, run, is_shared).add_uneven(all);
  }
  return all;
}

std::set<std::string> places_without_superseded(const History& history) {
  std::set<std::string> names;
  for (const Run& run : finished_runs(history)) {
    if (!run.has_sequence() || model_of_sequence(history, run) == nullptr) continue;
    for (const bool is_shared : {false, true}) SequenceComparison(history, run, is_shared).add_excused(names);
  }
  return names;
}

bool has_sequence_effect(const History& history, const Run& listed) {
  return model_of_sequence(history, listed) != nullptr &&
         (SequenceComparison(history, listed, false).has_effect() ||
          SequenceComparison(history, listed, true).has_effect());
}

}  // namespace ackboard::trial
