// Finds the values of a settings file that a trial would refuse, without starting or contacting anything.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

struct OptionError {
  std::string option, text;
};

// A store, a command or a source that is missing is no error, because the command line can add it.
std::vector<OptionError> option_errors(TrialOptions options);

}  // namespace ackboard::trial
