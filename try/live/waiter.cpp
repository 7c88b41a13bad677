#include "try/live/waiter.hpp"

#include <algorithm>

#include "try/core/compare/runs.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/waits.hpp"
#include "try/process/start_deadline.hpp"

namespace ackboard::trial {

namespace {

bool is_being_served(const Consumer& consumer) {
  return std::ranges::any_of(consumer.connections, [](const std::weak_ptr<Connection>& each) {
    const ConnectionPointer connection = each.lock();
    return connection && connection->socket.is_open() &&
           (connection->is_logging_in ||
            (connection->server_process > 0 && is_running(connection->server_process)));
  });
}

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

Task<Rest> Waiter::until_idle(ConsumerPointer consumer, Millis window, Millis limit, const Condition& is_done,
                              TimeSink reason) {
  if (consumer->is_dead) co_return Rest::done;
  const Millis blind = std::max(window, Timeouts::kBlindIdle);
  const Elapsed end = loop.now() + (is_never_idle_ ? blind : limit);
  Elapsed since = loop.now();
  // Idle servers still run their timers, so 0.2 ms and 0.5 % of the window do not count as work.
  const auto noise = static_cast<std::uint64_t>(200'000 + Elapsed(window).count() / 200);
  Activity before = activity_of(consumer->group);
  if (!before.is_alive && consumer->is_stopping) co_return Rest::done;
  if (!before.is_known || consumer->is_external()) {
    const TimeBooking booking(reason);
    while (!is_done() && loop.since(since) < blind) co_await loop.changed(Timeouts::kFastPoll);
    co_return is_done() ? Rest::done : Rest::timed_out;
  }
  // A relay or worker that polls is never idle for a long window, so its pauses since the last event add up.
  const Run& run = *consumer->run;
  const bool adds_pauses =
      source_has(options, SourceProperty::hides_deliveries) ||
      (traits.looks_up_work && !run.is_baseline() && !run.is_duplicating && !run.is_stalled);
  std::size_t events = run.progress();
  Elapsed pauses{0}, idle_since = time_sheet().mark();
  // The counters add up between samples, so a long window needs fewer of them.
  const Millis interval = std::clamp(window / 8, Timeouts::kCpuSample, 4 * Timeouts::kCpuSample);
  for (Millis step = Timeouts::kFirstCpuSample; !consumer->is_dead && loop.now() < end; step = interval) {
    const auto left = std::chrono::ceil<Millis>(since + window - loop.now());
    const Elapsed due = loop.now() + std::clamp(left, Timeouts::kFirstCpuSample, step);
    while (loop.now() < due) {
      if (is_done()) co_return Rest::done;
      co_await loop.changed(due - loop.now());
    }
    const Activity now = activity_of(consumer->group);
    // While Ackboard itself was held up, the consumer may have been waiting for a proxy.
    since += std::max<Elapsed>(loop.now() - due - Timeouts::kCpuSample, Elapsed(0));
    if (now.is_running || is_being_served(*consumer) || supervisor_.is_probing ||
        consumer->start.is_loading ||
        std::max(now.work, before.work) - std::min(now.work, before.work) > noise) {
      if (adds_pauses && loop.since(since) >= Timeouts::kAfterJob) pauses += loop.now() - since;
      since = loop.now();
      before = now;
    } else {
      time_sheet().book(reason, idle_since);
    }
    idle_since = time_sheet().mark();
    if (adds_pauses && std::exchange(events, run.progress()) != run.progress()) pauses = Elapsed(0);
    const Elapsed pause = loop.now() - since;
    if (pause >= window || (pause >= Timeouts::kAfterJob && pauses + pause >= window)) co_return Rest::idle;
  }
  is_never_idle_ = is_never_idle_ || (consumer->run->is_baseline() && !consumer->is_dead);
  co_return consumer->is_dead ? Rest::done : Rest::timed_out;
}

Task<> Waiter::until_started(ConsumerPointer consumer, Millis allowed, const Condition& is_up) {
  const TimeBooking booking(TimeSink::start);
  const bool is_new = consumer && consumer->is_starting();
  StartDeadline deadline(loop.now(), allowed + (is_new ? 2 * traits.longest_start : Millis(0)));
  const Condition is_busy = [&] { return activity_of(consumer->group).is_running; };
  while (consumer && !consumer->is_dead && !is_up() && loop.is_ok() &&
         !deadline.has_passed(loop.now(), is_busy))
    co_await loop.changed(Timeouts::kRetirePoll);
}

Task<bool> Waiter::until_ready(ConsumerPointer consumer, const Condition& is_up) {
  const TimeBooking booking(TimeSink::start);
  const auto is_ready = [&] { return consumer->start.missing_sign.empty() && is_up(); };
  while (!consumer->is_dead && !is_ready() && loop.is_ok() && !supervisor_.is_overdue(*consumer))
    co_await loop.changed(Timeouts::kRetirePoll);
  co_return !consumer->is_dead && is_ready();
}

Task<> Waiter::until_idle_after_start(ConsumerPointer consumer, const Condition& is_up) {
  if (!consumer) co_return;
  const TimeBooking booking(TimeSink::start);
  constexpr Millis kNoLimit = std::chrono::hours(1);
  StartDeadline deadline(loop.now(),
                         consumer->run->is_baseline() ? Timeouts::kSubscribe : Timeouts::kIdleLimit);
  const Condition is_busy = [&] { return activity_of(consumer->group).is_running; };
  bool is_late = false;
  const Condition is_over = [&] {
    is_late = is_late || deadline.has_passed(loop.now(), is_busy);
    return is_late || is_up();
  };
  co_await until_idle(consumer, blocked_window(), kNoLimit, is_over, TimeSink::start);
  is_never_idle_ = is_never_idle_ || (is_late && consumer->run->is_baseline());
}

// The run's latest event if that is a query and a store reports a wait, and otherwise an empty string.
Task<std::string> Waiter::query_behind_lock(const Run& run) {
  const std::size_t events = run.story.size();
  const std::optional<Moment> last = events == 0 ? std::nullopt : run.story.back().moment;
  if (!last || last->kind != MomentKind::queried || may_have_relay(history)) co_return std::string();
  const bool is_waiting = co_await supervisor_.stores.has_lock_wait();
  if (!is_waiting || run.story.size() != events) co_return std::string();
  // One statement can have a timeout at only one of its places in the handler.
  const Job& job = run.jobs.at(last->job - 1);
  const std::uint32_t place = run.is_duplicating ? count_of(job.seen_of_copy, last->kind) : last->count;
  co_return std::to_string(place) + " " + run.story.back().request;
}

// Each query first gets one whole window, because it may have a short lock timeout.
Task<> Waiter::until_blocked(ConsumerPointer receiver, Millis window, const Condition& is_done) {
  if (!patient_queries_.empty()) {
    const Rest rest = co_await until_idle(receiver, Timeouts::kBetweenJobs, Timeouts::kIdleLimit, is_done,
                                          TimeSink::blocked);
    if (rest == Rest::done) co_return;
    const std::string query = co_await query_behind_lock(*receiver->run);
    if (patient_queries_.contains(query)) co_return;
  }
  // An endpoint may load its route at the first request, and has the time of a start for that.
  Rest rest = Rest::timed_out;
  for (bool was_loading = true; was_loading && rest == Rest::timed_out && loop.is_ok();) {
    const Elapsed since = loop.now();
    rest = co_await until_idle(receiver, window, Timeouts::kIdleLimit, is_done, TimeSink::blocked);
    was_loading =
        receiver->start.is_loading ? !supervisor_.is_overdue(*receiver) : receiver->start.ended_at > since;
  }
  if (rest != Rest::idle) co_return;
  const std::string query = co_await query_behind_lock(*receiver->run);
  if (!query.empty()) patient_queries_.insert(query);
}

// A race must not outlast the timeouts of the paused request, except for one poll of a second relay.
Task<> Waiter::until_overtaken(ConsumerPointer receiver, const Condition& is_over) {
  Run& run = *receiver->run;
  const Millis window = std::max(blocked_window(), std::min(Timeouts::kGrace, 2 * traits.work_after_ack));
  co_await until_blocked(receiver, window, is_over);
  const Millis poll = run.has_two_processes && run.jobs.front().is_settled ? relay_period() : Millis(0);
  const Skipper::Hold release = skipper.release_paused_request();
  co_await await_relay(run, is_over, poll + Timeouts::kGrace);
}

Millis Waiter::blocked_window() const {
  if (history.runs.size() == 1) return Timeouts::kBlockedInBaseline;
  return std::max(Timeouts::kBlocked, 2 * traits.longest_step);
}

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
        !holds_for_lease(since, is_rejected()))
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

Task<bool> Waiter::tick(Run& run, Patience& patience, Millis limit) {
  if (is_over_budget()) loop.fail(TrialEnd::budget_ended);
  const ConsumerPointer consumer = co_await supervisor_.running(run);
  co_await patience.step(Timeouts::kRelayPoll, limit);
  co_return consumer != nullptr&& loop.is_ok();
}

// Late rows in SQLite or in a command's output can come without an event that would show their delay. A watch
// of minutes outlasts that delay anyway.
Patience Waiter::idle_patience(Run& run, TimeSink reason) {
  const bool sees_late_work = (traits.sqlite_files.empty() && supervisor_.commands().empty()) ||
                              options.has_timer_work || options.watch >= Timeouts::kSlowRelay;
  return {*this, skipper, run, sees_late_work || run.index >= history.fault_free_runs, reason};
}

Millis Waiter::relay_period() const {
  const Run& run = history.fault_free();
  Millis longest{0};
  if (run.skipped == Elapsed(0) || !works_after_ack(history)) return longest;
  std::map<std::uint32_t, Elapsed> acknowledged_at;
  for (const StoryLine& line : run.story) {
    if (!line.moment) continue;
    if (line.moment->kind == MomentKind::acknowledged) acknowledged_at[line.moment->job] = line.at;
    if (!acknowledged_at.contains(line.moment->job)) continue;
    const auto delay = std::chrono::ceil<Millis>(line.at - acknowledged_at.at(line.moment->job));
    if (delay > run.jobs.at(line.moment->job - 1).work_after_ack() + Timeouts::kFastPoll)
      longest = std::max(longest, delay);
  }
  return longest;
}

Task<> Waiter::await_relay(Run& run, const Condition& is_done, Millis most) {
  const ConsumerPointer consumer = supervisor_.current();
  const Condition is_over = [&] { return !consumer || consumer->is_dead || is_done(); };
  co_await idle_for(run, std::min(2 * relay_period(), most), is_over, TimeSink::late_work);
}

Task<> Waiter::idle_for(Run& run, Millis time, const Condition& is_done, TimeSink reason) {
  Patience wait = idle_patience(run, reason);
  const Millis usual = wait.skips() ? std::max(Timeouts::kLease, options.wait) : time;
  while (loop.is_ok() && !is_done() && !wait.has_passed(time, usual))
    co_await wait.step(std::min(Timeouts::kRelayPoll, time - wait.elapsed()), time);
}

Task<> Waiter::warm_up_queue(Run& run) {
  // A worker can sleep during its start, as Celery does while it looks for others.
  if (!run.is_baseline()) {
    const Elapsed limit = loop.now() + Timeouts::kQueueWarmUp / 2;
    const Condition is_over = [&] {
      return run.is_reused || run.exits > 0 || !skipper.is_on() || loop.now() > limit;
    };
    co_return co_await idle_for(run, Timeouts::kQueueWarmUp, is_over, TimeSink::start);
  }
  const TimeBooking booking(TimeSink::start);
  const Elapsed real_end = loop.now() + (traits.sees_commits ? Timeouts::kQueueWarmUp : Millis(0));
  const Elapsed end = loop.now_with_skips() + Timeouts::kSkippedWarmUp,
                limit = loop.now() + Timeouts::kProgress;
  while (loop.is_ok() && loop.now_with_skips() < end && loop.now() < (skipper.is_on() ? limit : real_end))
    co_await skipper.pass(run, Timeouts::kPoll, end - loop.now_with_skips());
}

bool Waiter::may_wait_for_lease(const Job& job) const {
  // These runs have other reasons for a rejection, so they wait only for a lease that is known.
  const Run& run = history.runs[job.run];
  if (run.has_hopeless_job() || !run.omitted_fields.empty()) return false;
  const bool may_be_too_old =
      run.is_reused && (run.hits == 0 || source_has(options, SourceProperty::responds_to_sender));
  if ((may_be_too_old || run.is_next_day || run.starts_with(FaultAction::related)) &&
      traits.longest_lease <= Timeouts::kShortestLease)
    return false;
  return job.first_rejected_at && skipper.unskipped_since(*job.first_rejected_at) < lease_patience_ &&
         !is_over_budget() && !options.interrupted() && job.run > 0;
}

// Whether to keep a first copy paused until its lease expires. The earlier kill at the same point has shown
// whether there is a lease. With --fault there was no such run, so a rejected duplicate is enough.
bool Waiter::holds_for_lease(Elapsed paused_at, bool is_rejected) const {
  // A short lease can expire unnoticed during a restart.
  if (is_rejected && (traits.longest_lease > Millis(0) || traits.uses_redis) &&
      loop.since(paused_at) < Timeouts::kShortestLease)
    return true;
  return (traits.longest_lease > Timeouts::kShortestLease || (is_rejected && !options.fault.empty())) &&
         loop.since(paused_at) < Timeouts::kHold;
}

void Waiter::learn_lease(const Job& job, Millis skipped) {
  const Run& run = history.runs[job.run];
  if (!job.first_rejected_at || run.is_baseline() || run.has_race() || run.has_hopeless_job()) return;
  if (job.is_settled && !measured_.insert(job.id).second) return;  // in an earlier wave
  const Millis waited = loop.since(*job.first_rejected_at) + skipped;
  if (job.is_settled) {
    const auto [attempt, time] = last_faults_[job.id];
    const Rejections rejections{job.attempts, attempt, waited,
                                std::chrono::floor<Millis>(loop.now_with_skips() - time),
                                !job.seen_of_copy.empty()};
    traits.longest_lease = std::max(traits.longest_lease, lease_shown_by(rejections));
  } else if (waited >= lease_patience_) {
    // Later runs do not wait so long again, but still outlast a short lease.
    lease_patience_ = std::clamp(2 * traits.longest_lease, Timeouts::kWorthANote, lease_patience_);
  } else if (is_over_budget()) {
    loop.fail(TrialEnd::budget_ended);  // the lease might still have expired
  }
}

}  // namespace ackboard::trial
