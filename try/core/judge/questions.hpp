// Collects what only the user can decide: for each place, the deviations that the contract does not accept.
// Without a contract, these are the guesses on which a pass rests.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// Call this after the runs are judged. `judged` has those with a result.
void add_questions(const TrialOptions& options, const History& history, const std::vector<const Run*>& judged,
                   TrialAnswer& answer);

}  // namespace ackboard::trial
