// In which order people read the parts of a board: users first, then whatever their jobs come to.
#pragma once

#include <cstddef>
#include <vector>

#include "sim/board.hpp"

namespace ackboard {

// How many links lie between the users and each part, by the shortest way that messages and requests take.
std::vector<std::size_t> ranks_of(const Board& board);

}  // namespace ackboard
