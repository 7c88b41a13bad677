// Names the requests that explain each run, and their lines in the consumer's code. This does no I/O.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

// The request of a line that is no event. Its text says what would give a failure its lines of code.
inline constexpr const char* kAdviceOnLines = " advice";

using StepKey = std::pair<MomentKind, std::string>;
inline StepKey step_key(const StoryLine& line) { return {line.moment.value_or(Moment{}).kind, line.request}; }
// Whether the line is a request for whose response the consumer may wait.
bool is_own_request(const StoryLine& line, const SourceKind& source);
// The steps of a run without faults whose lines a report would show.
std::vector<StoryLine> steps_to_locate(TrialAnswer answer, std::vector<StoryLine> story);

// Sets TrialRow::places and StoryLine::location, and adds that advice to the notes of a failed trial.
void add_places(TrialAnswer& answer, std::vector<LocatedRun> runs);

}  // namespace ackboard::trial
