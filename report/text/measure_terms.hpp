// Definitions of the measures whose labels do not explain themselves.
#pragma once

#include <string>
#include <vector>

#include "sim/measure_kind.hpp"

namespace ackboard {

// One "Label: meaning." for each of these measures that needs one, without repeats.
std::vector<std::string> measure_definitions(const std::vector<const MeasureKind*>& measures);

}  // namespace ackboard
