// Tells the harm of a long pause's order of steps from that of the keys which expire during it.
#pragma once

#include <optional>

#include "sim/board.hpp"

namespace ackboard {

// The board on which each key, record and claim that lives longer than `least` lives for `more` longer.
// Nothing if it has none.
std::optional<Board> with_longer_memory(const Board& board, Duration least, Duration more);

}  // namespace ackboard
