// The member "may_change" of a level: what a player may change, and to what.
#pragma once

#include <vector>

#include "io/document/spot.hpp"
#include "levels/level/lesson.hpp"

namespace ackboard {

// An object of rules by the paths of parameters of the document's parts.
std::vector<ChangeRule> read_change_rules(const Spot& document, const Spot& rules,
                                          std::vector<Problem>& advice);

}  // namespace ackboard
