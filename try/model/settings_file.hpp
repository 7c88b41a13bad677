// A settings file has the member "try" of a scenario, and no board.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

// Saves the options, except --fault, and returns an error. If the options came from this file (`is_input`),
// only the changed members are rewritten. Otherwise a handwritten file is refused.
std::string save_settings(const std::string& path, const TrialOptions& options, bool is_input);

// Saves a file that is meant to be committed, and keeps its comments. It gains no secret: `left_out` receives
// the options that have one. Returns an error.
std::string save_reviewed_settings(const std::string& path, const TrialOptions& options,
                                   std::vector<std::string>& left_out);

}  // namespace ackboard::trial
