// Reads the member "outcomes" of a scenario.
#pragma once

#include <vector>

#include "io/document/spot.hpp"
#include "sim/end_rules.hpp"

namespace ackboard {

// Reports and leaves out each malformed outcome. make_board() checks the names of the effects.
std::vector<AllowedOutcome> read_outcomes(const Spot& outcomes);

}  // namespace ackboard
