// Runs a program to its end, before the trial's event loop exists.
#pragma once

#include "try/process/processes.hpp"

namespace ackboard::trial {

class Loop;

struct CommandResult {
  bool succeeded = false;
  std::string output;  // the end of what it printed
};

// The program is killed as soon as `must_stop` returns true, or its output exceeds the limit for commands.
// `loop` runs meanwhile, if there is one.
CommandResult run_to_end(Launch what, const ProcessGuard& guard, const std::function<bool()>& must_stop,
                         Loop* loop = nullptr);

// The last lines of a file, at most 4,000 bytes.
std::string end_of_file(const std::string& path);

}  // namespace ackboard::trial
