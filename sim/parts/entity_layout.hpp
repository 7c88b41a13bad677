// Finds which producers share entities, and lays out the totals and values of those entities.
#pragma once

#include <vector>

#include "sim/board.hpp"

namespace ackboard {

// Fills Board::entity_groups. This runs after the producers are laid out.
void group_entities(Board& board, std::vector<BoardProblem>& problems);

// Fills EntityGroup::columns, and decides which of them are rows that a write locks. It needs
// BoardStep::effect.
void lay_out_cells(Board& board);

// Connects each step to the `read` or `fetch` before it, and checks the steps that need entities. This runs
// last.
void lay_out_entity_steps(Board& board, std::vector<BoardProblem>& problems);

}  // namespace ackboard
