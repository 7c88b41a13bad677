// Chooses the causes that a short debrief of a failed run shows.
#pragma once

#include <cstdint>
#include <vector>

#include "explain/playback/recording.hpp"
#include "explain/story/story.hpp"

namespace ackboard {

struct MainCause {
  Cause cause;
  std::uint64_t others = 0;  // the number of other jobs whose story has the same pattern
};

// Returns the cause of each violated goal, and then other causes of the same kinds of damage.
std::vector<MainCause> main_causes(const Recording& recording, const std::vector<Story>& stories);

}  // namespace ackboard
