// A text of the options, of their files or of the consumer's script is the user's own choice. It stays
// readable in a report, also if an older row has it.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

// Only the first call for a command has an effect.
void allow_given_texts(const TrialOptions& options);

}  // namespace ackboard::trial
