// Gives the shell command of an option the same protection as the consumer.
#pragma once

#include "try/core/net/loop.hpp"
#include "try/process/processes.hpp"

namespace ackboard::trial {

// Returns the command as it must be launched. `loop` serves its system calls, and fails at a denial. With
// --unprotected, it also fails when the command turns out to need privileges; it must then run again.
Launch watched_command(const std::string& option, const std::string& script, Launch command,
                       const TrialOptions& options, Loop& loop);

}  // namespace ackboard::trial
