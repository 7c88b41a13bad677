// The part of the source that executes the job again after a fault, until its work is done or lost.
#include "try/core/judge/checker.hpp"
#include "try/core/judge/leases.hpp"
#include "try/core/judge/scheduled_work.hpp"
#include "try/live/referee.hpp"
#include "try/sources/cron/cron_source.hpp"

namespace ackboard::trial {

// Each execution with a fault is followed by another one.
Task<> CronSource::execute_past_faults(Run& run) {
  for (bool is_hit = true; is_hit && loop.is_ok();) {
    const std::size_t hits = run.hits;
    const Execution execution = co_await execute(run);
    is_hit = run.hits > hits;
    is_slow_ = !execution.has_ended;
    if (is_hit && is_slow_ && loop.is_ok())
      traits.doubts["after a fault, a run did not end until Ackboard killed it"] =
          "Exit after an error, and close open connections. If the run only waits for a retry, raise "
          "--wait.";
    if (is_hit && has_unrecorded_charge(run)) co_return co_await retry_charge_next_period(run);
    if (is_hit && keeps_period()) co_await executor_->skip_period(run);
  }
  // Older work must not remain for the next payment, whose steps it would shift.
  constexpr int kMostExecutions = 20;
  for (int left = kMostExecutions; left > 0 && has_met_others_ && run.has_hit() && loop.is_ok(); --left)
    co_await execute(run);
}

// The pauses between executions grow until the work is done, because a lock or a claim may expire.
Task<> CronSource::execute_until_done(Run& run) {
  const std::size_t hits = run.hits;
  const bool has_given_up = given_up_ > 0, is_first = due_.front()->number == 1;
  co_await execute_past_faults(run);
  // The --setup that failed may have made a part of its changes.
  if (run.makes(Move::add_work) && is_first && !run.gap.empty()) co_return co_await leave_unjudged(run);
  const bool is_unharmed = run.hits == hits && !(is_first && misses_a_run(run));
  const Patience wait = waiter.patience(run);
  const auto is_unfinished = [&] { return unfinished_work(history, run, wait.skips()) > given_up_; };
  // The program may take only some of the due work at a time.
  if ((run.hits == hits || run.makes(Move::add_work)) && is_unfinished() && !is_slow_)
    co_await execute_past_faults(run);
  const Millis limit = has_given_up                                ? Millis(0)
                       : wait.skips()                              ? waiter.skipper.horizon()
                       : why_work_may_return(history, run).empty() ? options.wait
                                                                   : real_patience_;
  const auto first_try = [&](Millis waited) {
    return wait.skips() ? std::max(first_pause_, 2 * waited) : Timeouts::kShortestLease;
  };
  Millis waited = keeps_period() && !is_unharmed ? period_ : Millis(0), next = first_try(waited);
  while (loop.is_ok() && !run.is_stuck && waited < limit && is_unfinished()) {
    Millis pause = (is_slow_ ? limit : std::min(next, limit)) - waited;
    if (keeps_period()) pause = std::max(period_, pause - pause % period_);
    co_await executor_->delay_next(run, pause);
    waited += pause;
    next *= waiter.skipper.has_verdict ? 16 : 2;
    const std::size_t earlier_hits = run.hits;
    co_await execute_past_faults(run);
    if (wait.skips() && !is_unfinished()) first_pause_ = waited;
    if (run.makes(Move::kill) && !is_unfinished()) takeover_ = std::max(takeover_, waited);
    if (run.hits == earlier_hits) continue;
    // The fault may have left a new lock, so the horizon counts from here.
    waited = keeps_period() ? period_ : Millis(0);
    next = first_try(waited);
  }
  given_up_ = unfinished_work(history, run, wait.skips());
  record_losses(run, wait, is_unharmed);
}

void CronSource::record_losses(Run& run, const Patience& wait, bool is_unharmed) {
  for (Job& job : run.jobs) {
    const bool was_lost = !std::exchange(job.missed, missing_effects(history, job)).empty();
    if (was_lost && job.missed.empty())
      traits.doubts["work that a fault left undone was finished only after the next --setup"] =
          "Do not let --setup remove a lock. If your job resumes only when new work is due, treat this as "
          "a failure. If it resumes in its next period, let Ackboard skip that far (--horizon).";
  }
  if (unfinished_work(history, run, false) == 0) return;
  if (wait.skips()) run.horizon = waiter.skipper.horizon();
  run.waited = loop.since(run.start);
  const std::string& delay = run.jobs.front().delay = why_work_may_return(history, run);
  if (!delay.empty()) real_patience_ = std::max(Timeouts::kUnknownRelay, options.wait);
  const auto has_nothing = [&](const Job* job) { return is_passed_over(history, *job); };
  if (is_unharmed && std::ranges::all_of(due_, has_nothing))
    Referee(*this, run).stop(RunEnd::locked_out, lockout_text(history, run));
}

}  // namespace ackboard::trial
