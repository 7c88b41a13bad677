// Resolves and checks what handlers say about order: `requires`, `only_if`, and the users' `entities`. These
// refer to the effects of other consumers, so they run after every part is laid out.
#pragma once

#include <vector>

#include "sim/board.hpp"

namespace ackboard {

// Sets BoardStep::required.
void lay_out_orders(Board& board, std::vector<BoardProblem>& problems);

}  // namespace ackboard
