#include "try/drive/deadline_wait.hpp"

#include <algorithm>
#include <span>

#include "try/core/judge/checker.hpp"
#include "try/core/judge/lost_clock.hpp"
#include "try/core/plan/points.hpp"

namespace ackboard::trial {

// A sweeper may poll less often than usual. So the wait for a row doubles until the next write, or until it
// has shown that nothing takes up rows in that state.
Millis DeadlineWait::time_for_sweeper(const LeftWork& work) {
  const Millis longest = std::min(waiter.skipper.horizon(), Timeouts::kHorizon), waited = wait_.elapsed();
  const bool has_written = std::ranges::any_of(
      std::span(run_.moments).subspan(moments_at_end_),
      [this](const Moment& each) { return follows_write(point_of(each.kind, source_of(options))); });
  if (work.state.empty() || exits_after_work_ || has_written || waiter.unswept_states.contains(work.state))
    return Millis(0);
  if (waiter.left_work_wait != LeftWorkWait::slow_sweeper) {
    leave_untested(work, "time alone changes your results");
    return Millis(0);
  }
  if (waited < longest) return std::min(longest, 2 * waited);
  waiter.unswept_states.insert(work.state);
  return Millis(0);
}

// A scheduled job has no timer and no poll, and has run again since its fault.
LeftWork DeadlineWait::latest_work() {
  const Millis horizon = waiter.skipper.horizon(),
               usual_poll = std::max({Timeouts::kSlowRelay, options.watch, 2 * waiter.relay_period()}),
               poll = exits_after_work_ ? Millis(0) : std::min(horizon, usual_poll);
  const ConsumerPointer hit = injector.last_hit();
  LeftWork latest{"", may_leave_timer(run_) && hit && !hit->is_dead ? poll : Millis(0)};
  for (LeftWork work : work_left_in_stores(history, run_)) {
    const Millis due = work.due_in > Millis(0) ? wait_.elapsed() + work.due_in : Millis(0);
    if (due > horizon) {
      traits.gaps.insert("what happens when " + work.place + " is due (raise --horizon)");
      continue;
    }
    work.due_in = work.is_due_by_age ? horizon : std::max(due + poll, time_for_sweeper(work));
    if (work.due_in >= latest.due_in) latest = std::move(work);
  }
  return latest;
}

void DeadlineWait::leave_untested(const LeftWork& work, const std::string& reason) {
  traits.gaps.insert("later retries from " + (work.place.empty() ? "a timer" : work.place) + " (" + reason +
                     ")");
}

Task<bool> DeadlineWait::skip_to(const LeftWork& work) {
  if (exits_after_work_) {
    co_await waiter.idle_for(run_, work.due_in - wait_.elapsed());
    const Wave again{std::vector(1, run_.waves.back().messages.back())};
    if (loop.is_ok()) co_await source_.send(run_, again);
    co_return wait_.elapsed() >= work.due_in && !run_.is_stuck;
  }
  run_.is_watched = true;
  const Elapsed start = loop.now();
  const Millis most_unskipped = work.place.empty() ? Timeouts::kIdleLimit : Timeouts::kProgress;
  while (wait_.elapsed() < work.due_in) {
    if (!wait_.skips() || waiter.skipper.unskipped_since(start) > most_unskipped) {
      leave_untested(work, "Ackboard could not skip that time");
      co_return false;
    }
    const bool goes_on = co_await waiter.tick(run_, wait_, work.due_in);
    if (!goes_on) co_return false;
  }
  const ConsumerPointer consumer = supervisor.current();
  if (consumer) co_await waiter.until_idle(consumer, Timeouts::kBetweenJobs, Timeouts::kIdleLimit);
  co_return true;
}

// Without the clock, only the stored retries that --wait covers are awaited.
Task<> DeadlineWait::wait_in_real_time(const LeftWork& latest) {
  leave_untested(latest, "Ackboard could not skip that time");
  co_await supervisor.stores.update();
  Millis due{0};
  for (const LeftWork& work : stored_retries(history, run_)) {
    if (work.due_in <= options.wait) due = std::max(due, work.is_due_by_age ? options.wait : work.due_in);
  }
  if (due == Millis(0) || run_.is_stuck) co_return;
  const LeftWork awaited{latest.place, wait_.elapsed() + due + Timeouts::kMessageRelay};
  if (exits_after_work_) {
    co_await skip_to(awaited);
    co_return;
  }
  run_.is_watched = true;
  for (bool goes_on = true; goes_on && wait_.elapsed() < awaited.due_in;)
    goes_on = co_await waiter.tick(run_, wait_, awaited.due_in);
}

// A retry may schedule the next one, so the stores are read again after each wait.
Task<> DeadlineWait::outlast() {
  if (!outlasts_left_work(run_)) co_return;
  const Elapsed skipped_before = run_.skipped;
  for (bool goes_on = wait_.skips() || !traits.lost_clock.empty(); goes_on && loop.is_ok();) {
    co_await supervisor.stores.update();
    wait_.restart_after_fault();
    const LeftWork work = latest_work();
    if (work.due_in <= wait_.elapsed() || has_wrong_effects(history, run_)) co_return;
    if (run_.has_sequence()) co_return leave_untested(work, "a sequence does not wait for them");
    if (waiter.left_work_wait == LeftWorkWait::none)
      co_return leave_untested(work, "time alone changes your results");
    goes_on = false;
    if (wait_.skips()) goes_on = co_await skip_to(work);
    run_.skipped_after_end = run_.skipped - skipped_before;
    if (!goes_on && loop.is_ok() && has_lost_clock(history, run_)) co_await wait_in_real_time(work);
  }
}

}  // namespace ackboard::trial
