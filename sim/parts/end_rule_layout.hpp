// Derives the rules on how a job may end from a board's outcomes and handlers.
#pragma once

#include <vector>

#include "sim/board.hpp"

namespace ackboard {

// Fills JobGroup::end_rules, and checks the names in Board::outcomes. This runs after the steps have their
// effects.
void lay_out_end_rules(Board& board, std::vector<BoardProblem>& problems);

}  // namespace ackboard
