// Counts the measures of undos and totals a second time, from the trace alone.
#pragma once

#include "tests/support/trace_measures.hpp"

namespace ackboard {

// The other second counts assume that every step runs and that every effect stays.
bool has_detours(const Board& board);

// It leaves out the measures that a run that was cut short does not show.
TraceMeasures standing_measures(std::span<const Entry> trace, const Board& board, const Tally& tally);

}  // namespace ackboard
