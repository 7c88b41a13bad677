// How to fix what a trial found.
#pragma once

#include <string>
#include <vector>

#include "try/trial.hpp"

namespace ackboard::trial {

// One short paragraph for each distinct cause of a failure or of an inconclusive result. Empty for a pass.
std::vector<std::string> advice_for(const TrialAnswer& answer);

}  // namespace ackboard::trial
