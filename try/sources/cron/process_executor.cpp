#include "try/sources/cron/process_executor.hpp"

#include "try/core/judge/recovery.hpp"
#include "try/core/judge/scheduled_work.hpp"
#include "try/core/net/trial_time.hpp"

namespace ackboard::trial {

// Without a due payment, a program that keeps running would not show when it ticks.
Task<bool> ProcessExecutor::start_once(Run& run, Job& job) {
  if (!begin(run, job)) co_return false;
  if (may_have_timer(run)) {
    const Condition has_exited = [this] { return process_->is_dead; };
    co_await pass_until(run, trial_now() + supervisor.start_limit, has_exited);
  } else {
    co_await until_all_exit(run);
  }
  co_await waiter.retire_all();
  co_return true;
}

bool ProcessExecutor::begin(Run& run, Job& job) {
  process_ = launch_program(run, job);
  if (process_) supervisor.set_current(process_);
  return process_ != nullptr;
}

bool ProcessExecutor::may_have_timer(const Run& run) const {
  return period_ > Millis(0) && run.is_baseline() && waiter.skipper.may_have_own_timer &&
         waiter.skipper.is_on();
}

// A program that rests either sleeps within its run, or waits for its next tick. Only time tells which, and
// the trial then begins again. The tick is the burst of steps that does the work, or else the first one. A
// tick that finds nothing, as when it selects only the work of its own day, may show only as the end of a
// sleep.
Task<> ProcessExecutor::look_for_timer(Run& run) {
  const Job& job = run.jobs.front();
  const Elapsed launch = trial_now() - (loop.now() - process_->start.launched_at);
  const Elapsed end = trial_now() + std::max(2 * period_, supervisor.start_limit);
  std::optional<OwnTimer>& timer = waiter.skipper.own_timer;
  timer.emplace();  // the clock must keep the deadlines already
  co_await supervisor.count_effects(true);
  std::optional<Elapsed> tick;
  if (has_own_effect(history, job)) tick = launch;
  while (!has_own_effect(history, job) && trial_now() < end) {
    const std::optional<Elapsed> steps = co_await until_steps(process_, end);
    if (!steps) break;
    if (!tick || has_own_effect(history, job)) tick = steps;
  }
  const Condition has_exited = [this] { return process_->is_dead; };
  const bool has_passed = co_await pass_until(run, end, has_exited);
  timer.reset();
  if (!tick) tick = waiter.skipper.end_of_longest_sleep;
  if (!loop.is_ok() || run.skipped == Elapsed(0)) co_return;
  waiter.skipper.may_have_own_timer = false;
  if (has_passed && !process_->is_dead) timer = OwnTimer{launch, tick.value_or(launch + period_)};
  loop.fail(TrialEnd::interrupted);
}

Task<bool> ProcessExecutor::until_end(Run& run) {
  if (may_have_timer(run) && run.last_delivered == 1) {
    const Millis window = std::min(Timeouts::kBlockedInBaseline, period_ / 2);
    const Rest rest = co_await waiter.until_idle(process_, window, supervisor.start_limit);
    if (rest == Rest::timed_out) co_return false;
    if (rest == Rest::idle) co_await look_for_timer(run);
  }
  co_return co_await until_all_exit(run);
}

Task<> ProcessExecutor::skip_period(Run& run) {
  recorder.trace(run, "The next run comes " + recovery_text(period_) + " later.");
  co_await delay_next(run, period_);
}

// An execution that takes longer than usual may be sleeping before a retry.
Task<bool> ProcessExecutor::until_all_exit(Run& run) {
  constexpr Millis kLongestSkippedExecution{600'000};
  const Millis usual = Timeouts::kSlowPoll + 2 * longest;
  const Millis most = run.index < history.fault_free_runs
                          ? supervisor.start_limit
                          : std::max(Timeouts::kLease, options.wait) + 2 * usual;
  Patience wait = waiter.patience(run);
  Millis limit = most + kLongestSkippedExecution;
  for (Elapsed since = loop.now();
       run.is_duplicating || !std::ranges::all_of(supervisor.all(), &Consumer::is_dead);) {
    if (run.is_duplicating || run.is_stalled) since = loop.now();
    // An overlap may pause the execution for longer than its lock lasts.
    if (run.is_duplicating) limit = wait.elapsed() + most + kLongestSkippedExecution;
    if (!loop.is_ok() || run.is_stuck || loop.since(since) > most || wait.elapsed() > limit) co_return false;
    if (loop.since(since) < usual) {
      co_await loop.changed();
    } else {
      co_await wait.step(Timeouts::kFastPoll, limit);
    }
  }
  co_return true;
}

Task<Execution> ProcessExecutor::finish(Run& run, bool has_ended) {
  if (!has_ended) recorder.trace(run, "The run does not end, so Ackboard kills it.");
  for (const ConsumerPointer& each : supervisor.all()) supervisor.kill(*each);
  co_await waiter.retire_all();
  supervisor.set_current(process_);
  co_return Execution{has_ended, process_->wait_status != 0, exit_text(*process_)};
}

Task<Execution> ProcessExecutor::overlap(Run& run, Job& job) {
  const ConsumerPointer other = launch_program(run, job);
  if (!other) co_return Execution();
  co_await until_copy_rests(other, job);
  co_return Execution{other->is_dead, other->wait_status != 0, exit_text(*other)};
}

}  // namespace ackboard::trial
