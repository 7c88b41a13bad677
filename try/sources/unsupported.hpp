// Recognizes the address of a broker that no source can serve.
#pragma once

#include <string>

#include "try/trial.hpp"

namespace ackboard::trial {

// An error that names the system, or an empty string.
std::string unsupported_address_error(const TrialOptions& options);

}  // namespace ackboard::trial
