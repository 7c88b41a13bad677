// Resolves and checks what handlers say about order: `requires`, `only_if`, and the users' `entities`. These
// refer to the effects of other consumers, so they run after every part is laid out.
#pragma once

#include <vector>

#include "sim/board.hpp"

namespace ackboard {

// Sets BoardStep::required, and marks the effects that set a value.
void lay_out_requirements(Board& board, Part& consumer);
void check_orders(const Board& board, std::vector<BoardProblem>& problems);

}  // namespace ackboard
