// Notes on entities that are probably not what their author meant. Each is empty if all looks right.
#pragma once

#include "sim/board.hpp"

namespace ackboard {

// ParamSpec::in_vain of a producer's `entities`.
Sentence doubt_about_sharing(const Board& board, std::size_t producer);

Sentence doubt_about_entity_step(const Board& board, const BoardHandler& consumer, const BoardStep& step);

}  // namespace ackboard
