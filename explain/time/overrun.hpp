// Explains a run that is too slow or a board that costs too much.
#pragma once

#include <optional>
#include <span>

#include "explain/story/story.hpp"
#include "explain/time/replay.hpp"

namespace ackboard {

// "Job 2000 waited 50 s for a worker: 5 workers finish 33 jobs a second, and 200 arrive." It needs no trace,
// so a run may have any size. Returns nothing for other kinds of violations.
std::optional<Cause> tell_overrun(const RunRecipe& recipe, const Goal& goal);

// The result of tell_overrun(), or else of tell_cause(). `trace` is that of the recipe's run.
Cause tell_violation(const RunRecipe& recipe, std::span<const Entry> trace, const Goal& goal, bool goes_on);

}  // namespace ackboard
