// A change can make a search pass merely because no run gets to the faulty code any more. That is no repair.
#pragma once

#include <string>

#include "sim/board.hpp"
#include "sim/reach.hpp"

namespace ackboard {

// Names a compensation or a scan that the original's search reached and the changed design's did not. Empty
// if there is none.
std::string recovery_out_of_reach(const Board& original, const Reach& before, const Board& changed,
                                  const Reach& after);

// Whether a condition that the original lacks kept its step from ever running.
bool has_disabled_step(const Board& original, const Board& changed, const Reach& after);

}  // namespace ackboard
