// Holds each request of two payments until it has its turn. This shows the state that they share in memory.
#pragma once

#include "try/core/turns.hpp"
#include "try/live/waiter.hpp"

namespace ackboard::trial {

class Source;

class Lockstep : private TrialContext {
 public:
  Lockstep(const TrialContext& context, Waiter& waiter) : TrialContext(context), waiter_(waiter) {}

  [[nodiscard]] bool holds_last_step_of(const Job& job, const Consumer& consumer) const;
  // The first call of a run delivers the second payment.
  Task<> take_turn(Source& source, Job& job, ConsumerPointer consumer);

 private:
  [[nodiscard]] bool can_hold(const Sight& step) const;
  Turns& turns_of(const Run& run);

  Waiter& waiter_;
  std::map<std::size_t, Turns> turns_;         // by run
  std::map<std::size_t, Millis> blocked_for_;  // by run
};

}  // namespace ackboard::trial
