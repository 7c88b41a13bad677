// Decides which fault schedules to run next. It is a pure function of the options and the history.
#pragma once

#include <array>

#include "try/core/history.hpp"

namespace ackboard::trial {

inline constexpr std::array kStages{Stage::samples,
                                    Stage::dependent_samples,
                                    Stage::other_samples,
                                    Stage::singles,
                                    Stage::late_errors,
                                    Stage::extras,
                                    Stage::races,
                                    Stage::batches,
                                    Stage::other_crashes,
                                    Stage::deployments,
                                    Stage::pairs,
                                    Stage::concurrent,
                                    Stage::concurrent_faults,
                                    Stage::unreadable,
                                    Stage::next_day,
                                    Stage::declined};

struct Plan {
  std::vector<FaultSchedule> schedules;
  std::string error{}, nearest{};  // from the last stage, if --fault names no fault that this consumer has
};

Plan plan_stage(Stage stage, const TrialOptions& options, const History& history);

// Adds to "Not tested" the workloads that could not be sent, and the possible schedules that were not run.
// It also puts the rows in the order of their points, and lists their equivalents.
void add_untested(const TrialOptions& options, const History& history, TrialAnswer& answer);

}  // namespace ackboard::trial
