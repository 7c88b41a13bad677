// A design can pass only because a raised timer or limit outlasts the faults that the search assumes.
#pragma once

#include <optional>
#include <vector>

#include "verdict/repair/remedy.hpp"

namespace ackboard {

// Assumptions under which faults outlast every timer and number of attempts that the changes raise. Nothing
// if they raise none. `assumed` has a value in each member.
std::optional<Assumptions> outlasting_assumptions(const Board& before, const Board& after,
                                                  const std::vector<Remedy>& changes,
                                                  const Assumptions& assumed);

}  // namespace ackboard
