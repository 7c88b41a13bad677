// Finds what to mark on a level's board after a failed run: a card, a gap between cards, or settings.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "gui/logic/verdict_words.hpp"
#include "levels/level/level.hpp"

namespace ackboard {

struct FailureMarks {
  std::optional<std::size_t> step;  // its place in the handler
  std::optional<std::size_t> gap;   // a step is missing before this place
  std::vector<const ChangeRule*> settings;
  bool has_empty_transaction = false;
};

// A setting or the handler is a mistake if the level's solution fails with it, under the faults of this run.
// `why` has the causes that the player reads, so that the marked card is the one that they name.
FailureMarks find_failure_marks(const Level& level, const BoardRun& run, std::span<const Telling> why);

}  // namespace ackboard
