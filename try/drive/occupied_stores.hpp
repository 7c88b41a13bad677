// Refuses a trial whose Redis or queue holds someone's work, before any command can write to it.
//
// The proxies check the stores that only the consumer's requests reveal, such as a second queue.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

// Returns the answer of a trial that must not begin. A server that does not respond is left to the trial.
std::optional<TrialAnswer> refusal_of_occupied_store(const TrialOptions& options);

}  // namespace ackboard::trial
