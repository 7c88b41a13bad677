// Waits for effects that come after all jobs are settled, from a retry timer or from a relay that empties an
// inbox or an outbox. The wait is long only if there is a sign of a relay, because most consumers have none.
//
// An effect that has not come by then stays missed. The process of a later run may still produce it, but in
// production nobody restarts a process because its relay has died.
#pragma once

#include "try/live/source.hpp"

namespace ackboard::trial {

class LateWork : private SourceContext {
 public:
  explicit LateWork(const SourceContext& context) : SourceContext(context) {}

  // Returns false if it gave up. Call record_missed() then, after the last process of the run has ended.
  // `follows_fault` tells that a fault has hit since the last call.
  Task<bool> wait(Source& source, Run& run, bool follows_fault);
  Task<> record_missed(Run& run);
  // Infers a relay if a later process has produced an effect that was missed.
  void look_for_relay();

 private:
  [[nodiscard]] bool absorbs_error(const Run& run) const;
  [[nodiscard]] bool is_in_outage(const Run& run) const;
  [[nodiscard]] bool suggests_relay(const Run& run) const;
  [[nodiscard]] Millis patience(const Run& run) const;
  [[nodiscard]] Millis time_for_timers(const Run& run) const;
  Task<std::size_t> count_missing(const Run& run);
  Task<bool> tick(Run& run, Patience& wait, Millis limit);
  void note_failed_wait(const Run& run, Millis limit);
  Task<bool> until_none_missing(Run& run, std::size_t missing);
  Task<> until_committed(Run& run);

  bool omits_commits_ = false;  // the relay skips a commit after some faults, so commits are not awaited
  int failed_waits_ = 0;        // in a row
  std::set<TrialFault> losing_faults_;  // whose work was awaited in vain, each as a fault of job 1
  Millis longest_delay_{0}, longest_failed_wait_{0};  // in real time
  Elapsed late_from_{0};                              // a query after this time reveals a relay
  Millis longest_lateness_{0};                        // of an effect, on the trial's clock
};

}  // namespace ackboard::trial
