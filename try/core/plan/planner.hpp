// Decides which fault schedules to run next. It is a pure function of the options and the history.
#pragma once

#include <array>

#include "try/core/history.hpp"

namespace ackboard::trial {

// Each stage is planned from the results of the stages before it.
enum class Stage : std::uint8_t {
  singles,
  late_errors,
  extras,
  races,
  batches,
  deployments,
  pairs,
  concurrent,
  concurrent_faults,
  next_day
};
// The next day comes last, because its runs leave timestamps of the future in the consumer's stores.
inline constexpr std::array kStages{Stage::singles, Stage::late_errors, Stage::extras,
                                    Stage::races,   Stage::batches,     Stage::deployments,
                                    Stage::pairs,   Stage::concurrent,  Stage::concurrent_faults,
                                    Stage::next_day};

struct Plan {
  std::vector<FaultSchedule> schedules;
  std::string error{}, nearest{};  // --fault names no fault that this consumer has
};

// Whether --skip names this fault.
bool is_skipped(const TrialOptions& options, const std::string& fault);

Plan plan_stage(Stage stage, const TrialOptions& options, const History& history);

}  // namespace ackboard::trial
