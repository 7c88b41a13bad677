// Runs that are not judged themselves. They show what the consumer does without the fault, so that the trial
// does not blame a fault for it.
#pragma once

#include "try/drive/run_executor.hpp"

namespace ackboard::trial {

class ControlRuns : private SourceContext {
 public:
  ControlRuns(const SourceContext& context, RunExecutor& executor)
      : SourceContext(context), executor_(executor) {}

  Task<bool> finds_timer_work();
  Task<> sample_sequence();
  Task<> control_period();
  Task<> control_skipping(const Run& run);
  Task<bool> control_values(const Run& run);
  Task<> control_next_day(const Run& run);

 private:
  Task<> idle_between_payments(Millis time, bool may_reuse);
  Task<std::string> damage_of_idling(Millis time, bool may_reuse);

  RunExecutor& executor_;
};

}  // namespace ackboard::trial
