// Explains a run that is too slow or a board that costs too much.
#pragma once

#include <optional>
#include <span>

#include "explain/story/story.hpp"
#include "explain/time/replay.hpp"

namespace ackboard {

// "db was down for 30 s. Without that, the run takes 40 s instead of 71 s." It needs no trace, so a run may
// have any size. Returns nothing for other kinds of violations.
std::optional<Cause> tell_overrun(const RunRecipe& recipe, const Goal& goal);

// The result of tell_overrun(), or else of tell_cause(). `trace` is that of the recipe's run.
Cause tell_violation(const RunRecipe& recipe, std::span<const Entry> trace, const Goal& goal, bool goes_on);

}  // namespace ackboard
