// Recognizes the address of a broker that no source can serve.
#pragma once

#include <expected>
#include <string>

#include "try/trial.hpp"

namespace ackboard::trial {

// Fails if an address belongs to a system that its option does not support. The error names that system.
std::expected<void, std::string> check_supported_addresses(const TrialOptions& options);

}  // namespace ackboard::trial
