// The part of the source that checks the executions without faults, and finishes work from before the trial.
#include "try/core/compare/runs.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/recovery.hpp"
#include "try/core/judge/scheduled_work.hpp"
#include "try/live/referee.hpp"
#include "try/sources/cron/cron_source.hpp"

namespace ackboard::trial {

bool CronSource::may_meet_old_work(const Run& run) const {
  return supervisor.may_have_old_work && run.is_baseline() && due_.front()->number == 1;
}

// The first execution gets more time for as long as it works through old rows.
Task<bool> CronSource::until_old_work_ends(Run& run) {
  constexpr int kMostLimits = 20;
  Snapshot last = supervisor.stores.at_start();
  for (int limits = 1; limits < kMostLimits && loop.is_ok(); ++limits) {
    const StoreDifference changes = co_await changes_since(last);
    if (!other_work_.shows_in(changes) && !(recorder.is_closed(due_.front()->id) && changes.rows.size() > 1))
      break;
    const bool has_ended = co_await executor_->until_end(run);
    if (has_ended) co_return true;
  }
  co_return false;
}

// If the first execution also found rows that were due before the trial, more executions finish them, and
// the trial begins again. The program may take only some at a time, and the payment last.
Task<> CronSource::finish_old_work(Run& run) {
  constexpr int kMostExecutions = 500, kMostWithoutSign = 20;
  const Job& job = *due_.front();
  Snapshot last = supervisor.stores.at_start();
  StoreDifference changes = co_await changes_since(last);
  other_work_.learn(changes);
  bool has_had_turn = has_own_effect(history, job) && (changes.names(job) || traits.charges_name_jobs);
  const auto goes_on = [&](int executions) {
    return (other_work_.shows_in(changes) && (executions < kMostWithoutSign || changes.uses_up_rows())) ||
           (!has_had_turn && !changes.rows.empty() && executions < kMostWithoutSign);
  };
  if (!supervisor.may_have_old_work ||
      (!goes_on(0) && traits.charges_name_jobs && !recorder.is_closed(job.id)))
    co_return;
  recorder.close(job);
  std::vector<RowChange> earlier;
  for (int executions = 0; goes_on(executions) && loop.is_ok(); ++executions) {
    if (executions == kMostExecutions)
      co_return loop.refuse(
          "after " + std::to_string(executions) +
          " runs, your job was still working on rows from before the trial. Seed fewer due rows");
    earlier = changes.rows;
    const Execution execution = co_await execute(run);
    changes = co_await changes_since(last);
    other_work_.learn(changes);
    if (!execution.has_ended || changes.only_rewrites(earlier) ||
        (changes.names(job) && std::exchange(has_had_turn, true)))
      break;
  }
  supervisor.may_have_old_work = !loop.is_ok();
  loop.fail(TrialEnd::interrupted);
}

std::string CronSource::advice_on_endless_run() const {
  if (period_ == Millis(0)) return "If it has its own timer, add that timer's period, as in --every 5min";
  const std::string& obstacle = waiter.skipper.obstacle();
  return "If it has its own timer, Ackboard must skip the time between its ticks, but " +
         (waiter.skipper.is_on() ? "it did not stay idle"
          : obstacle.empty()     ? "--real-time forbids that"
                                 : obstacle) +
         ". Otherwise give --cron the command for one run";
}

// What one execution does is the standard. The payment is then closed, so that a program which repeats its
// work in every execution fails at a fault, and does not spoil the standard.
Task<> CronSource::learn_from_execution(Run& run) {
  const Elapsed start = loop.now();
  const Execution execution = co_await execute(run);
  executor_->longest = std::max(executor_->longest, loop.since(start));
  Referee referee(*this, run);
  if (!execution.has_ended && run.moments.size() > kMostStepsOfOnePayment)
    co_return referee.stop(RunEnd::progress_deadline, "its run was still working after " +
                                                          recovery_text(executor_->longest) +
                                                          ". Seed fewer due rows, or raise --startup");
  if (!execution.has_ended)
    co_return referee.stop(RunEnd::progress_deadline, "it did not exit within " +
                                                          recovery_text(supervisor.start_limit) +
                                                          " (--startup). " + advice_on_endless_run());
  if (execution.has_failed) co_return referee.stop(RunEnd::exit_limit, "it ended with " + execution.exit);
  const Job& job = *due_.front();
  if (run.is_baseline() && job.number == 1) co_await finish_old_work(run);
  if (!loop.is_ok()) co_return;
  const bool has_nothing =
      !has_own_effect(history, job) && !has_effect(options, history, job) && run.totals.empty();
  const bool is_undone = has_nothing || is_passed_over(history, job);
  if (is_undone && has_timer())
    co_return referee.stop(
        RunEnd::incomplete,
        "it kept running, and did nothing for " + job.name() + " within " + recovery_text(period_) +
            ". Check that --every is the period of its timer, and that --setup makes the payment due for a "
            "tick that comes up to a minute later. If the command is for one run, make it exit");
  if (is_undone)
    co_return referee.stop(RunEnd::incomplete,
                           "its run did nothing for " + job.name() +
                               ". Check that --setup makes the payment due, and that "
                               "no lock or record of an earlier run stops this one. If your job runs only "
                               "once a day, let --setup delete that record");
  if (!traits.further.has_period && has_dated_key(job))
    traits.assumptions["late run:key"] = {
        "a failed run is repeated before the date in its idempotency key changes",
        "Add the job's period, as in --every 1d, or keep the current date out of the key."};
  if (!traits.charges_name_jobs) {
    traits.gaps.emplace("two payments due in one run (a mail or request names no payment)");
    traits.notes.emplace(
        "A mail or request names no payment, so it counts for the due one. If it is a report or a "
        "heartbeat that each run sends, it looks like a duplicate: switch it off for the trial.");
  }
  co_await supervisor.stores.keep_changes();
  recorder.close(job);
}

}  // namespace ackboard::trial
