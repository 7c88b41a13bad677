// Random boards with webhook senders, caches, claims, time limits, entities, latencies and load limits.
#pragma once

#include <cstdint>

#include "tests/support/random_boards.hpp"

namespace ackboard {

// The first number of this family of boards.
inline constexpr std::uint64_t kDesigns = 2 * kPauses;

// The first number of the boards of random_services().
inline constexpr std::uint64_t kServices = 2 * kDesigns;

// Returns the board of that number, from the family to which the number belongs.
BoardDraft random_design(std::uint64_t number);

}  // namespace ackboard
