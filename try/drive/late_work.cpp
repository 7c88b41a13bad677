#include "try/drive/late_work.hpp"

#include <algorithm>

#include "try/core/judge/checker.hpp"
#include "try/core/judge/end_state.hpp"
#include "try/core/judge/leases.hpp"
#include "try/core/judge/outages.hpp"
#include "try/core/judge/refusals.hpp"
#include "try/core/waits.hpp"
#include "try/live/referee.hpp"

namespace ackboard::trial {
namespace {

// The last fault of a run, as if it had hit the first job.
TrialFault fault_pattern(const Run& run) {
  TrialFault fault = run.faults.empty() ? TrialFault{} : run.faults.back();
  fault.moment.job = 1;
  return fault;
}

// Whether the consumer used its store after the fault, as it does when it schedules a retry there.
bool stores_after_fault(const Run& run) {
  const auto later = run.moments.begin() + static_cast<std::ptrdiff_t>(run.moments_at_hit);
  return std::any_of(later, run.moments.end(), [&](const Moment& each) {
    return each.job == run.faults.back().moment.job &&
           (each.kind == MomentKind::committed || each.kind == MomentKind::written ||
            each.kind == MomentKind::called);
  });
}

}  // namespace

bool LateWork::absorbs_error(const Run& run) const {
  if (!run.is_serial() || run.faults.empty() || !run.has_hit()) return false;
  const auto& [action, moment, order] = run.faults.back();
  const ConsumerPointer hit = injector.last_hit();
  return (action == FaultAction::cut || is_error(action)) && hit && !hit->is_dead &&
         run.jobs[moment.job - 1].attempts <= fault_free_job(history, moment.job).attempts;
}

// Whether a retry would still get the error of a short outage.
bool LateWork::is_in_outage(const Run& run) const {
  if (run.hits == 0) return false;
  const auto& [action, moment, order] = run.faults.at(run.hits - 1);
  return kind_of(action).spread == Spread::retries && injector.has_lasting_error(run.jobs.at(moment.job - 1));
}

bool LateWork::suggests_relay(const Run& run) const {
  if (longest_failed_wait_ >= Timeouts::kMessageRelay) return false;
  if (run.absorbed_error && stores_after_fault(run)) return true;
  return std::ranges::all_of(run.jobs, [this](const Job& job) {
    return std::ranges::all_of(missing_effects(history, job),
                               [](const MissedEffect& each) { return each.place.store == kMessageStore; });
  });
}

// How long to wait for the next missing effect.
Millis LateWork::patience(const Run& run) const {
  // Work that other faults have lost says nothing about the retries of a process that survives this one.
  const bool is_hopeless = std::ranges::count(run.faults, FaultAction::kill, &TrialFault::action) > 0 ||
                           losing_faults_.contains(fault_pattern(run));
  const std::optional<WorkReason> reason =
      reason_to_await_work({.has_relay = traits.has_relay,
                            .relay_has_failed = traits.relay_has_failed,
                            .suggests_relay = suggests_relay(run),
                            .is_hopeless = is_hopeless,
                            .failed_waits = failed_waits_,
                            .has_baseline = options.keeps_going || options.known});
  if (!reason) return Millis(0);
  if (reason == WorkReason::relay) return std::max(Timeouts::kLease, options.wait);
  const Millis first_poll =
      reason == WorkReason::likely_relay ? Timeouts::kMessageRelay : Timeouts::kUnknownRelay;
  return std::max(first_poll, options.wait) +
         std::max({2 * traits.work_after_ack, 2 * waiter.relay_period(), longest_delay_});
}

// A process that survived an error may have set a timer that charges again, which no connection shows. It
// gets --wait or the delay of its earlier retries, and a fixed time at the point where a retry would hurt
// most.
Millis LateWork::time_for_timers(const Run& run) const {
  if (!run.is_serial() || run.faults.empty() || !run.has_hit()) return Millis(0);
  const auto& [action, moment, order] = run.faults.back();
  if (action != FaultAction::cut && action != FaultAction::stall && !is_error(action)) return Millis(0);
  const bool is_done = moment.kind == MomentKind::charged || moment.kind == MomentKind::committed;
  const bool is_worst = is_done && moment.job == 1 && run.faults.size() == 1 &&
                        (options.keeps_going || options.known || !has_failure(history));
  const Millis observed = is_done && !works_after_ack(history) ? longest_lateness_ * 3 / 2 : Millis(0);
  return std::max({options.wait, observed, is_worst ? Timeouts::kRetryTimer : Millis(0)});
}

Task<std::size_t> LateWork::count_missing(const Run& run) {
  if (has_late_rows(history, run)) co_await supervisor.count_effects(true);
  for (Job& job : history.runs[run.index].jobs) {
    if (!may_stay_refused(options, run, job)) continue;
    co_await supervisor.count_effects(true);
    if (effect_of_refused(history, job).empty()) job.role = JobRole::refused;
  }
  std::size_t count = 0;
  for (const Job& job : run.jobs) count += missing_effects(history, job).size();
  co_return count;
}

Task<bool> LateWork::tick(Run& run, Patience& wait, Millis limit) {
  const Millis early = Timeouts::kRelaySign - wait.elapsed();
  late_from_ = early > Millis(0) ? loop.now() + early : std::min(late_from_, loop.now());
  const bool goes_on = co_await waiter.tick(run, wait, limit);
  traits.has_relay = traits.has_relay || traits.last_query_at > late_from_;
  co_return goes_on;
}

void LateWork::note_failed_wait(const Run& run, Millis limit) {
  losing_faults_.insert(fault_pattern(run));
  ++failed_waits_;
  traits.relay_has_failed = traits.has_relay;
  longest_failed_wait_ = std::max(longest_failed_wait_, limit);
  traits.gave_up_waiting = longest_failed_wait_ > Millis(0);
}

Task<bool> LateWork::until_none_missing(Run& run, std::size_t missing) {
  Patience wait = waiter.patience(run, TimeSink::late_work);
  std::size_t events = run.progress();
  for (Elapsed since = loop.now(); missing > 0;) {
    if (const Millis limit = patience(run); wait.is_over(limit)) {
      // A relay that has polled before may be silent because it backs off after an error.
      if (traits.looks_up_work && !std::exchange(traits.has_relay, true)) continue;
      // On a busy machine, the consumer may be in the middle of the work.
      const ConsumerPointer consumer = supervisor.current();
      if (consumer && limit > Millis(0)) {
        co_await waiter.until_idle(consumer, Timeouts::kAfterJob, Timeouts::kIdleLimit);
        const std::size_t still_missing = co_await count_missing(run);
        if (still_missing < std::exchange(missing, still_missing)) {
          since = loop.now();
          wait.restart();
          continue;
        }
      }
      if (wait.has_reached_horizon()) run.horizon = waiter.skipper.horizon();
      // Without a fault, the missing work may be something that only the first payment does.
      if (run.index >= history.fault_free_runs) note_failed_wait(run, limit);
      co_return false;
    }
    const bool goes_on = co_await tick(run, wait, wait.limit(patience(run)));
    if (!goes_on) co_return false;
    const std::size_t left = co_await count_missing(run);
    if (left >= std::exchange(missing, left)) {
      wait.restart_after_fault();
      if (std::exchange(events, run.progress()) == run.progress() || !is_in_outage(run)) continue;
      // A backoff may double the pause before the next retry.
      longest_delay_ = std::max(longest_delay_, 2 * loop.since(std::exchange(since, loop.now())));
      wait.restart();
      continue;
    }
    longest_delay_ = std::max(longest_delay_, loop.since(since));
    longest_lateness_ = std::max({longest_lateness_, wait.elapsed(), loop.since(since)});
    wait.learn_recovery();
    failed_waits_ = 0;
    since = loop.now();
    wait.restart();
  }
  co_return true;
}

Task<> LateWork::until_committed(Run& run) {
  const auto commits = [](const auto& seen) { return count_of(seen, MomentKind::committed); };
  const auto lacks_commit = [&](const Job& job) {
    return run.owes(job) &&
           commits(job.seen) + commits(job.seen_of_copy) < commits(history.fault_free().jobs.back().seen);
  };
  for (Patience wait = waiter.patience(run, TimeSink::late_work);
       !omits_commits_ && std::ranges::any_of(run.jobs, lacks_commit);) {
    const Millis usual = traits.has_relay ? Timeouts::kLease
                                          : Timeouts::kUnknownRelay +
                                                2 * std::max(traits.work_after_ack, waiter.relay_period());
    // The relay repeats its work only when its lease ends.
    const Millis limit = traits.has_relay ? wait.limit(usual) : usual;
    const bool goes_on = co_await tick(run, wait, limit);
    if (!goes_on) co_return;
    wait.restart_after_fault();
    omits_commits_ = wait.has_passed(limit, usual);
    // One commit can serve several payments, as when a relay claims two rows at once.
    if (wait.elapsed() < Timeouts::kRetryTimer) continue;
    co_await supervisor.stores.update();
    if (has_finished_rows(history, run)) break;
  }
  // A restarted relay repeats commits, so it reaches the usual number before it has finished. It uses no CPU
  // while it waits for a slow database, so only a pause in its events shows the end.
  const Millis pause = std::max(waiter.blocked_window(), Timeouts::kBlindIdle);
  const Elapsed end = loop.now() + Timeouts::kLongIdleLimit;
  for (std::size_t events = 0; traits.has_relay && events < run.moments.size() && loop.now() < end;) {
    events = run.moments.size();
    co_await loop.sleep(pause, TimeSink::late_work);
  }
}

Task<bool> LateWork::wait(Source& source, Run& run, bool follows_fault) {
  if (run.is_baseline() || run.is_stuck || run.awaits_retry || !loop.is_ok()) co_return true;
  // A shorter wait is safe only in a trial that can no longer pass.
  traits.relay_has_failed = traits.relay_has_failed && has_failure(history);
  while (run.is_stalled || run.outage.awaits_retry) co_await loop.changed(Timeouts::kSlowPoll);
  if (run.outage.errors > 0) {
    co_await supervisor.stores.update();
    for (Job& job : run.jobs) job.parked_in = parking_place(history, job);
    if (!run.jobs.front().parked_in.empty()) run.outage.end = OutageEnd::gave_up;
  }
  const ConsumerPointer hit = injector.last_hit();
  const Condition is_dead = [&] { return !hit || hit->is_dead; };
  if (follows_fault) co_await waiter.idle_for(run, time_for_timers(run), is_dead);
  run.absorbed_error = absorbs_error(run);
  const std::size_t missing = co_await count_missing(run);
  const bool counts_rows = history.baseline.counts_rows,
             is_awaited = missing > 0 && waiter.patience(run).limit(patience(run)) > Millis(0);
  const ConsumerPointer last = supervisor.current();
  if ((counts_rows || is_awaited) && last && (last->is_dead || (is_awaited && last->is_starting()))) {
    // The wait begins when the new process is up, because a busy machine starts it slowly.
    const ConsumerPointer consumer = co_await supervisor.running(run);
    if (consumer) co_await source.until_restarted(waiter, consumer);
    if (consumer && consumer->start.is_overdue) {
      Referee(*this, run).stop(RunEnd::start_deadline);
      co_return false;
    }
    const Condition is_up = [&] { return !counts_rows && consumer->is_subscribed; };
    co_await waiter.until_idle_after_start(consumer, is_up);
  }
  const bool is_done = co_await until_none_missing(run, missing);
  if (!run.is_serial()) co_return true;
  // A quick relay may have finished before each acknowledgment of the fault-free run.
  const FinishedWork work{works_after_ack(history) || traits.looks_up_work,
                          works_only_through_queue(options, history), missing > 0};
  if (is_done && reason_to_await_commits(work)) co_await until_committed(run);
  run.gave_up_early = !is_done && !traits.has_relay && run.horizon == Millis(0);
  co_return is_done;
}

Task<> LateWork::record_missed(Run& run) {
  co_await count_missing(run);
  co_await supervisor.stores.update();
  run.waited =
      loop.since(std::max(run.start, injector.last_hit_at())) + std::chrono::floor<Millis>(run.skipped);
  for (Job& job : run.jobs) {
    job.missed.merge(missing_effects(history, job));
    job.delay = relay_delay(history, job);
  }
}

void LateWork::look_for_relay() {
  for (const Run& run : finished_runs(history)) {
    for (const Job& job : run.jobs)
      traits.has_relay =
          traits.has_relay || !std::ranges::includes(missing_effects(history, job), job.missed);
  }
}

}  // namespace ackboard::trial
