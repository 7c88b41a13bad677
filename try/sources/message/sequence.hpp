// Turns --sequence into TrialOptions::sequence. Each function returns an error, or an empty string.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

// Reads a list of messages. If no option chooses the usual message, the first listed one becomes it.
std::string read_sequence(TrialOptions& options);
// Call this once the usual message is a template. It builds a built-in sequence, or checks the listed one.
std::string complete_sequence(TrialOptions& options);

}  // namespace ackboard::trial
