// Keeps the faults of a scenario in step with an edit of its board.
#pragma once

#include <cstddef>

#include "io/document/document.hpp"

namespace ackboard {

// Removes each fault of `edited` that names a replica, link, step or job that the edit took away, and returns
// their number. A fault of a part's first replica moves to the part if that is the only replica left. Errors
// that a fault already had in `before` stay for its author to correct. Neither scenario has variants.
std::size_t remove_stale_faults(const Node& before, Node& edited);

}  // namespace ackboard
