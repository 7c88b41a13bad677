// The result of `ackboard fix`, for people.
#pragma once

#include <string>

#include "io/text/layout.hpp"
#include "verdict/repair/scenario_fix.hpp"

namespace ackboard {

std::string fix_text(const ScenarioFix& fix, const Style& style);

}  // namespace ackboard
