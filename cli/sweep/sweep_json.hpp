// The result of a sweep as JSON. docs/sweep.md describes the members.
#pragma once

#include "cli/json.hpp"
#include "cli/sweep/sweep.hpp"

namespace ackboard {

Json sweep_json(const SweepResult& sweep);

}  // namespace ackboard
