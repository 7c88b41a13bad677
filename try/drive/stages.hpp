// Executes the planner's stages, likely failures first, and has the runs judged as it goes.
#pragma once

#include "try/core/plan/planner.hpp"
#include "try/drive/confirmations.hpp"
#include "try/drive/late_work.hpp"
#include "try/drive/run_repeats.hpp"

namespace ackboard::trial {

class Stages : private SourceContext {
 public:
  Stages(const SourceContext& context, LateWork& late_work, RunExecutor::Execute execute)
      : SourceContext(context), late_work_(late_work), executor_(context, std::move(execute)) {}

  // Whether a payment without faults has an effect after --watch. The trial must then begin again.
  Task<bool> finds_timer_work() { return controls_.finds_timer_work(); }
  Task<> run_all();
  // The serial runs that were planned but not finished.
  [[nodiscard]] std::size_t unfinished() const { return planned_ - done_; }

 private:
  Task<bool> run_stages();
  Task<> run_plan(const Plan& plan);
  Task<> end_if_spoiled(const Run& run);
  Task<> end_stage();
  [[nodiscard]] bool goes_on() const { return confirmations_.goes_on(); }

  LateWork& late_work_;
  RunExecutor executor_;
  ControlRuns controls_{*this, executor_};
  RunRepeats repeats_{*this, executor_};
  Confirmations confirmations_{*this, executor_, controls_};
  std::size_t planned_ = 0, expected_ = 0, done_ = 0;
  std::size_t passed_over_ = 0;  // the planned runs that a quick trial left out after a failure
};

}  // namespace ackboard::trial
