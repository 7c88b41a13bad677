// Tries single faults in other timings than the one in which the search enumerates them:
//
// - between any two events, where no injection point is (probes.hpp);
// - with shorter durations than assumed, just past each timer (timers.hpp), and with a late retry or redrive;
// - in the interleavings of two attempts of one job (races.hpp);
// - while an attempt is paused whose message a later acknowledgment or offset commit covers;
// - while a store works on a write of the process that crashes or disconnects;
// - after a claim that a pause has delayed, so that it is still there at the redelivery.
#pragma once

#include <vector>

#include "sim/search/probes.hpp"

namespace ackboard {

// The result does not depend on options.threads. `cycle` may be null.
SearchResult search_timings(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options,
                            const JobCycle* cycle);

}  // namespace ackboard
