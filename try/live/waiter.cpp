#include "try/live/waiter.hpp"

#include <algorithm>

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

}  // namespace ackboard::trial
