// The part of the source that lets the periods of --every pass.
#include "try/core/compare/runs.hpp"
#include "try/core/judge/end_state.hpp"
#include "try/core/judge/findings.hpp"
#include "try/core/judge/scheduled_work.hpp"
#include "try/sources/cron/cron_source.hpp"

namespace ackboard::trial {

// A correct job may store times in 32 bits, so the skips stop a year before those end.
bool CronSource::keeps_period() {
  constexpr std::time_t kStartOf2037 = 2'114'380'800;
  if (!traits.further.has_period || traits.has_recurring_work) return false;
  if (trial_unix_time() < kStartOf2037 || skipped_time < std::chrono::years(1)) return true;
  traits.gaps.emplace(
      "the period after the last faults (the trial's clock had reached 2037; use --jobs 1 or --quick)");
  return false;
}

// Returns in how many of these periods the first payment got a mail, a request or a row.
Task<int> CronSource::execute_in_periods(Run& run, int periods) {
  int busy_periods = 0;
  co_await supervisor.stores.update();
  for (; periods > 0 && loop.is_ok(); --periods) {
    const std::size_t before = additions_of(run);
    co_await executor_->skip_period(run);
    co_await execute(run);
    co_await supervisor.stores.update();
    if (additions_of(run) > before) ++busy_periods;
  }
  co_return busy_periods;
}

// Recurring work comes again at regular times, and a repeat that is a bug need not. Within a day, work may
// recur at midnight.
Task<> CronSource::learn_from_periods(Run& run) {
  co_await execute_until_done(run);
  const int busy_periods = co_await execute_in_periods(run, kLaterPeriods);
  on_time_.emplace(history, run, began_at_);
  if (busy_periods != 1 || period_ < std::chrono::days(1) ||
      std::ranges::none_of(damaging_deviations(history, run),
                           [](const Deviation& each) { return each.is_copy && each.column.empty(); }))
    co_return;
  const int further_periods = co_await execute_in_periods(run, kLaterPeriods);
  traits.further.repeats_later = further_periods == 0;
}

// The payment must end as it does after the same periods without a missed run.
Task<> CronSource::miss_execution(Run& run) {
  const bool recurs = traits.has_recurring_work && !traits.further.repeats_later;
  co_await executor_->miss_period(run);
  if (recurs) co_await execute(run);
  if (recurs && repeats_mail_at_once(history, run.jobs.front())) co_return co_await close_first_payment(run);
  const bool has_recurred = recurs && !is_passed_over(history, run.jobs.front());
  if (has_recurred) {
    co_await execute_in_periods(run, kLaterPeriods - 1);
  } else {
    co_await execute_until_done(run);
    co_await supervisor.stores.update();
  }
  if (on_time_)
    PeriodResult(history, run, began_at_).ask_about(*on_time_, period_, has_recurred, traits.assumptions);
  if (has_recurred) co_await leave_unjudged(run);
}

// Whether a crash has left recurring work with nothing but a charge.
bool CronSource::has_unrecorded_charge(const Run& run) const {
  const Job& job = run.jobs.front();
  return traits.has_recurring_work && run.faults.size() == 1 && run.makes(Move::kill) &&
         run.faults.front().moment.kind == MomentKind::charged && due_.front() == &job &&
         std::ranges::count(run.stores.rows, job.id, &RowChange::owner) == 0 &&
         unfinished_work(history, run, true) > 0;
}

// A second charge is surely a duplicate only if the stores show the work of one period.
Task<> CronSource::retry_charge_next_period(Run& run) {
  co_await executor_->skip_period(run);
  co_await execute(run);
  if (!judge_end_state(history, run).differences.empty()) {
    run.gap = "a kill after the charge (the next period's work hides its result; remove --every)";
    co_return co_await leave_unjudged(run);
  }
  co_await close_first_payment(run);
}

// Each tick adds to recurring work, so a payment is judged after one. That leaves no tick for a recovery.
Task<> CronSource::execute_recurring_tick(Run& run) {
  const std::size_t hits = run.hits;
  const bool is_second_run = due_.front()->attempts > 0;
  co_await execute(run);
  if (run.hits > hits && !std::ranges::all_of(run.faults, makes_copy, &TrialFault::action)) {
    run.gap =
        "a fault within a tick (the next period's work hides its result; let --setup create work that is due "
        "only once)";
    assume_untested_is_safe(run.gap, traits.assumptions);
    co_return co_await leave_unjudged(run);
  }
  if (!is_second_run && unfinished_work(history, run, false) > 0) co_await execute_until_done(run);
  if (executor_->awaits_second_instance()) co_return;
  co_await supervisor.stores.keep_changes();
  for (const Job* const job : due_) recorder.close(*job);
}

// What later executions do for it does not count.
Task<> CronSource::close_first_payment(Run& run) {
  co_await supervisor.stores.keep_changes();
  recorder.close(run.jobs.front());
}

// Only the later payments of this run will count.
Task<> CronSource::leave_unjudged(Run& run) {
  for (Job& job : run.jobs) {
    job.is_withheld = true;
    if (job.attempts > 0 || (job.number == 2 && run.makes(Move::add_work))) recorder.close(job);
  }
  run.stores.late_payments = 0;
  co_await supervisor.start_totals(run);
}

}  // namespace ackboard::trial
