// Repeats a run that did not test its fault as a new process would have.
//
// A run may take over the process of the run before. Its result stands only if it went as it would in a new
// process. If one fault has different results for different payments, the age of the process may matter, and
// all such runs are repeated.
#pragma once

#include "try/drive/run_executor.hpp"

namespace ackboard::trial {

// A function that repeats a run sets `run` to the run whose result stands.
class RunRepeats : private SourceContext {
 public:
  RunRepeats(const SourceContext& context, RunExecutor& executor)
      : SourceContext(context), executor_(executor) {}

  [[nodiscard]] bool may_reuse_for(const FaultSchedule& schedule);
  Task<> repeat_if_unusable(std::size_t& run);
  // Remembers the longest lease that was known when the run ended.
  void note_lease(std::size_t run);
  Task<> repeat_if_lease_was_unknown(std::size_t& run);
  [[nodiscard]] bool has_uneven_results() const;

 private:
  Task<> repeat_if_unready(std::size_t& run);
  Task<> repeat_if_missed(std::size_t& run);
  Task<> repeat_if_astray(std::size_t& run);
  void doubt_replaced_run(const Run& reused, const Run& fresh);

  RunExecutor& executor_;
  Millis longer_start_limit_ = 3 * std::max(supervisor.start_limit, Timeouts::kStart);
  int useless_repeats_ = 0;
  std::map<std::size_t, Millis> known_leases_;  // when each run with a duplicate ended
  std::set<std::uint32_t> fresh_jobs_;          // their first crash has run
};

}  // namespace ackboard::trial
