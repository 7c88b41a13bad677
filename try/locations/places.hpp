// Names the requests that explain each run, and their lines in the consumer's code. This does no I/O.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

// The request of a line that is no event. Its text says what would give a failure its lines of code.
inline constexpr const char* kAdviceOnLines = " advice";

// Sets TrialRow::places and StoryLine::location, and adds that advice to the notes of a failed trial.
void add_places(TrialAnswer& answer, std::vector<LocatedRun> runs);

}  // namespace ackboard::trial
