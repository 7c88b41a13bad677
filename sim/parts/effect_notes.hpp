// Effect steps that are valid, but probably not what their author meant. Each function returns an empty
// sentence for any other step.
#pragma once

#include "sim/board.hpp"

namespace ackboard {

// The step applies an effect that an earlier subscription applies too, which no measure counts as a
// duplicate.
Sentence doubt_about_second_subscription(const Board& board, const BoardHandler& consumer,
                                         const BoardStep& step);

// The step's error ends the handler before work that follows it.
Sentence doubt_about_swallowed_error(const Board& board, const BoardHandler& consumer, const BoardStep& step);

}  // namespace ackboard
