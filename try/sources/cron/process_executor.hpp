// Starts a new process for each execution, as cron does.
#pragma once

#include "try/sources/cron/executor.hpp"

namespace ackboard::trial {

class ProcessExecutor : public Executor {
 public:
  using Executor::Executor;

  Task<bool> start_once(Run& run, Job& job) override;
  bool begin(Run& run, Job& job) override;
  Task<bool> until_end(Run& run) override;
  Task<Execution> finish(Run& run, bool has_ended) override;
  Task<Execution> overlap(Run& run, Job& job) override;
  Task<> delay_next(Run& run, Millis time) override { co_await waiter.idle_for(run, time); }
  Task<> prolong_pause(Run& run, Millis time) override { return waiter.skipper.pass_while_frozen(run, time); }
  Task<> skip_period(Run& run) override;

 private:
  Task<bool> until_all_exit(Run& run);
  [[nodiscard]] bool may_have_timer(const Run& run) const;
  Task<> look_for_timer(Run& run);

  ConsumerPointer process_;
};

}  // namespace ackboard::trial
