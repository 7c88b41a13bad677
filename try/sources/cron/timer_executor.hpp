// Lets the timer of a process that keeps running start each execution, as setInterval does.
//
// A tick need not be visible, so an execution is a whole period of the process's life. Each period begins
// shortly before a tick is expected. Processes start at the same point of a period, so that expectation holds
// both for a timer that counts from the start and for one that follows the time of day.
#pragma once

#include "try/sources/cron/executor.hpp"

namespace ackboard::trial {

class TimerExecutor : public Executor {
 public:
  using Executor::Executor;

  Task<> prepare(Run& run) override;
  // prepare() has started the program.
  Task<bool> start_once(Run& /*run*/, Job& /*job*/) override { co_return true; }
  bool begin(Run& run, Job& job) override;
  Task<bool> until_end(Run& run) override;
  Task<Execution> finish(Run& run, bool has_ended) override;
  Task<Execution> overlap(Run& run, Job& job) override;
  Task<> prolong_pause(Run& run, Millis time) override;
  Task<> delay_next(Run& run, Millis time) override;
  Task<> skip_period(Run& run) override { return delay_next(run, period_); }
  Task<> miss_period(Run& run) override;
  [[nodiscard]] bool awaits_second_instance() const override { return awaits_second_; }

 private:
  [[nodiscard]] bool is_up() const { return process_ && !process_->is_dead; }
  // The first time from `earliest` on that is a whole number of periods away from `origin`.
  [[nodiscard]] Elapsed next_time(Elapsed origin, Elapsed earliest) const;
  [[nodiscard]] Elapsed next_period(Elapsed earliest) const;
  [[nodiscard]] bool needs_second_instance(const Run& run) const;
  [[nodiscard]] bool is_second_tick_late() const;
  bool launch(Run& run, Job& job);
  Task<> start_second_instance(Run& run, Job& job);
  void freeze_second_instance();
  Task<> tick_second_instance(Run& run, Job& job);
  Task<bool> live_until(Run& run, Elapsed end);

  const OwnTimer timer_ = waiter.skipper.own_timer.value_or(OwnTimer());
  const Elapsed lead_ = std::min<Elapsed>(period_ / 4, std::chrono::minutes(1));  // from --setup to the tick
  ConsumerPointer process_;
  ConsumerPointer second_;        // it is frozen until its turn, so that the two ticks have a fixed order
  Elapsed second_lag_{0};         // at most this much later than the first one's does its timer fire
  Elapsed second_ticks_from_{0};  // its earlier deadlines are only polls
  Elapsed end_{0};                // of the current execution
  Millis extra_time_{0};          // for the next execution
  bool is_prepared_ = false;      // the next execution has its period, which begins at `end_`
  bool is_new_ = false;           // the current execution has started it
  bool awaits_second_ = false, has_second_ticked_ = false;
};

}  // namespace ackboard::trial
