// The waits for the end of one payment's work.
#include <algorithm>

#include "try/core/compare/runs.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/waits.hpp"
#include "try/live/waiter.hpp"

namespace ackboard::trial {
namespace {

// A commit that names no payment can be a heartbeat.
bool has_late_request(const Job& job) {
  return std::any_of(
      std::ranges::find(job.sights, MomentKind::settled, &Sight::kind), job.sights.end(),
      [](const Sight& each) { return !each.operation.empty() && !is_unnamed_step(each.kind); });
}

// In a run that is compared with a reference, the point may belong to a later message of the payment.
bool awaits_first_fault(const History& history, const Run& run, const Job& job) {
  if (run.hits > 0 || run.reference > 0 || run.has_sequence() || run.is_stuck) return false;
  return std::ranges::any_of(history.usual_run().moments, [&](const Moment& each) {
    return each.job == job.number && run.hits_at(each) && count_of(job.seen, each.kind) < each.count;
  });
}

}  // namespace

// The events of a duplicate count only after the first process has ended.
bool Waiter::has_usual_events(const Job& job) const {
  const Job& usual = job.number == 1 ? history.usual_run().jobs.front() : fault_free_job(history, job.number);
  // A consumer that works after its acknowledgment may do so again for each copy.
  if ((job.attempts > usual.attempts || !job.seen_of_copy.empty()) && works_after_ack(history)) return false;
  const auto is_complete = [&](const std::map<MomentKind, std::uint32_t>& seen) {
    return std::ranges::all_of(usual.seen, [&](const auto& each) {
      return count_of(seen, each.first) >= each.second || each.first == MomentKind::connecting ||
             is_unnamed_read(each.first);
    });
  };
  return is_complete(job.seen) || (is_complete(job.seen_of_copy) && !supervisor_.runs_two());
}

// Minutes of skipping expire keys and wake periodic tasks. Unless they also bring a relay's work, later runs
// would not skip them, and could not be compared with this one.
Task<> Waiter::until_stored_effects(const Job& job, ConsumerPointer consumer) {
  Patience wait = idle_patience(history.runs.front());
  const auto is_long = [&] {
    return may_have_slow_relay && wait.skips() && source_has(options, SourceProperty::responds_to_sender) &&
           !has_late_request(job);
  };
  for (;;) {
    co_await supervisor_.stores.update();
    if (!awaits_effect(options, history, job) || consumer->is_dead || !loop.is_ok()) co_return;
    const Millis limit = is_long() ? Timeouts::kSlowRelay : Timeouts::kLateEffect;
    if (wait.has_passed(limit, Timeouts::kLateEffect)) break;
    if (wait.skips()) {
      co_await wait.step(Timeouts::kPoll, limit);
    } else {
      co_await loop.changed();
    }
  }
  if (!is_long() || wait.elapsed() < 2 * Timeouts::kLateEffect || !has_effect(options, history, job))
    co_return;
  may_have_slow_relay = false;
  loop.fail(TrialEnd::interrupted);
}

// The effects may come long after the acknowledgment. Returns false if there is nothing to count.
Task<bool> Waiter::until_baseline_effects(const Job& job, ConsumerPointer consumer) {
  Run& run = history.runs.front();
  const Job& first = run.jobs.front();
  const bool is_first = &job == &first, counts_rows = !supervisor_.commands().empty();
  const Elapsed end = loop.now() + Timeouts::kLateEffect;
  if (!counts_rows) {
    if (!is_first && !has_effect(options, history, first)) co_return true;
    co_await until_stored_effects(job, consumer);
    co_return !is_first || has_effect(options, history, job) || consumer->is_dead;
  }
  const auto lacks_row = [&](const Job& each) {
    return each.is_settled && std::ranges::any_of(supervisor_.commands(), [&](const EffectCommand& command) {
             return reading_of(command, run, each).empty();
           });
  };
  if (!is_first && lacks_row(first)) co_return true;
  while (loop.is_ok() && loop.now() < end) {
    const bool is_counted = co_await supervisor_.count_effects(true);  // the final count reports a failure
    if (!is_counted || std::ranges::none_of(run.jobs, lacks_row)) break;
    traits.rows_come_late = true;
    run.current()->last_seen_at = loop.now();
    const ConsumerPointer running = co_await supervisor_.running(run);
    if (!running) break;
    co_await loop.sleep(Timeouts::kRelayPoll);
  }
  co_return true;
}

Task<bool> Waiter::until_processed(const Job& job) {
  const ConsumerPointer consumer = supervisor_.current();
  if (!consumer) co_return true;
  Run& run = history.runs[job.run];
  Millis& after_ack = traits.work_after_ack;
  Millis window = Timeouts::kAfterJob;
  if (run.is_baseline()) {
    const bool has_effects = co_await until_baseline_effects(job, consumer);
    if (!has_effects && options.setting("smtp").empty()) {  // the mail server has a better message
      loop.fail(TrialEnd::guest_failed, nothing_to_compare(history), supervisor_.last_output());
      co_return true;
    }
    if (job.number > 1) after_ack = std::max(after_ack, run.jobs.front().work_after_ack());
    window = job.number == 1 ? Timeouts::kAfterFirstJob : Timeouts::kAfterBaselineJob;
  }
  window = std::max(window, 2 * after_ack);
  const Condition is_complete = [&] { return !run.is_baseline() && has_usual_events(job); };
  const Elapsed end = loop.now() + Timeouts::kLongIdleLimit + window;
  // The second payment follows the first one's work at once, so that its wait shows a relay's whole period.
  for (bool has_awaited_relay = run.is_baseline() && job.number == 1; !is_complete() && loop.now() < end;) {
    const std::size_t before = run.moments.size();
    co_await until_idle(consumer, window, Timeouts::kIdleLimit + window, is_complete);
    if (!std::exchange(has_awaited_relay, true)) co_await await_relay(run, is_complete);
    if (run.moments.size() == before) co_await await_poll(job);
    if (run.moments.size() == before) co_return true;
  }
  co_return false;
}

Task<> Waiter::await_poll(const Job& job) {
  Run& run = history.runs[job.run];
  const IdlePayment payment{
      (works_after_ack(history) || traits.looks_up_work) && !works_only_through_queue(options, history),
      awaits_first_fault(history, run, job)};
  if (!reason_to_await_poll(payment)) co_return;
  const std::size_t steps = job.sights.size();
  const Condition has_step = [&] { return job.sights.size() > steps; };
  co_await idle_for(run, Timeouts::kUnknownRelay, has_step, TimeSink::late_work);
  if (has_step() && job.is_settled)
    traits.work_after_ack = std::max(traits.work_after_ack, job.work_after_ack());
}

Task<> Waiter::between_jobs(const Job& job, const Job& next) {
  const Run& run = history.runs[next.run];
  const bool meets_fault = run.hits < run.faults.size() && run.faults[run.hits].moment.job <= next.number;
  const Millis window = meets_fault ? Timeouts::kBetweenJobs : Millis(0);
  const ConsumerPointer consumer = supervisor_.current();
  ++waits_between_jobs_;
  const bool is_idle = co_await until_processed(job);
  if (!is_idle && consumer) co_await until_idle(consumer, window, Timeouts::kIdleLimit);
  --waits_between_jobs_;
}

Task<> Waiter::until_turn_of(const Job& job, ConsumerPointer consumer) {
  Run& run = history.runs[job.run];
  const auto is_ahead = [&](const Job& each) { return &each != &job && each.is_out && !each.is_settled; };
  for (;;) {
    while (run.is_duplicating && run.current() != &job) co_await loop.changed(Timeouts::kSlowPoll);
    if (run.is_ungated) co_return;
    const auto ahead = std::ranges::find_if(run.jobs, is_ahead);
    if (ahead == run.jobs.end()) break;
    const std::size_t before = run.moments.size();
    const Condition is_done = [&] { return !is_ahead(*ahead) || run.is_ungated; };
    const ConsumerPointer busy =
        run.has_two_processes && supervisor_.current() ? supervisor_.current() : consumer;
    co_await until_idle(busy, blocked_window(), Timeouts::kLongIdleLimit, is_done);
    if (consumer->is_dead || (!is_done() && run.moments.size() == before && !run.outage.awaits_retry))
      co_return;
  }
  if (run.current() != nullptr && run.current() != &job) co_await between_jobs(*run.current(), job);
}

}  // namespace ackboard::trial
