// Names the requests that explain each run, and their lines in the consumer's code. This does no I/O.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

// The trace of a run with the preloads, whose lines have locations.
struct LocatedRun {
  std::vector<TrialFault> faults;
  std::vector<StoryLine> story;
};

// Sets TrialRow::places and StoryLine::location, and changes nothing else.
void add_places(TrialAnswer& answer, std::vector<LocatedRun> runs);

}  // namespace ackboard::trial
