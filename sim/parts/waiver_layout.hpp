// Finds the effects that count as applied when `newer` skips a step; see sim/waivers.hpp.
#pragma once

#include "sim/board.hpp"

namespace ackboard {

// Fills BoardStep::waives. Precondition: Board::tests_newer.
void lay_out_waivers(Board& board);

}  // namespace ackboard
