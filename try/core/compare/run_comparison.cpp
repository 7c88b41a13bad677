#include "try/core/compare/run_comparison.hpp"

#include <boost/algorithm/string/predicate.hpp>

#include "try/core/compare/account.hpp"
#include "try/core/compare/batch_messages.hpp"
#include "try/core/compare/mails.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/compare/sequence.hpp"
#include "try/core/compare/series.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

constexpr std::size_t kNeighborRuns = 8;  // on each side of a run, they can show that a time is constant

std::size_t recorded_size(const Run& run) {
  std::size_t size = run.stores.rows.size();
  for (const Job& job : run.jobs) {
    for (const auto& each : job.charges) size += each.second.size();
    for (const auto& each : job.messages) size += each.second;
    size += job.mails;
  }
  return size;
}

bool has_only_rows(const Deviations& all, Allowance kind) {
  return std::ranges::all_of(
      all, [kind](const Deviation& each) { return each.column.empty() && each.kind == kind; });
}

// In their natural order, an older event may add rows and changes of its own. It must neither repeat the
// usual ones nor prevent them.
Deviations beside_older_event(Deviations all, const PlaceTally& actual, const PlaceTally& usual) {
  const bool adds_rows = actual.rows() > usual.rows();
  std::erase_if(all, [&](const Deviation& each) {
    return !each.is_copy && (!each.lacks_usual || (adds_rows && !each.column.empty() && !each.is_unusual));
  });
  return all;
}

// In another order, a place must end as in the natural order, or as after the newer event alone.
Deviations from_both_orders(Deviations natural, const Deviations& alone, bool has_natural_rows,
                            bool has_usual_rows) {
  if (natural.empty() || alone.empty()) return {};
  if (!has_natural_rows && has_usual_rows) return alone;
  if (has_only_rows(natural, Allowance::missing) && has_only_rows(alone, Allowance::extra)) return {};
  if (has_usual_rows)
    std::erase_if(natural, [&](const Deviation& each) {
      return std::ranges::count(alone, each.column, &Deviation::column) == 0;
    });
  return natural;
}

class RunComparison {
 public:
  RunComparison(const History& history, const Job& job) : history_(history), job_(job) {}

  Deviations deviations() {
    const bool is_declined = job_.role == JobRole::declined && run_.has_hit();
    if (run_.has_sent(job_) && job_.account == 0 && (job_.can_succeed() || is_declined))
      compare_payment(is_declined);
    // A parked payment may leave any record of its failure, but must repeat nothing.
    if (!job_.parked_in.empty()) std::erase_if(found_, [](const Deviation& each) { return !each.is_copy; });
    const auto first = std::ranges::find_if(run_.jobs, [this](const Job& each) { return run_.owes(each); });
    if (&job_ == (first == run_.jobs.end() ? &run_.jobs.front() : &*first)) {
      if (run_.account) compare_account();
      compare_shared();
      for (const auto check : {shared_values, broken_balances})
        std::ranges::move(check(history_, run_), std::back_inserter(found_));
    }
    return std::move(found_);
  }

  // Whether a run that has not finished yet can change the deviations.
  [[nodiscard]] bool is_provisional() const {
    return needs_later_runs_ && history_.runs.size() <= run_.index + kNeighborRuns + 1;
  }

 private:
  // The facts of some owners in one place, and those of the same owners in the reference run.
  struct Subject {
    const StorePlace& place;
    const Habit& habit;
    const std::vector<Fact>&facts, &reference_facts;
    PlaceTally actual, reference;
  };

  [[nodiscard]] bool has_older_event() const { return run_.reference != 0 && !run_.account; }

  void compare_places(const Owners& owners, const Owners& in_reference,
                      const std::function<Deviations(Subject&)>& compare) {
    static const Habit unchanged;
    const bool is_shared = owners.contains(0);
    const Habits& habits = is_shared ? standard_.shared : standard_.own;
    Facts facts = without_starts(run_, owners);
    const Facts others = run_.reference == 0 ? Facts() : without_starts(reference_, in_reference);
    for (const auto& each : habits) facts[each.first];
    for (const auto& each : others) facts[each.first];
    for (const auto& [place, own] : facts) {
      if (!was_read(place) ||
          (place.store == kMessageStore &&
           shares_batch_message(history_, job_, place.name.substr(kMessagePrefix.size()))))
        continue;
      const bool is_known = habits.contains(place);
      const Habit& habit = is_known ? habits.at(place) : unchanged;
      PlaceMeasures measures =
          run_.reference == 0 ? habit.measures : with_new_columns(habit.measures, facts_at(others, place));
      if (measures.row_key.empty() && habit.step.changed.empty()) measures.row_key = selected_key(place);
      Subject subject{place,
                      habit,
                      own,
                      facts_at(others, place),
                      tally_of(dated_as(facts_at(others, place), own), measures, run_.is_next_day),
                      tally_of(facts_at(others, place), measures, false)};
      Deviations all = compare(subject);
      for (const WrongTime& each : wrong_times(subject, owners)) add_wrong_time(all, each, measures);
      for (Deviation& each : all) {
        each.place = place;
        each.owners = owners;
        const bool is_of_rows =
            each.column.empty() || (each.is_new_value && !habit.measures.of_changed.contains(each.column));
        name_changed_row(each, measures);
        if (!(is_of_rows && habit.unread.contains("")) &&
            !is_allowed_by_protocol(history_, job_, each, place, is_known))
          found_.push_back(std::move(each));
      }
    }
  }

  [[nodiscard]] Facts without_starts(const Run& run, const Owners& owners) const {
    Facts facts = facts_of(history_, run, owners, standard_.rule);
    for (const auto& [place, start] : standard_.of_start) {
      if (owners.contains(0) && facts.contains(place)) start.remove_from(facts.at(place));
    }
    return facts;
  }

  [[nodiscard]] std::vector<WrongTime> wrong_times(const Subject& subject, const Owners& owners) const {
    const ColumnTimes& times = subject.habit.measures.times;
    const bool is_own = owners == Owners{job_.id};
    if (times.is_rough() || (is_own && !run_.owes(job_))) return {};
    if (run_.account && !is_own) {
      if (!has_serial_twin(history_, run_)) return {};
      return times.wrong_times(subject.facts, subject.reference_facts);
    }
    std::vector<WrongTime> wrong = times.wrong_times(subject.facts, is_own ? 1 : payments_of(run_).least);
    if (has_older_event() && !subject.reference_facts.empty() && !wrong.empty())
      return times.wrong_times(subject.facts, subject.reference_facts);
    if (is_own && wrong.empty() && run_.reference == 0 && !run_.is_next_day) {
      wrong = times.changed_constants(subject.facts);
      std::erase_if(wrong, [&](const WrongTime& each) { return !stays_constant(subject.place, each); });
    }
    const Job* const witness = is_own && wrong.empty() ? unharmed_payment() : nullptr;
    if (witness == nullptr) return wrong;
    // After hours, the clock can explain much. It explains little between two payments of one run.
    if (!witness_facts_) witness_facts_ = facts_of(history_, run_, {witness->id}, standard_.rule);
    const std::vector<Fact>& beside = facts_at(*witness_facts_, subject.place);
    return times.wrong_times(beside, 1).empty() ? times.wrong_times(subject.facts, beside) : wrong;
  }

  [[nodiscard]] bool has_usual_time(const Run& run, const StorePlace& place, const WrongTime& time) const {
    if (run.jobs.empty() || run.is_next_day || run.stores.unix_time_s == 0) return false;
    const Facts facts = facts_of(history_, run, {run.jobs.back().id}, standard_.rule);
    return std::ranges::any_of(facts_at(facts, place), [&](const Fact& fact) {
      const auto cell = fact.columns.find(time.column);
      return cell != fact.columns.end() &&
             cell->second.after.value_or(FactValue()).written == time.usual.written;
    });
  }

  // Whether an earlier and a later run both have the usual time. The clock cannot have changed it between
  // them, unless they are so far apart that a time of day has come round again.
  [[nodiscard]] bool stays_constant(const StorePlace& place, const WrongTime& time) const {
    const Run *earlier = nullptr, *later = nullptr;
    const std::int64_t now_s = run_.stores.unix_time_s;
    for (std::size_t step = 1; step <= std::min(kNeighborRuns, run_.index) && earlier == nullptr; ++step) {
      const Run& run = history_.runs[run_.index - step];
      if (run.stores.unix_time_s <= now_s && has_usual_time(run, place, time)) earlier = &run;
    }
    if (earlier == nullptr) return false;
    needs_later_runs_ = true;
    const std::size_t end = std::min(history_.runs.size(), run_.index + kNeighborRuns + 1);
    for (std::size_t index = run_.index + 1; index < end && later == nullptr; ++index) {
      const Run& run = history_.runs[index];
      if (present_of(history_, run).begin_s >= static_cast<double>(now_s) && has_usual_time(run, place, time))
        later = &run;
    }
    return later != nullptr &&
           (time.usual.unix_time_s ||
            present_of(history_, *later).end_s - present_of(history_, *earlier).begin_s < 11 * kHourSeconds);
  }

  // If the first fault hit this payment, returns another one that was delivered once.
  [[nodiscard]] const Job* unharmed_payment() const {
    if (run_.reference != 0 || run_.faults.empty() || run_.faults.front().moment.job != job_.number)
      return nullptr;
    const auto found = std::ranges::find_if(run_.jobs, [this](const Job& each) {
      return &each != &job_ && run_.owes(each) && each.attempts == 1;
    });
    return found == run_.jobs.end() ? nullptr : &*found;
  }

  // Where payments change no row, only the contract can say which key tells the rows apart.
  [[nodiscard]] std::string selected_key(const StorePlace& place) const {
    for (const Acceptance& entry : standard_.contract.accepted) {
      const PlacePattern& pattern = entry.place;
      if (pattern.selects_value() && boost::istarts_with(pattern.name, place.name + ".") &&
          info_at(history_, place).unique.contains(pattern.column()))
        return pattern.column();
    }
    return "";
  }

  // A tally counts a date by its distance from the present, and the reference may have run on another day.
  static std::vector<Fact> dated_as(const std::vector<Fact>& reference, std::vector<Fact> facts) {
    std::map<std::pair<std::string, std::string>, double> days;
    for (const Fact& fact : reference) {
      for (const auto& [name, column] : fact.columns) {
        if (column.after && column.after->days) days[{name, column.after->written}] = *column.after->days;
      }
    }
    for (Fact& fact : facts) {
      for (auto& [name, column] : fact.columns) {
        if (!column.after || !column.after->days || column.after->is_present) continue;
        if (const auto same = days.find({name, column.after->written}); same != days.end())
          column.after->days = same->second;
      }
    }
    return facts;
  }

  // One reference run cannot show which of its own values are generated.
  static PlaceMeasures with_new_columns(PlaceMeasures measures, const std::vector<Fact>& reference) {
    for (const Fact& fact : reference) {
      auto& known = fact.action == Fact::Action::added ? measures.of_added : measures.of_changed;
      for (const auto& [name, cell] : fact.columns) {
        if (!cell.before && cell.after && cell.after->text.find_first_of("0123456789") != std::string::npos)
          known.try_emplace(name, ColumnMeasure{Measure::presence});
      }
    }
    return measures;
  }

  [[nodiscard]] bool was_read(const StorePlace& place) const {
    const auto& unread = history_.stores.unread;
    return is_sent(place) ||
           (run_.stores.unix_time_s != 0 && !unread.contains(place) && !unread.contains({place.store, ""}));
  }

  [[nodiscard]] Deviations against_steps(const Habit& habit, const PlaceTally& actual, PaymentRange payments,
                                         bool is_declined = false) const {
    TallyBounds bounds{{}, {}, habit.step, payments.least != payments.most, is_declined, run_.is_next_day};
    bounds.least.add(habit.step, payments.least);
    bounds.most.add(habit.step, payments.most);
    return compare_tallies(bounds, actual);
  }

  static Deviations against_reference(const Subject& subject) {
    return compare_tallies({subject.reference, subject.reference, subject.habit.step}, subject.actual);
  }

  [[nodiscard]] Deviations with_older_event(const Subject& subject, PaymentRange payments) const {
    PlaceTally usual;
    usual.add(subject.habit.step, payments.least);
    const Deviations alone = against_steps(subject.habit, subject.actual, payments);
    if (&run_ == &reference_ || payments.least != payments.most)
      return beside_older_event(alone, subject.actual, usual);
    const Deviations natural = against_reference(subject);
    // The natural order is no excuse for what is wrong with it.
    if (natural.empty()) return beside_older_event(alone, subject.actual, usual);
    const double rows = subject.actual.rows();
    return from_both_orders(natural, alone, is_same_number(rows, subject.reference.rows()),
                            is_same_number(rows, usual.rows()));
  }

  // By column, the changes of numbers that the contract lists as effects.
  [[nodiscard]] Counts listed_changes(const StorePlace& place) const {
    Counts changes;
    for (const auto& [pattern, number, value] : standard_.contract.effects) {
      if (number.value_or(0) != 0 && pattern.selector.empty() && pattern.name.starts_with(place.name + "."))
        changes[pattern.name.substr(place.name.size() + 1)] = *number;
    }
    return changes;
  }

  // A new row that records the decline may also hold a balance.
  [[nodiscard]] Deviations of_declined_payment(const Subject& subject) const {
    Deviations all = against_steps(subject.habit, subject.actual, {0, 0}, true);
    for (const auto& [column, step] : listed_changes(subject.place)) {
      const double change = net_change(subject.facts, column);
      if (change != 0 && !is_sent(subject.place) && std::ranges::count(all, column, &Deviation::column) == 0)
        all.push_back({Allowance::declined, {}, column, {Contrast::Unit::change, change, 0}});
    }
    return all;
  }

  void compare_payment(bool is_declined) {
    const bool has_natural =
        has_older_event() && job_.role != JobRole::fresh && job_.number <= reference_.jobs.size();
    const PaymentRange payments{run_.owes(job_) ? 1.0 : 0.0, 1};
    compare_places({job_.id}, has_natural ? Owners{reference_.jobs[job_.number - 1].id} : Owners(),
                   [&](const Subject& subject) {
                     if (is_declined) return of_declined_payment(subject);
                     return has_natural ? with_older_event(subject, payments)
                                        : against_steps(subject.habit, subject.actual, payments);
                   });
  }

  void compare_account() {
    const std::vector<const Job*> jobs = related_jobs(run_);
    const auto owed = std::ranges::count_if(jobs, [this](const Job* job) { return run_.owes(*job); });
    const PaymentRange payments{static_cast<double>(owed), static_cast<double>(jobs.size())};
    compare_places(account_owners(run_), account_owners(reference_), [&](const Subject& subject) {
      return has_serial_twin(history_, run_) ? against_reference(subject)
                                             : of_serial_payments(subject, payments);
    });
  }

  // A later payment of a customer may rightly have other values. Only the user knows whether it may do less.
  [[nodiscard]] Deviations of_serial_payments(const Subject& subject, PaymentRange payments) const {
    const bool is_of_account = std::ranges::all_of(subject.facts, [this](const Fact& each) {
      return each.owner == run_.account->id || each.owner == 0;
    });
    const bool may_be_ignored = !is_of_account || writes_less(history_, run_);
    Deviations all = against_steps(subject.habit, subject.actual, payments);
    std::erase_if(all, [&](Deviation& each) {
      if (each.kind != Allowance::missing) return !each.is_copy || !each.column.empty();
      each.kind = Allowance::once;
      const bool exists_once =
          is_of_account && !subject.facts.empty() && subject.facts.front().owner != 0 &&
          (each.column.empty() ? !info_at(history_, subject.place).unique.empty()
                               : !subject.habit.step.changed.at(each.column).values.empty());
      return !may_be_ignored || exists_once;
    });
    if (!is_of_account || subject.facts.empty() || payments.least != payments.most) return all;
    for (const auto& [column, step] : listed_changes(subject.place)) {
      const double change = net_change(subject.facts, column), usual = step * payments.least;
      if (!is_same_number(change, usual) && std::ranges::count(all, column, &Deviation::column) == 0)
        all.emplace_back(Deviation{Allowance::once, {}, column, {Contrast::Unit::change, change, usual}})
            .lacks_usual = change / usual < 1;
    }
    return all;
  }

  void compare_shared() {
    PaymentRange payments = payments_of(run_);
    payments.most += run_.stores.late_payments;
    const bool is_declined = run_.target_role == JobRole::declined && run_.has_hit() &&
                             run_.stores.late_payments == 0 &&
                             std::ranges::all_of(run_.jobs, [this](const Job& each) {
                               return !each.can_succeed() || run_.owes(each) || !run_.has_sent(each);
                             });
    if (is_declined) payments.most = payments.least;
    compare_places({0}, {0}, [&](Subject& subject) {
      if (run_.reference == 0) return against_steps(subject.habit, subject.actual, payments, is_declined);
      subject.reference.add(subject.habit.step, payments.least - payments_of(reference_).least);
      if (has_older_event()) return with_older_event(subject, payments);
      return payments.least == payments.most && has_serial_twin(history_, run_)
                 ? against_reference(subject)
                 : of_serial_payments(subject, payments);
    });
  }

  const History& history_;
  const Job& job_;
  const Standard& standard_ = *history_.baseline.standard;
  const Run& run_ = history_.runs.at(job_.run);
  const Run& reference_ = history_.runs.at(run_.reference);
  mutable std::optional<Facts> witness_facts_;
  mutable bool needs_later_runs_ = false;
  Deviations found_;
};

}  // namespace

bool is_allowed_by_protocol(const History& history, const Job& job, const Deviation& each,
                            const StorePlace& place, bool is_known) {
  const bool is_row = each.column.empty(),
             is_repeat = is_row && is_known && each.kind == Allowance::extra && !each.is_unusual;
  if (place.store == kMessageStore) return is_repeat;
  if (place.store == kMailStore)
    return is_repeat && !repeats_finished_job(history, history.runs.at(job.run)) &&
           !repeats_mail_avoidably(history, job);
  // A late run that repeats a mail is judged at once, when it may rightly have done the work of two periods.
  if (history.runs.at(job.run).starts_with(FaultAction::missed_run) && history.traits.has_recurring_work &&
      job.mails > history.fault_free().jobs.back().mails && each.kind == Allowance::extra)
    return true;
  if (place.store == kRequestStore) {
    if (is_preparation(place.name, history.baseline.operations)) return !is_row || !each.lacks_usual;
    return is_repeat && may_repeat_request(history, job, place.name);
  }
  if (history.runs.at(job.run).expired.contains(place)) return true;
  // A lock may be left behind, and may have expired.
  const bool expires = info_at(history, place).lifetime_s > 0;
  if (expires && (!is_known || each.action == kDeletedRow)) return true;
  return is_short_lived(history, place) && (is_row || each.lacks_usual);
}

double net_change(const std::vector<Fact>& facts, const std::string& column) {
  double sum = 0;
  for (const Fact& fact : facts) {
    if (!fact.columns.contains(column)) continue;
    const auto& [before, after] = fact.columns.at(column);
    sum += (after ? amount_in(after->written).value_or(0) : 0) -
           (before ? amount_in(before->written).value_or(0) : 0);
  }
  return sum;
}

Deviations deviations_of(const History& history, const Job& job) {
  const Run& run = history.runs.at(job.run);
  // A finished run changes only when late work is added to it.
  const bool is_final =
      std::ranges::count(history.finished, run.index) > 0 &&
      std::ranges::all_of(run.jobs, [](const Job& each) { return each.is_settled && each.missed.empty(); });
  const std::size_t size = recorded_size(run) + recorded_size(history.runs.at(run.reference));
  auto& judged = history.baseline.standard->judged;
  if (is_final && judged.contains(job.id) && judged.at(job.id).first == size) return judged.at(job.id).second;
  RunComparison comparison(history, job);
  Deviations found = without_event_times(
      history, run, run.has_sequence() ? sequence_deviations(history, run) : comparison.deviations());
  if (is_final && !comparison.is_provisional()) judged[job.id] = {size, found};
  return found;
}

Deviations deviations_of(const History& history, const Run& run) {
  Deviations all;
  for (const Job& job : run.jobs) std::ranges::move(deviations_of(history, job), std::back_inserter(all));
  return all;
}

}  // namespace ackboard::trial
