// Collects what only the user can decide: for each place, the deviations that the contract does not accept.
// Without a contract, only those that may be harmless are asked. Each question that is no failure adds a
// doubt.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

struct QuestionedRuns {
  std::vector<const Run*> reported;  // each has a row in the result
  std::vector<const Run*> others;    // such as a burst without a failure
};

// Call this after the runs are judged.
void add_questions(const TrialOptions& options, const History& history, const QuestionedRuns& runs,
                   TrialAnswer& answer);

}  // namespace ackboard::trial
