// A rule of a level may allow a whole range of amounts. The player's buttons, the checks of a level and its
// census need a finite list, so they use a sample of the range.
#pragma once

#include <vector>

#include "levels/level/lesson.hpp"

namespace ackboard {

// Returns amounts within the rule's range in ascending order: its bounds, the values in `used` (those that
// the level's variants set), and round numbers between them.
std::vector<Value> range_stops(const ChangeRule& rule, const std::vector<Value>& used);

}  // namespace ackboard
