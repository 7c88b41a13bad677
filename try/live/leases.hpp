// A crashed copy may leave a lease behind, and a careful consumer rejects that job until the lease expires.
// This class learns how long the consumer's leases last, and decides how long a trial waits for one.
#pragma once

#include "try/live/skipper.hpp"

namespace ackboard::trial {

inline bool is_over_budget(const TrialContext& context, Millis grace = Millis(0)) {
  return context.options.budget > Millis(0) && context.loop.now() > context.options.budget + grace;
}

class Leases : private TrialContext {
 public:
  Leases(const TrialContext& context, Skipper& skipper) : TrialContext(context), skipper_(skipper) {}

  [[nodiscard]] bool may_wait_for(const Job& job) const;
  // Whether to keep a first copy paused until its lease expires. The earlier kill at the same point has shown
  // whether there is a lease. With --fault there was no such run, so a rejected duplicate is enough.
  [[nodiscard]] bool keeps_pause(Elapsed paused_at, bool is_rejected) const;
  // Call this when Ackboard injects anything into the job's current attempt.
  void note_fault(const Job& job) { last_faults_[job.id] = {job.attempts, loop.now_with_skips()}; }
  // `skipped` is the part of the wait that was not real time.
  void learn(const Job& job, Millis skipped = Millis(0));

 private:
  Skipper& skipper_;
  std::set<JobId> measured_;                                        // by learn()
  std::map<JobId, std::pair<std::uint32_t, Elapsed>> last_faults_;  // the attempt, and the trial's time
  Millis patience_ = std::max(Timeouts::kLease, options.wait);
};

}  // namespace ackboard::trial
