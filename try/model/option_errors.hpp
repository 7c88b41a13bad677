// Finds the values of a settings file that a trial would refuse, without starting or contacting anything.
#pragma once

#include "try/live/option_values.hpp"

namespace ackboard::trial {

// A store, a command or a source that is missing is no error, because the command line can add it.
std::vector<OptionError> option_errors(TrialOptions options);

}  // namespace ackboard::trial
