// `ackboard try --accept`: a trial that has only questions leaves them in the user's cache, so that a second
// command can add them to the contract without another trial.
#pragma once

#include "cli/try_review.hpp"
#include "verdict/exit_status.hpp"

namespace ackboard {

// Returns whether --accept will find the questions. Any other result removes those of an earlier trial.
bool keep_questions(const trial::TrialOptions& options, const trial::TrialAnswer& answer);

// Each trial's questions can be accepted once.
ExitStatus accept_questions(const trial::TrialOptions& options, ReviewSaver& saver, Console& console);

}  // namespace ackboard
