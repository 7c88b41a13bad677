// Finds the step of a handler that a learner should look at first after a failure.
#pragma once

#include <optional>

#include "explain/diagram/sequence.hpp"

namespace ackboard {

// Returns nothing if the cause is not in a handler, as with a dead letter or a missed time goal.
std::optional<StepSource> blamed_step(const Chronicle& chronicle, const Cause& cause);

}  // namespace ackboard
