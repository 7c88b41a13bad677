// Progress that an earlier release saved under a name which now belongs to a redesigned level.
#pragma once

#include "gui/logic/progress.hpp"

namespace ackboard {

// Moves best boards and unfinished boards that belong to a retired level into that level's own entry, where
// playing the current level cannot overwrite them. The stars that they won are copied, not moved, because a
// later release has already shown them on the current level.
void separate_retired_progress(Progress& progress);

}  // namespace ackboard
