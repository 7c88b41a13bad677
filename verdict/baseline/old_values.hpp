// What the measures and goals of a variant were in a baseline. `before` is the variant in that report.
#pragma once

#include <array>

#include "io/json/json.hpp"
#include "verdict/findings/findings.hpp"

namespace ackboard {

// The measures that every table of results has: duplicates, completion time, lost writes and cost.
const std::array<const MeasureKind*, 4>& overview_measures();

// Fills in Subject::old_values, and marks the failures of the baseline that are gone.
void add_old_values(const Json& before, Subject& variant);

}  // namespace ackboard
