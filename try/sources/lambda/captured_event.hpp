// A --payload that is a whole Lambda event, as a handler has logged it.
#pragma once

#include <expected>

#include "try/trial.hpp"

namespace ackboard::trial {

// Splits such an event into --trigger, its body as --payload, and the rest as --message event. Behind API
// Gateway, it also turns --event into a payload.
std::expected<void, std::string> expand_lambda_event(TrialOptions& options);

}  // namespace ackboard::trial
