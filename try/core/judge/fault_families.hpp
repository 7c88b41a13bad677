// A family is what faults have in common whatever step they hit: "crash", "concurrent" or "fail of mail".
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// The service that the fault hit: "database", "mail", a host or a proxy's name. It is "source" at a delivery
// or an acknowledgment, and empty for a fault without an injection point.
std::string dependency_at(const TrialOptions& options, const Run& run, const TrialFault& fault);

// The run's own family comes first. The others are simpler ones whose damage the run can repeat, such as the
// families of a pair's two faults.
std::vector<std::string> families_of(const TrialOptions& options, const Run& run);

}  // namespace ackboard::trial
