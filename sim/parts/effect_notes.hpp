// Notes on steps whose effects are probably not what their author meant.
#pragma once

#include "sim/board.hpp"

namespace ackboard {

// A note on the consumer's handler. Empty if the step looks right.
Sentence doubt_about_effect(const Board& board, const Part& consumer, const BoardStep& step);

}  // namespace ackboard
