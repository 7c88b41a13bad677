// Moves a counterexample from one design to a changed one.
#pragma once

#include <optional>
#include <vector>

#include "sim/board.hpp"

namespace ackboard {

// Nothing if the place or the step of a fault is gone.
std::optional<std::vector<Injection>> carried_over(std::vector<Injection> faults, const Board& from,
                                                   const Board& to);

}  // namespace ackboard
