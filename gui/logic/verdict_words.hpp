// What a run on the stage came to, told of this very board: whose money, which goal, and what saved it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "explain/diagram/sequence.hpp"
#include "gui/logic/board_run.hpp"
#include "gui/logic/scene.hpp"
#include "gui/logic/voice.hpp"
#include "levels/level/level.hpp"

namespace ackboard {

// The headline at the end of a run.
Saying tell_outcome(const BoardRun& run, const RunSummary& summary);

// What a measure is called on the stage: "redeliveries".
std::string measure_words(const MeasureKind& measure, const Board& board);

// "completion time: 42.1 s (needs: under 40 s)".
std::string goal_words(const GoalResult& goal, const Board& board);

// "A customer can pay twice.": what a violated goal on this measure means.
std::string risk_words(const MeasureKind& measure, const Board& board);

// What the third star of a level asks for: "completion time under 9 s · at most 3 steps".
std::string par_words(const Level& level);

// What kept this board from harm, or did the harm, and the entry to look at; kNoEntry: nothing to be seen.
struct Telling {
  std::string sentence;
  EntryId moment = kNoEntry;
  Sequence diagram{};              // of a failure
  bool outlived_rollback = false;  // see MainCause
  std::optional<StepSource> blamed{};
};
// If a goal is missed, these are headlines of `ackboard explain`.
std::vector<Telling> tell_why(const BoardRun& run);

// What a rollback cannot undo; empty unless that happened in one of these failures.
std::string tell_reach(const std::vector<Telling>& why);
// The rule that the hazard illustrates; empty for Hazard::none.
std::string tell_hazard(Hazard hazard);

}  // namespace ackboard
