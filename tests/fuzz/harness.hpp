// What all fuzzers share: the checks of a run, the share of right boards, and what is shown of a failure.
#pragma once

#include <cstddef>
#include <string>

#include "io/scenario/scenario.hpp"

namespace ackboard {

// One input. A fuzzer that mostly makes wrong boards tests the reader's first lines and little else, so the
// shares are printed at the end, and fewer than half is a failure.
void count_input(bool is_valid);

// Keeps what the bytes stand for, for the message of a failure. It is printed at once where one input is run
// again: `ackboard_fuzz_scenario crash-1234`.
void note_input(std::string text);
void note_problems(const std::vector<Problem>& problems);

// Prints the input and ends the process, so that the fuzzer saves the bytes.
[[noreturn]] void fail(const std::string& sentence);

// Whether a run takes no longer than a moment: a burst of a million jobs is one event.
bool is_small(const Board& board);

// Runs each small variant twice, with a small limit of events: the books balance, every measure
// follows from the trace, and the second run is the first.
void check_runs(const Scenario& scenario);

}  // namespace ackboard
