#include "try/sources/cron/process_executor.hpp"

namespace ackboard::trial {

Task<bool> ProcessExecutor::start_once(Run& run, Job& job) {
  if (!launch_program(run, job)) co_return false;
  co_await until_end(run);
  co_await waiter.retire_all();
  co_return true;
}

bool ProcessExecutor::begin(Run& run, Job& job) {
  process_ = launch_program(run, job);
  if (process_) supervisor.set_current(process_);
  return process_ != nullptr;
}

// An execution that takes longer than usual may be sleeping before a retry.
Task<bool> ProcessExecutor::until_end(Run& run) {
  constexpr Millis kLongestSkippedExecution{600'000};
  const Millis usual = Timeouts::kSlowPoll + 2 * longest;
  const Millis most = run.index < history.fault_free_runs
                          ? supervisor.start_limit
                          : std::max(Timeouts::kLease, options.wait) + 2 * usual;
  Patience wait = waiter.patience(run);
  for (Elapsed since = loop.now();
       run.is_duplicating || !std::ranges::all_of(supervisor.all(), &Consumer::is_dead);) {
    if (run.is_duplicating || run.is_stalled) since = loop.now();
    if (!loop.is_ok() || run.is_stuck || loop.since(since) > most ||
        wait.elapsed() > most + kLongestSkippedExecution)
      co_return false;
    if (loop.since(since) < usual) {
      co_await loop.changed();
    } else {
      co_await wait.step(Timeouts::kFastPoll, most + kLongestSkippedExecution);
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
