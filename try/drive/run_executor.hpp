// Executes the runs of the stages and counts their effects. It knows what earlier runs allow for the next
// one.
#pragma once

#include "try/live/source.hpp"

namespace ackboard::trial {

class RunExecutor : private SourceContext {
 public:
  // Executes one run, which is then the last of the history.
  using Execute = std::function<Task<>(const FaultSchedule&, bool may_reuse)>;

  RunExecutor(const SourceContext& context, Execute execute_run)
      : SourceContext(context), execute(std::move(execute_run)) {}

  // Executes the run's schedule in a new process, and sets `run` to that new run.
  Task<> repeat(std::size_t& run, bool awaits_rows = false);
  // Ends the reuse of processes, because the run's result may depend on the age of its process. A late retry
  // after a failure is no such result: the waits are then shorter, so it can be late in any process.
  void distrust(const Run& run);
  // Whether the run's second process got no copy, in a trial that has already failed. That alone is not worth
  // the two starts of a repeat. The run's effects must have been counted.
  [[nodiscard]] bool can_spare_copy(const Run& run) const;
  Task<> count();
  // Counting takes at most about a tenth of the time.
  [[nodiscard]] bool is_count_due() const { return loop.now() >= next_count_at_; }
  [[nodiscard]] bool has_counted_all() const { return counted_runs_ == history.runs.size(); }

  const Execute execute;
  bool can_start = true;     // no run has spoiled the later ones
  bool trusts_reuse = true;  // no result has depended on the age of a process

 private:
  std::size_t counted_runs_ = 0;
  Elapsed next_count_at_{0};
};

}  // namespace ackboard::trial
