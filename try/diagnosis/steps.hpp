// The story of a failed run: a few lines of its own trace. No rule for a cause has a part in it.
#pragma once

#include <string>
#include <vector>

#include "try/trial.hpp"

namespace ackboard::trial {

// At most six sentences in the order of the run, each with its line of code if that is known.
std::vector<std::string> steps_of_run(const TrialRow& row);

}  // namespace ackboard::trial
