// Finds the system calls with which one copy of a consumer could affect another.
#pragma once

#include <expected>

#include "try/process/system_calls.hpp"

namespace ackboard::trial {

// Whether a consumer cannot keep its own state at this canonical path, such as a device.
bool is_stateless(const std::string& path);

// Whether a thread has a file of the trial at this path, as --isolate gives it for the system's certificates.
bool is_covered(const std::string& path, pid_t thread);

// Fails if the call reaches something that the copies of --parallel would share. The error completes
// "your consumer ...". `port` is the consumer's own.
std::expected<void, std::string> check_stays_in_copy(const SystemCall& call, const TrialOptions& options,
                                                     std::uint16_t port);

}  // namespace ackboard::trial
