// Where the time of a trial went, for --verbose.
#pragma once

#include "try/trial.hpp"

namespace ackboard {

// One phrase for each use of time, with the waits last. There is none if the trial was divided.
std::vector<std::string> time_phrases(const trial::TrialAnswer& answer);

}  // namespace ackboard
