// Finds the system calls with which one copy of a consumer could affect another.
#pragma once

#include "try/process/system_calls.hpp"

namespace ackboard::trial {

// Whether a consumer cannot keep its own state at this canonical path, such as a device.
bool is_stateless(const std::string& path);

// Whether a thread has a file of the trial at this path, as --isolate gives it for the system's certificates.
bool is_covered(const std::string& path, pid_t thread);

// Completes "your consumer ...", or is empty if the call stays within the copy. `port` is the consumer's own.
std::string shared_access_of(const SystemCall& call, const TrialOptions& options, std::uint16_t port);

}  // namespace ackboard::trial
