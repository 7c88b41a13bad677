// Tells a paused handler from slow work. The trace records both as What::slowed.
#pragma once

#include "sim/board.hpp"
#include "sim/entry.hpp"

namespace ackboard {

// The fault (`slow` with `before`) that paused the handler at this entry. Returns null for any other entry,
// and if another `slow` fault could have caused it too.
const Fault* pause_at(const Board& board, const Entry& entry);

}  // namespace ackboard
