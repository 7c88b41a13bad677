// Work that a guest does when all is settled: a relay of its own empties an inbox or an outbox, at its next
// look or when the lease of a dead process has ended. That is waited for, but long only where there is a sign
// of a relay, as most guests have none and what they have lost is lost.
//
// What has not come by then is missed for good. A later process may well do it, but that was started for the
// next fault: in life nobody starts a process again whose relay has died.
#include <algorithm>
#include <utility>

#include "try/harness.hpp"

namespace ackboard::trial {

using namespace std::chrono_literals;

// Charges, messages and rows that it is to have and has not. Rows only where they come late, as counting
// takes time.
std::set<std::string> Harness::lacks_of(const Job& job) const {
  std::set<std::string> lacks;
  for (const std::string& operation : operations_) {
    if (count_of(job.charges, operation) == 0) lacks.insert(operation);
  }
  for (const std::string& destination : destinations_) {
    if (count_of(job.messages, destination) == 0) lacks.insert(destination);
  }
  if (has_late_rows() && rows_of(job) == 0) lacks.insert(kRow);
  return lacks;
}

bool Harness::has_late_rows() const { return counts_rows_ && (relay_.is_known || works_after_answer()); }

Task<std::size_t> Harness::count_lacks(const Schedule& schedule) {
  if (has_late_rows()) co_await count_effects(true);
  std::size_t count = 0;
  for (const Job& job : schedule.jobs) count += lacks_of(job).size();
  co_return count;
}

// For the next piece of what is lacking.
std::chrono::milliseconds Harness::patience_with_relay(const Schedule& schedule) const {
  constexpr int kMostInVain = 3;
  if (relay_.is_known && !relay_.has_failed) return kLongestLease;
  if (!relay_.is_known && relay_.vain_waits >= kMostInVain) return 0ms;
  // Many relays of messages look every 5 or 10 s.
  const auto lacks_only_messages = [this](const Job& job) {
    std::set<std::string> lacks = lacks_of(job);
    for (const std::string& destination : destinations_) lacks.erase(destination);
    return lacks.empty();
  };
  const bool is_message = std::all_of(schedule.jobs.begin(), schedule.jobs.end(), lacks_only_messages);
  const auto least = is_message && relay_.longest_in_vain < 12s ? 12s : 2s;
  return least + std::max(2 * afterwards_, relay_.longest_delay);
}

// Of a long wait, with a guest that runs. False: the trial ends.
Task<bool> Harness::let_moment_pass(Schedule& schedule) {
  if (is_out_of_time()) fail(TrialEnd::budget_ended, "");
  const GuestPointer guest = co_await running_guest(schedule);
  co_await pause(50ms);
  co_return answer_.end == TrialEnd::tried&& guest != nullptr;
}

// The same in a wait for a relay that began then.
Task<bool> Harness::listen_for_relay(Schedule& schedule, LoopClock::time_point since) {
  const bool goes_on = co_await let_moment_pass(schedule);
  relay_.is_known = relay_.is_known || relay_.last_query_at > since + 1s;  // although nothing has come to it
  co_return goes_on;
}

// False: in vain.
Task<bool> Harness::until_nothing_lacks(Schedule& schedule, std::size_t lacking) {
  for (auto since = LoopClock::now(); lacking > 0;) {
    const auto patience = patience_with_relay(schedule);
    if (LoopClock::now() - since >= patience) {
      ++relay_.vain_waits;
      relay_.has_failed = relay_.is_known;
      relay_.longest_in_vain = std::max(relay_.longest_in_vain, patience);
      co_return false;
    }
    const bool goes_on = co_await listen_for_relay(schedule, since);
    if (!goes_on) co_return false;
    const std::size_t left = co_await count_lacks(schedule);
    if (left >= std::exchange(lacking, left)) continue;
    const auto delay = std::chrono::duration_cast<std::chrono::milliseconds>(LoopClock::now() - since);
    relay_.longest_delay = std::max(relay_.longest_delay, delay);
    relay_.vain_waits = 0;
    since = LoopClock::now();
  }
  co_return true;
}

// All is done, but a commit is still to come: the relay may not know that it is done, and do it again.
Task<> Harness::until_written_down(Schedule& schedule) {
  const auto commits = [](const MomentCounts& seen) {
    return seen.contains(MomentKind::committed) ? seen.at(MomentKind::committed) : 0;
  };
  const auto lacks_commit = [&](const Job& job) {
    return commits(job.seen) + commits(job.seen_of_copy) < commits(schedules_.front().jobs.back().seen);
  };
  const auto since = LoopClock::now();
  while (!relay_.omits_commits && std::any_of(schedule.jobs.begin(), schedule.jobs.end(), lacks_commit)) {
    const bool goes_on = co_await listen_for_relay(schedule, since);
    if (!goes_on) co_return;
    relay_.omits_commits =
        LoopClock::now() - since > (relay_.is_known ? kLongestLease : 2s + 2 * afterwards_);
  }
}

// A process that has outlived an error may have set a timer, and charge once more when all looks done. No
// wire shows one. So it is given the time that was asked for, or that its retries were seen to take; and
// once, where it would hurt most, the second that people like best.
std::chrono::milliseconds Harness::time_for_timers(const Schedule& schedule) const {
  if (schedule.is_crowd || !schedule.has_hit()) return 0ms;
  const auto [action, moment] = schedule.faults.back();
  if (action != FaultAction::cut && action != FaultAction::stall && !is_error(action)) return 0ms;
  const bool is_done = moment.kind == MomentKind::charged || moment.kind == MomentKind::committed;
  const bool is_worst = is_done && moment.job == 1 && schedule.faults.size() == 1 && !has_broken();
  const auto seen = is_done && !works_after_answer() ? relay_.longest_delay * 3 / 2 : 0ms;
  return std::max({options_.wait, seen, is_worst ? 1200ms : 0ms});
}

Task<> Harness::wait_for_timers(Schedule& schedule) {
  while (schedule.is_stalled) co_await bell_.wait(LoopClock::now() + 1s);
  const GuestPointer guest = schedule.troubled.lock();
  const auto end = LoopClock::now() + time_for_timers(schedule);
  while (guest && !guest->is_dead && LoopClock::now() < end) co_await bell_.wait(end);
}

Task<> Harness::finish_work(Schedule& schedule) {
  if (&schedule == &schedules_.front() || schedule.is_stuck || schedule.still_waits ||
      answer_.end != TrialEnd::tried)
    co_return;
  co_await wait_for_timers(schedule);
  const std::size_t lacking = co_await count_lacks(schedule);
  const bool is_awaited = lacking > 0 && patience_with_relay(schedule) > 0ms;
  if ((counts_rows_ || is_awaited) && guest_ && guest_->is_dead) {
    const GuestPointer guest = co_await running_guest(schedule);
    // The looks count from when it has begun, for a busy machine starts it slowly.
    const std::function<bool()> has_begun = [&] { return !counts_rows_ && guest->consumes; };
    if (guest) co_await at_rest(guest, stillness(), 5s, has_begun);
  }
  const bool is_done = co_await until_nothing_lacks(schedule, lacking);
  if (schedule.is_crowd) co_return;
  if (is_done && works_after_answer()) co_await until_written_down(schedule);
  if (!is_done) schedule.given_up = relay_.is_known ? GivenUp::patiently : GivenUp::early;
}

// When the last process of that schedule has ended.
Task<> Harness::note_what_is_missed(Schedule& schedule) {
  if (schedule.given_up == GivenUp::no) co_return;
  co_await count_lacks(schedule);
  for (Job& job : schedule.jobs) job.missed = lacks_of(job);
}

// Where a later process has done what was missed there is a relay after all. It may have needed the time, or
// the new start: the same faults with a long wait tell which.
Task<> Harness::try_again_with_patience() {
  const auto was_done_later = [this](const Job& job) {
    const std::set<std::string> lacks = lacks_of(job);
    return !std::includes(lacks.begin(), lacks.end(), job.missed.begin(), job.missed.end());
  };
  const auto shows_relay = [&](const Schedule* each) {
    return std::any_of(each->jobs.begin(), each->jobs.end(), was_done_later);
  };
  relay_.is_known = relay_.is_known || std::any_of(tried_.begin(), tried_.end(), shows_relay);
  for (const Schedule*& each : tried_) {
    if (!relay_.is_known || each->given_up != GivenUp::early) continue;
    Schedule& again = new_schedule(each->faults, options_.jobs);
    if (answer_.end == TrialEnd::tried) co_await run_schedule(again);
    each = answer_.end == TrialEnd::tried ? &again : nullptr;
  }
  std::erase(tried_, nullptr);
}

}  // namespace ackboard::trial
