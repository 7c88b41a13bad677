// The parts of a trial that a review runs by themselves.
#pragma once

#include "try/drive/share.hpp"

namespace ackboard::trial {

// Runs only what shows the effects of a message: the runs without faults, and two payments of one customer.
class EffectsShare : public Share {
 public:
  Plan plan(Stage stage, const TrialOptions& options, const History& history) override;
  bool takes(const FaultSchedule& schedule) override { return schedule.starts_with(FaultAction::related); }
};

// Runs the faults that failed in an earlier trial, and the runs that they depend on.
class FailuresShare : public Share {
 public:
  explicit FailuresShare(const TrialAnswer& earlier);

  bool takes(const FaultSchedule& schedule) override;
  [[nodiscard]] std::size_t failures() const { return failed_.size() + (has_burst_ ? 1 : 0); }

 private:
  std::vector<std::vector<TrialFault>> failed_;
  bool has_burst_;
};

}  // namespace ackboard::trial
