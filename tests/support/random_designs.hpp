// Random boards with webhook senders, caches, claims, time limits, entities, latencies and load limits.
#pragma once

#include <cstdint>

#include "tests/support/random_boards.hpp"

namespace ackboard {

// The first number of this family of boards.
inline constexpr std::uint64_t kDesigns = 2 * kPauses;

// Returns the board of that number: a board of this family from kDesigns on, otherwise random_draft(number).
BoardDraft random_design(std::uint64_t number);

}  // namespace ackboard
