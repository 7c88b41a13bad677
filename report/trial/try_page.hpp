// `--report html=FILE` of `ackboard try`: one file without scripts.
#pragma once

#include "report/trial/try_report.hpp"

namespace ackboard {

// Shows the verdict and, for each cause, the lines of code, the differing rows and a sequence diagram.
std::string html_of_trial(const TrialReport& report);

}  // namespace ackboard
