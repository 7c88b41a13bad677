// A settings file has the member "try" of a scenario, and no board.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

bool is_settings_file(std::string_view text);

// Saves the options, except --secret and --fault. Replaces no other kind of file. Returns an error.
std::string save_settings(const std::string& path, const TrialOptions& options);

}  // namespace ackboard::trial
