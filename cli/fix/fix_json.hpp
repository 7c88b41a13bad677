// The result of `ackboard fix`, for programs. docs/fix.md describes the members.
#pragma once

#include "cli/fix/fix.hpp"
#include "cli/json.hpp"

namespace ackboard {

Json fix_json(const ScenarioFix& fix);

}  // namespace ackboard
