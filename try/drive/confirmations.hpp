// Judges the finished runs while the trial goes on. The first failure of each problem is confirmed in a new
// process, and a wrong value also needs a control run without faults.
#pragma once

#include "try/drive/control_runs.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial {

class Confirmations : private SourceContext {
 public:
  Confirmations(const SourceContext& context, RunExecutor& executor, ControlRuns& controls)
      : SourceContext(context), executor_(executor), controls_(controls) {}

  // Reviews each finished run once. A run that confirms one takes its place in History::finished.
  Task<> review_finished();
  // Later runs can change the verdict on an earlier one, so the next review must see every run again.
  void forget_reviews() { reviewed_.clear(); }
  void take_failures_back();
  [[nodiscard]] bool has_problem() const { return !problems_.empty(); }
  // Whether the trial may execute another run.
  [[nodiscard]] bool goes_on() const {
    return loop.is_ok() && executor_.can_start && !(options.fails_fast && has_problem());
  }

 private:
  Task<> review(std::size_t& run);
  void compare_with_confirmation(const TrialRow& reused, Run& earlier, const Run& fresh);
  [[nodiscard]] bool has_new_damage(const TrialRow& row) const;
  bool needs_whole_wait(const TrialRow& row, const Run& run);
  [[nodiscard]] bool is_confirmed(const Cause& cause, const TrialRow& row) const;

  RunExecutor& executor_;
  ControlRuns& controls_;
  bool has_awaited_rows_ = false, has_repeated_burst_ = false;
  std::set<std::size_t> reviewed_;
  std::set<DamagedPlace> awaited_damage_;
  std::vector<std::pair<Cause, TrialRow>> problems_;  // the confirmed failures
};

}  // namespace ackboard::trial
