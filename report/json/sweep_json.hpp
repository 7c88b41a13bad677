// The result of a sweep as JSON. docs/sweep.md describes the members.
#pragma once

#include "io/json/json.hpp"
#include "verdict/sweep/sweep.hpp"

namespace ackboard {

Json sweep_json(const SweepResult& sweep);

}  // namespace ackboard
