// Finds and reads the .env files of a consumer.
#pragma once

#include "try/process/environment.hpp"

namespace ackboard::trial {

// Every assignment in the files, even if the shell or --env overrides it. `given` selects the modes.
std::vector<InheritedVariable> env_file_variables(const TrialOptions& options, const Variables& given);
// The assignments in the other .env files of nearby folders, which a script may enter. `given` overrides
// them. This searches many folders, so call it only once.
std::vector<InheritedVariable> nearby_env_file_variables(const TrialOptions& options, const Variables& given);

}  // namespace ackboard::trial
