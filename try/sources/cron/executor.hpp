// How one execution of a scheduled job comes about. Messages call an execution a run.
#pragma once

#include "try/live/option_values.hpp"
#include "try/live/source.hpp"

namespace ackboard::trial {

struct Execution {
  bool has_ended = false;  // by itself and in time, as has any execution that overlapped it
  bool has_failed = false;
  std::string exit{};  // "status 1", if a process has exited
};

// "status 1" or "signal 9".
std::string exit_text(const Consumer& consumer);

class Executor : protected SourceContext {
 public:
  explicit Executor(const SourceContext& context) : SourceContext(context) {}
  virtual ~Executor() = default;

  // Returns when a payment can be made due for the next execution.
  virtual Task<> prepare(Run& /*run*/) { co_return; }
  // Lets the program create its tables, and ends it. Returns false if it cannot be started.
  virtual Task<bool> start_once(Run& run, Job& job) = 0;
  // An execution consists of these three calls. `job` is the first due payment. until_end() returns false
  // after a time limit, and can then be called again.
  virtual bool begin(Run& run, Job& job) = 0;
  virtual Task<bool> until_end(Run& run) = 0;
  virtual Task<Execution> finish(Run& run, bool has_ended) = 0;
  // Adds an execution while the first one is paused. Returns when that has ended or is blocked.
  virtual Task<Execution> overlap(Run& run, Job& job) = 0;
  // Lets this much time pass while the first execution stays paused.
  virtual Task<> prolong_pause(Run& run, Millis time) = 0;
  // Lets the next execution come this much later.
  virtual Task<> delay_next(Run& run, Millis time) = 0;
  // Lets the next execution come in the next period, or leaves out the one of this period.
  virtual Task<> skip_period(Run& run) = 0;
  virtual Task<> miss_period(Run& run) { return skip_period(run); }
  // Whether the next execution is that of a second instance, in the same period as the last one.
  [[nodiscard]] virtual bool awaits_second_instance() const { return false; }

  Millis longest{0};  // the real time of an execution without faults

 protected:
  // Starts the program. The supervisor does not restart it.
  ConsumerPointer launch_program(Run& run, Job& job);
  // Returns when a second process has exited, is idle, or polls for the paused job's lock.
  Task<> until_copy_rests(ConsumerPointer other, const Job& job);
  // Skips idle time until `end` on the trial's clock, or until `is_done`. Returns false if it cannot.
  Task<bool> pass_until(Run& run, Elapsed end, const Condition& is_done = kNever);
  // Like pass_until(), but only until the process has taken steps and rests again. Returns the time of the
  // first one.
  Task<std::optional<Elapsed>> until_steps(ConsumerPointer process, Elapsed end);

  const Millis period_ = period_option(options).time.value_or(Millis(0));
};

}  // namespace ackboard::trial
