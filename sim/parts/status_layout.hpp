// Checks and lays out the statuses of a board (statuses.hpp).
#pragma once

#include <vector>

#include "sim/board.hpp"

namespace ackboard {

bool writes_status(const BoardHandler& handler);

// Adds kFirstStatus to the effects of the jobs that have a status, and reserves their rows.
void add_first_statuses(Board& board);

// Fills in BoardStep::from. It reports unknown statuses, and steps that treat a status as an ordinary effect.
void resolve_guards(Board& board, std::vector<BoardProblem>& problems);

// Fills in EndRules::statuses of the group, and BoardStep::transition.
void lay_out_transitions(Board& board, GroupId group, std::vector<BoardProblem>& problems);

}  // namespace ackboard
