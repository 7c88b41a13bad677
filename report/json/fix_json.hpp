// The result of `ackboard fix`, for programs. docs/fix.md describes the members.
#pragma once

#include "io/json/json.hpp"
#include "verdict/repair/scenario_fix.hpp"

namespace ackboard {

Json fix_json(const ScenarioFix& fix);

}  // namespace ackboard
