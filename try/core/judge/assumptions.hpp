// What a pass would depend on, and only the user can know. Each assumption becomes a question.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

TrialAssumptions assumptions_of(const TrialOptions& options, const History& history,
                                const TrialAnswer& answer);

}  // namespace ackboard::trial
