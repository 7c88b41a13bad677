// The waits before Ackboard ends or replaces a process, so that no stop loses work.
#include <algorithm>

#include "try/core/judge/checker.hpp"
#include "try/live/waiter.hpp"

namespace ackboard::trial {

Task<> Waiter::hand_over(Job& job, ConsumerPointer paused, const Condition& is_rejected,
                         const Condition& is_busy) {
  Run& run = history.runs[job.run];
  paused->is_retired = true;
  const ConsumerPointer second = supervisor_.start(run);
  supervisor_.set_current(second);
  loop.notify();
  const std::uint32_t attempts = job.attempts;
  const Condition has_job = [&] { return job.is_settled || job.attempts != attempts; };
  co_await until_started(second, Timeouts::kBaselineProgress, has_job);
  run.has_lost_replica = !has_job();
  // A copy that finds a lease may acknowledge its message and publish a retry, which can outlast the lease.
  // Only a whole trial has the earlier runs that show whether such a message comes back.
  const bool retries_return = !options.fault.empty() || options.share != nullptr ||
                              std::ranges::any_of(history.runs, [](const Run& each) {
                                return std::ranges::any_of(each.jobs, &Job::is_retry);
                              });
  const auto will_retry = [&] { return retries_return && !job.put_aside.empty(); };
  const Condition is_settled = [&] { return job.is_settled && !will_retry(); };
  const auto is_pending = [&] { return second && !second->is_dead && !is_settled() && has_job(); };
  for (const Elapsed since = loop.now(); is_pending() && loop.since(since) < Timeouts::kHold;) {
    const std::size_t before = run.progress();
    co_await until_idle(second, blocked_window(), Timeouts::kIdleLimit, is_settled, TimeSink::blocked);
    if (run.progress() == before && !is_busy() && !job.is_retry && !will_retry() &&
        !leases.keeps_pause(since, is_rejected()))
      break;
  }
  loop.spawn(retire(paused));
}

Task<> Waiter::retire(ConsumerPointer consumer) {
  co_await supervisor_.until_stopped(consumer);
  const Run& run = *consumer->run;
  // A first copy looks idle for as long as its request is paused, and a kill would lose its work.
  while (run.is_duplicating && consumer->is_retired && !consumer->is_dead && loop.is_ok())
    co_await loop.changed(Timeouts::kFastPoll);
  Millis window = run.is_serial() ? Timeouts::kBetweenJobs : Timeouts::kAfterConcurrentRun;
  // One copy of a job may be polling for the other, unless it is the last worker and acknowledges at the end.
  if (std::ranges::any_of(run.faults, makes_copy, &TrialFault::action) &&
      (!source_has(options, SourceProperty::duplicates_in_second_process) || supervisor_.runs_two() ||
       works_after_ack(history)))
    window = blocked_window();
  co_await until_idle(consumer, window, Timeouts::kIdleLimit);
  supervisor_.kill(*consumer);
  co_await supervisor_.until_gone(consumer);
}

// Processes of two runs must never overlap: they share files and databases, and would take each other's work.
// A consumer's last step may still meet a duplicate, which starts one more process.
Task<> Waiter::retire_all() {
  while (!supervisor_.all().empty() || history.runs.back().is_duplicating) {
    const std::vector<ConsumerPointer> consumers = supervisor_.all();
    if (consumers.empty()) co_await loop.sleep(Timeouts::kRetirePoll);
    for (const ConsumerPointer& consumer : consumers) co_await retire(consumer);
  }
  supervisor_.set_current(nullptr);
}

Task<> Waiter::until_run_has_ended(const Run& run) {
  const bool has_waiting_copy = std::ranges::any_of(run.jobs, [](const Job& job) {
    return !job.seen_of_copy.empty() && !job.seen_of_copy.contains(MomentKind::acknowledged);
  });
  // Only an effect that a command counts can be written unobserved.
  const Millis window = has_waiting_copy               ? blocked_window()
                        : history.baseline.counts_rows ? Timeouts::kBetweenJobs
                                                       : Millis(0);
  const std::vector<ConsumerPointer> consumers = supervisor_.all();
  for (const ConsumerPointer& consumer : consumers) {
    if (consumer->is_retired && source_has(options, SourceProperty::pulls_work)) co_await retire(consumer);
    co_await until_idle(consumer, window, Timeouts::kIdleLimit);
  }
}

// The grace period ends early for a consumer that is idle and has no payment in progress.
Task<> Waiter::end_grace_period(ConsumerPointer consumer) {
  const Run& run = *consumer->run;
  const Condition has_exited = [&] { return consumer->is_reaped; };
  const Condition has_drained = [&] {
    return has_exited() || (!source_has(options, SourceProperty::hides_deliveries) &&
                            std::ranges::none_of(run.jobs, &Job::is_in_progress));
  };
  const Millis grace = std::max({Timeouts::kGrace, options.wait, blocked_window()});
  co_await until_idle(consumer, grace, 2 * grace, has_drained);
  const Millis window = std::max(blocked_window(), 2 * std::max(traits.work_after_ack, relay_period()));
  co_await until_idle(consumer, window, grace, has_exited);
  co_await loop.sleep(Timeouts::kSignal);  // the proxies read what it sent last
  if (!consumer->is_dead)
    recorder.trace(*consumer->run,
                   has_exited() ? "Your consumer exits, and Ackboard restarts it."
                                : "The grace period ends. Ackboard kills your consumer and restarts it.");
  supervisor_.kill(*consumer);
}

}  // namespace ackboard::trial
