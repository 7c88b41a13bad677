// The part of a divided trial that one process runs. try/division has the kinds of share.
#pragma once

#include "try/core/plan/planner.hpp"
#include "try/locations/places.hpp"

namespace ackboard::trial {

inline constexpr const char* kNothingToInject = "--skip leaves no fault to inject";

// The options for a further trial within the budget that began at `start`.
inline TrialOptions with_time_left(TrialOptions options, std::chrono::steady_clock::time_point start) {
  const auto spent = std::chrono::duration_cast<Millis>(std::chrono::steady_clock::now() - start);
  if (options.budget > Millis(0)) options.budget = std::max(Millis(1), options.budget - spent);
  return options;
}

class Share {
 public:
  virtual ~Share() = default;

  // Called once, after the fault-free runs.
  virtual void begin(const TrialOptions& /*options*/, History& /*history*/) {}
  virtual Plan plan(Stage stage, const TrialOptions& options, const History& history) {
    return plan_stage(stage, options, history);
  }
  // Whether to run this schedule of the latest plan. It is asked when the schedule's turn has come.
  virtual bool takes(const FaultSchedule& schedule) = 0;

  std::vector<LocatedRun> located_runs;  // the runner leaves them here
};

}  // namespace ackboard::trial
