// Decides when the consumer has finished. It watches CPU usage instead of sleeping, so that a loaded machine
// makes a trial slower but not wrong.
#pragma once

#include "try/live/leases.hpp"

namespace ackboard::trial {

using Condition = std::function<bool()>;
inline const Condition kNever = [] { return false; };

// Why a wait ended. `done` includes a consumer that has ended.
enum class Rest : std::uint8_t { done, idle, timed_out };

// How long a finished run waits for the work that its fault has left.
enum class LeftWorkWait : std::uint8_t { none, usual_poll, slow_sweeper };

class Waiter : private TrialContext {
 public:
  Waiter(const TrialContext& context, Supervisor& supervisor)
      : TrialContext(context), skipper(context, supervisor), supervisor_(supervisor) {}

  Skipper skipper;
  Leases leases{*this, skipper};
  // It becomes false, and the trial begins again, if the first run has skipped minutes and found no relay.
  bool may_have_slow_relay = true;
  // It shrinks, and the trial begins again, if only the wait after a run skips enough to wake a purge.
  LeftWorkWait left_work_wait = LeftWorkWait::slow_sweeper;
  std::set<std::string>
      unswept_states;  // nothing took up such a row in the longest wait; see LeftWork::state

  Patience patience(Run& run, TimeSink reason = TimeSink::retry) {
    return {*this, skipper, run, run.index >= history.fault_free_runs, reason};
  }
  // For a wait outside of a delivery, which can also be skipped in a run without faults.
  Patience idle_patience(Run& run, TimeSink reason = TimeSink::late_work);
  // From an acknowledgment to the end of its late work in the first run, if that wait was skipped. Otherwise
  // it is 0, and Traits::work_after_ack has the time.
  [[nodiscard]] Millis relay_period() const;
  // Gives such a relay two of its periods, but no more than `most`.
  Task<> await_relay(Run& run, const Condition& is_done = kNever, Millis most = Millis::max());
  // Lets this time pass on the trial's clock, unless the run ends or `is_done`.
  Task<> idle_for(Run& run, Millis time, const Condition& is_done = kNever,
                  TimeSink reason = TimeSink::timer);
  // Before the first payment, a queue shows its routine writes.
  Task<> warm_up_queue(Run& run);

  // Returns when the consumer has been idle for `window`, when `is_done`, or after `limit`.
  Task<Rest> until_idle(ConsumerPointer consumer, Millis window, Millis limit,
                        const Condition& is_done = kNever, TimeSink reason = TimeSink::quiet);
  // Returns when `is_up`, when the new process is null or has ended, or at a StartDeadline of `allowed`.
  // A process that is starting also gets twice the time of the earlier starts.
  Task<> until_started(ConsumerPointer consumer, Millis allowed, const Condition& is_up);
  // Waits for `is_up` and for --ready. Returns false if the process ends, or its start is overdue.
  Task<bool> until_ready(ConsumerPointer consumer, const Condition& is_up);
  // Like until_started(), for a process that shows the end of its start only by going idle.
  Task<> until_idle_after_start(ConsumerPointer consumer, const Condition& is_up = kNever);
  // Like until_idle(), for the receiver of a message while another is paused. A store can confirm that it
  // waits.
  Task<> until_blocked(ConsumerPointer receiver, Millis window, const Condition& is_done);
  // Like until_blocked(), but a relay also gets time for its part of the other message.
  Task<> until_overtaken(ConsumerPointer receiver, const Condition& is_over);
  // A consumer that is idle for this long waits for another party, not for its own next step.
  [[nodiscard]] Millis blocked_window() const;
  // Waits for the events that the job had without faults. Returns true if the consumer went idle instead.
  Task<bool> until_processed(const Job& job);
  // Waits for work that Ackboard cannot see, such as a file write, so that the next fault does not hit it.
  Task<> between_jobs(const Job& job, const Job& next);
  [[nodiscard]] bool is_between_jobs() const { return waits_between_jobs_ > 0; }
  // For queues: holds a job back until the others are done, so that events have one order for any prefetch.
  Task<> until_turn_of(const Job& job, ConsumerPointer consumer);
  // Replaces a paused worker with a new one, to which its queue redelivers the job. Returns when that copy is
  // done or blocked. `is_rejected` tells that it may be waiting for a lease, and `is_busy` that the queue is.
  Task<> hand_over(Job& job, ConsumerPointer paused, const Condition& is_rejected,
                   const Condition& is_busy = kNever);
  // Lets the consumer finish what it is doing, then kills it.
  Task<> retire(ConsumerPointer consumer);
  Task<> retire_all();
  // Lets the processes finish what they are doing, so that the next run can take them over.
  Task<> until_run_has_ended(const Run& run);
  // Kills a consumer that has received SIGTERM, once it has exited or its grace period is over.
  Task<> end_grace_period(ConsumerPointer consumer);
  // One step of a long wait, with a running consumer. Returns false if the wait must end.
  Task<bool> tick(Run& run, Patience& patience, Millis limit);

  [[nodiscard]] bool is_over_budget(Millis grace = Millis(0)) const {
    return trial::is_over_budget(*this, grace);
  }

 private:
  [[nodiscard]] bool has_usual_events(const Job& job) const;
  Task<std::string> query_behind_lock(const Run& run);
  Task<> await_poll(const Job& job);
  Task<> until_stored_effects(const Job& job, ConsumerPointer consumer);
  Task<bool> until_baseline_effects(const Job& job, ConsumerPointer consumer);

  Supervisor& supervisor_;
  int waits_between_jobs_ = 0;
  bool is_never_idle_ = false;             // for example, because it polls its queue
  std::set<std::string> patient_queries_;  // each has waited for a lock for a whole window
};

}  // namespace ackboard::trial
