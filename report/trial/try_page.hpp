// `--report html=FILE` of `ackboard try`: one file without scripts.
#pragma once

#include "try/trial.hpp"

namespace ackboard {

// Shows the verdict and, for each cause, the lines of code, the differing rows and a sequence diagram.
std::string html_of_trial(const trial::TrialAnswer& answer);

}  // namespace ackboard
