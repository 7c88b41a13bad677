// Chooses the causes that a short debrief of a failed run shows.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "explain/diagram/sequence.hpp"
#include "explain/playback/recording.hpp"

namespace ackboard {

struct MainCause {
  Sequence sequence;  // in prose
  EntryId decided = kNoEntry;
  // The number of other jobs with the same harm, whatever caused it. Only the first cause of a harm has it.
  std::uint64_t others = 0;
  bool outlived_rollback = false;  // a call of the job took effect, although its transaction was rolled back
  std::optional<StepSource> blamed{};
};

// Returns the cause of each violated goal, and then other causes of the same kinds of damage, up to `most`.
std::vector<MainCause> main_causes(const Recording& recording, std::size_t most);

}  // namespace ackboard
