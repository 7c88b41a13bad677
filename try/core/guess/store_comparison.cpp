#include "try/core/guess/store_comparison.hpp"

#include <algorithm>

#include "try/core/compare/account.hpp"
#include "try/core/compare/run_comparison.hpp"
#include "try/core/compare/series.hpp"

namespace ackboard::trial {
namespace {

class StoreComparison {
 public:
  StoreComparison(const History& history, const Run& run)
      : history_(history),
        state_(*history.baseline.stores),
        run_(run),
        reference_(history.runs.at(run.reference)) {}

  Differences of_job(const Job& job) {
    if (job.can_succeed() && job.account == 0) compare_payment(job);
    const auto first = std::ranges::find_if(run_.jobs, [this](const Job& each) { return run_.owes(each); });
    if (first != run_.jobs.end() && &*first == &job) {
      if (run_.account) compare_account();
      compare_shared();
      for (const auto& [place, expected] : state_.own) {
        for (const std::string& column : expected.distinct) compare_distinct(expected, column);
      }
    }
    confirm_whole_repeat(first != run_.jobs.end() && &*first == &job);
    return std::move(found_);
  }

 private:
  using Kind = Difference::Kind;

  [[nodiscard]] bool is_reference() const { return &run_ == &reference_; }
  [[nodiscard]] bool has_older_event() const { return run_.reference != 0 && !run_.account; }

  // On the next day, a column with the date differs, and a short period is hard to tell from the shift.
  [[nodiscard]] bool is_due_to_clock(const Difference& difference, const ExpectedPlace& expected) const {
    constexpr double kShortestPeriodDays = 7;
    const ColumnSum& usual = expected.step.column(difference.column);
    // After a skipped period, only the exact comparison knows how far a date may move.
    if (history_.traits.further.has_period && run_.skipped > Elapsed(0) && usual.has_time)
      return std::ranges::none_of(deviations_of(history_, run_), [&](const Deviation& each) {
        return each.place == difference.place && (each.column.empty() || each.column == difference.column);
      });
    return run_.is_next_day && (!difference.is_clear || (usual.has_time && usual.days < kShortestPeriodDays));
  }

  // Beside named effects an unclear difference is only a note, which is too little for a lost row that may be
  // business data.
  void confirm_lost_rows(Differences& differences, const ExpectedPlace& expected) const {
    const auto is_named = [](const Effect& each) { return each.kind != Effect::Kind::mail; };
    if (expected.role != PlaceRole::unnamed || expected.is_marker ||
        std::ranges::none_of(history_.baseline.effects, is_named))
      return;
    for (Difference& each : differences)
      each.is_clear = each.is_clear || (each.kind == Kind::missing && each.column.empty());
  }

  // Any one table may be a log of deliveries. If all that a payment changes is repeated, so is its effect.
  void confirm_whole_repeat(bool has_compared_shared) {
    if (found_.empty() || state_.has_other_effects || state_.has_one_effect() || run_.reference != 0 ||
        run_.has_other_types() || std::ranges::any_of(found_, &Difference::is_clear))
      return;
    StoreComparison whole = *this;
    if (!has_compared_shared) whole.compare_shared();
    const auto is_repeated = [&](const auto& place) {
      return std::ranges::any_of(whole.found_, [&](const Difference& each) {
        return each.place == place.first && each.kind == Kind::repeated;
      });
    };
    if (!std::ranges::all_of(state_.own, is_repeated) || !std::ranges::all_of(state_.shared, is_repeated))
      return;
    for (Difference& each : found_) each.is_clear = each.kind == Kind::repeated && each.column.empty();
  }

  void keep(Differences differences, const ExpectedPlace& expected, const Owners& owners) {
    for (Difference& each : differences) {
      each.owners = owners;
      if (is_comparable(history_, expected) && !is_due_to_clock(each, expected))
        found_.push_back(std::move(each));
    }
  }

  [[nodiscard]] Differences compare_with(const PlaceSum& reference, double payments, ExpectedPlace expected,
                                         const PlaceSum& actual) const {
    expected.step = reference;
    expected.payments = payments;
    return compare_place(state_, expected, actual, {});
  }

  // In their natural order, the older event may add changes of its own. In another order, the consumer may
  // apply it with the same result, or ignore it.
  void allow_older_event(Differences& differences, const ExpectedPlace& expected, const PlaceSum& actual,
                         const PlaceSum& natural, PaymentRange payments = {}) const {
    const auto repeats = [&](const Difference& each) {
      return each.kind == Kind::repeated && each.is_clear &&
             (expected.role == PlaceRole::business || state_.has_one_effect());
    };
    if (!is_reference()) {
      // The natural order is no excuse if it repeats the change itself.
      if (std::ranges::any_of(differences, repeats) &&
          std::ranges::any_of(compare_place(state_, expected, natural, payments), repeats))
        return;
      const Differences others = compare_with(natural, 1, expected, actual);
      if (others.empty()) differences.clear();
      std::erase_if(differences, [&](const Difference& each) {
        return !each.column.empty() && natural.added == actual.added &&
               std::ranges::count(others, each.column, &Difference::column) == 0;
      });
      if (natural.added == actual.added && !differences.empty() && differences.front().column.empty())
        differences = others;
      return;
    }
    std::erase_if(differences, [&](Difference& each) {
      if (each.kind == Kind::repeated) return !repeats(each);
      if (each.column.empty()) return each.kind != Kind::missing;
      each.is_clear = each.is_clear &&
                      (expected.is_forced || state_.rule.says(each.place.name, each.column) == true ||
                       std::ranges::any_of(actual.column(each.column).values,
                                           [](const auto& value) { return means_pending(value.first); }));
      return each.kind == Kind::extra || role_of_column(each.place, each.column) != ColumnRole::status;
    });
  }

  // Finds the places that change only in this run.
  void find_other_places(const ChangeSum& actual, const ChangeSum& reference, const Owners& owners) {
    const bool is_shared = owners.contains(0);
    for (const auto& [place, sum] : actual) {
      const bool is_known = (is_shared ? state_.shared : state_.own).contains(place) ||
                            (is_shared ? state_.ignored_shared : state_.ignored_own).contains(place);
      if (is_known || reference.contains(place) || (is_shared && sum.columns.empty())) continue;
      ExpectedPlace unchanged{place, role_in(history_, state_.rule, place, sum), {}, {}, {}};
      unchanged.is_forced = state_.rule.says(place.name) == true;
      if (unchanged.role == PlaceRole::bookkeeping) continue;
      Differences differences = compare_place(state_, unchanged, sum, {});
      if (sum.removed > 0 && !is_shared && unchanged.role != PlaceRole::outbox)
        differences.push_back({Kind::extra, unchanged.is_forced, place, "", "rows were deleted", 1});
      keep(differences, unchanged, owners);
    }
  }

  void compare_payment(const Job& job) {
    const ChangeSum actual = sum_of_changes(run_, {job.id});
    const bool has_natural = has_older_event() && job.number <= reference_.jobs.size();
    const ChangeSum natural =
        has_natural ? sum_of_changes(reference_, {reference_.jobs[job.number - 1].id}) : ChangeSum();
    for (const auto& [place, expected] : state_.own) {
      Differences differences =
          compare_place(state_, expected, sum_at(actual, place), {run_.owes(job) ? 1.0 : 0.0, 1});
      if (!job.parked_in.empty())
        std::erase_if(differences, [](const Difference& each) { return each.kind != Kind::repeated; });
      confirm_lost_rows(differences, expected);
      if (has_natural)
        allow_older_event(differences, expected, sum_at(actual, place), sum_at(natural, place));
      keep(differences, expected, {job.id});
    }
    if (run_.owes(job)) find_other_places(actual, natural, {job.id});
  }

  // The payments of one account must end as they do one after the other.
  void compare_account() {
    const Owners owners = account_owners(run_);
    const ChangeSum actual = sum_of_changes(run_, owners);
    if (!has_serial_twin(history_, run_)) {
      for (const auto& [place, expected] : state_.own)
        compare_serial_payments(expected, sum_at(actual, place));
      return;
    }
    const ChangeSum serial = sum_of_changes(reference_, account_owners(reference_));
    const auto payments = static_cast<double>(related_jobs(run_).size());
    for (const auto& [place, expected] : state_.own)
      keep(compare_with(sum_at(serial, place), payments, expected, sum_at(actual, place)), expected, owners);
    find_other_places(actual, serial, owners);
  }

  // A later payment of an account may rightly get other values, and no row that exists once for each account.
  void compare_serial_payments(const ExpectedPlace& expected, const PlaceSum& all) {
    const std::vector<const Job*> jobs = related_jobs(run_);
    const auto of_job = [&](const Job* job) {
      return sum_at(sum_of_changes(run_, {job->id}), expected.place);
    };
    if (of_job(jobs.front()).columns.empty()) return find_ignored_payment(expected, all);
    const std::string& name = expected.place.name;
    if (expected.role == PlaceRole::outbox || (names_account(name) && names_account(words_in(name).back())))
      return;
    for (const Job* const job : jobs) {
      const PlaceSum actual = of_job(job);
      Differences differences = compare_place(state_, expected, actual, {run_.owes(*job) ? 1.0 : 0.0, 1});
      std::erase_if(differences, [&](const Difference& each) {
        return !actual.columns.empty() && (each.kind != Kind::repeated || !each.column.empty());
      });
      for (Difference& each : differences)
        each.is_clear = each.is_clear && (expected.role == PlaceRole::business || state_.has_one_effect());
      keep(differences, expected, {job->id});
    }
  }

  // An amount that only the first payment changed may be a quota that each payment sets.
  void find_ignored_payment(const ExpectedPlace& expected, const PlaceSum& all) {
    const auto payments = static_cast<double>(related_jobs(run_).size());
    ExpectedPlace amounts = expected;
    amounts.counts_rows = false;
    std::erase_if(amounts.columns, [&](const auto& each) {
      return each.second.role != ColumnRole::amount || each.second.invariant != Invariant::change ||
             !is_same_number(all.column(each.first).net(), expected.step.column(each.first).net()) ||
             !(writes_less(history_, run_) || has_word(each.first, " balance "));
    });
    amounts.role = PlaceRole::doubtful;
    keep(compare_place(state_, amounts, all, {payments, payments}), expected, account_owners(run_));
  }

  // Beside a shared row, a running balance may be only a copy for display.
  void compare_distinct(const ExpectedPlace& expected, const std::string& column) {
    const ColumnRole role = role_of_column(expected.place, column);
    const bool has_shared_rows = !state_.shared.empty() || !state_.ignored_shared.empty();
    const bool is_clear =
        expected.is_forced || state_.rule.says(expected.place.name, column) == true ||
        (expected.role != PlaceRole::doubtful &&
         (role == ColumnRole::identifier || (role == ColumnRole::amount && !has_shared_rows)));
    std::map<std::string, JobId> owners;
    for (const RowChange& row : run_.stores.rows) {
      if (row.place != expected.place || !row.after.contains(column) || row.after.at(column).empty() ||
          (row.before.contains(column) && row.before.at(column) == row.after.at(column)))
        continue;
      const auto job = std::ranges::find(run_.jobs, row.owner, &Job::id);
      if (job == run_.jobs.end() || !run_.owes(*job) || has_older_event()) continue;
      const JobId first = owners.emplace(row.after.at(column), row.owner).first->second;
      if (first == row.owner) continue;
      const Difference shared{Kind::different, is_clear, expected.place, column, "the same for two payments"};
      return keep({shared}, expected, {first, row.owner});
    }
    for (const Deviation& each : broken_balances(history_, run_)) {
      if (each.place == expected.place && each.column == column)
        keep({{Kind::different, is_clear, each.place, column, each.values}}, expected, each.owners);
    }
  }

  void compare_shared() {
    const ChangeSum actual = sum_of_changes(run_, {0});
    const ChangeSum reference = run_.reference == 0 ? ChangeSum() : sum_of_changes(reference_, {0});
    PaymentRange payments = payments_of(run_);
    payments.most += run_.stores.late_payments;
    const bool is_exact = payments.least == payments.most;
    for (const auto& [place, expected] : state_.shared) {
      const PlaceSum& sum = sum_at(actual, place);
      PlaceSum usual = sum_at(reference, place);
      usual.add(expected.step, payments.least - payments_of(reference_).least);
      Differences differences = compare_place(state_, expected, sum, payments);
      confirm_lost_rows(differences, expected);
      if (has_older_event()) allow_older_event(differences, expected, sum, usual, payments);
      if (run_.account && is_exact && has_serial_twin(history_, run_)) {
        differences = compare_with(usual, payments.least, expected, sum);
      } else if (run_.account) {  // the rows may belong to the account, through a serial ID
        std::erase_if(differences, [&](const Difference& each) {
          return each.kind != Kind::missing || !writes_less(history_, run_);
        });
        for (Difference& each : differences) each.is_clear = expected.is_forced;
      }
      // A payment that cannot succeed may leave a record of that.
      if (!is_exact)
        std::erase_if(differences, [](const Difference& each) { return each.kind == Kind::extra; });
      keep(differences, expected, {0});
    }
    if (is_exact) find_other_places(actual, reference, {0});
  }

  const History& history_;
  const ExpectedState& state_;
  const Run &run_, &reference_;
  Differences found_;
};

}  // namespace

Differences store_differences(const History& history, const Run& run, const Job& job) {
  if (!history.baseline.stores || run.stores.unix_time_s == 0) return {};
  return StoreComparison(history, run).of_job(job);
}

Differences store_differences(const History& history, const Run& run) {
  if (!history.baseline.stores) return {};
  // A finished run changes only when a late row is added.
  const bool is_final =
      std::ranges::count(history.finished, run.index) > 0 &&
      std::ranges::all_of(run.jobs, [](const Job& job) { return job.is_settled && job.missed.empty(); });
  const std::size_t rows = run.stores.rows.size() + history.runs.at(run.reference).stores.rows.size();
  auto& equal_runs = history.baseline.stores->equal_runs;
  if (is_final && equal_runs.contains(run.index) && equal_runs.at(run.index) == rows) return {};
  Differences all;
  for (const Job& job : run.jobs)
    std::ranges::move(store_differences(history, run, job), std::back_inserter(all));
  std::stable_partition(all.begin(), all.end(), [](const Difference& each) { return each.is_clear; });
  if (is_final && all.empty()) equal_runs[run.index] = rows;
  return all;
}

}  // namespace ackboard::trial
