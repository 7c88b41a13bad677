// The result of `ackboard fix`, for people.
#pragma once

#include <string>

#include "cli/fix/fix.hpp"
#include "cli/terminal.hpp"

namespace ackboard {

std::string fix_text(const ScenarioFix& fix, const Style& style);

}  // namespace ackboard
