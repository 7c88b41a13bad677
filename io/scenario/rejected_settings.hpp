// Settings that the real system cannot have. `check` rejects them, and they prevent a pass.
#pragma once

#include <vector>

#include "io/scenario/scenario.hpp"

namespace ackboard {

// The variant's settings that stand on the wrong part, that their product lacks, or that are beyond its
// range.
std::vector<Problem> rejected_settings_of(const Variant& variant);

}  // namespace ackboard
