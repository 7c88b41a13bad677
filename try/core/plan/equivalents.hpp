// Derives from the fault-free run which faults leave the same state, so that a trial runs one of each.
#pragma once

#include "try/core/plan/choices.hpp"

namespace ackboard::trial {

class Equivalents {
 public:
  explicit Equivalents(const Choices& choices);

  // The fault that a default trial runs in place of this one, if there is one.
  [[nodiscard]] std::optional<TrialFault> substitute_for(const TrialFault& fault) const;
  // Whether this may be the first chance for a kill after a durable write or after the acknowledgment.
  [[nodiscard]] bool follows_durable_step(const Moment& moment) const;
  // See equivalent_pauses().
  [[nodiscard]] const std::map<Moment, Moment>& pauses_of(FaultAction action) const;

 private:
  void group_kills(const std::vector<Point>& points);

  const Choices& choices_;
  std::map<Moment, Moment> kills_;  // from a point to the one that stands for its group
  mutable std::map<FaultAction, std::map<Moment, Moment>> pauses_;
  std::set<Moment> after_durable_steps_;
};

}  // namespace ackboard::trial
