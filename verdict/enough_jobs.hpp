// Some bugs need several jobs at once, such as a full batch or a delivery tag that is used again.
#pragma once

#include <cstdint>
#include <optional>

#include "verdict/search/scopes.hpp"

namespace ackboard {

inline constexpr std::uint32_t kMostAddedJobs = 1000;

// A burst of jobs that fills every batch, reuses every counter and is about one entity. Nothing if the
// variant's own traffic does that already, or if it has faults of its own.
std::optional<Scope> scope_with_enough_jobs(const Variant& variant, std::uint64_t seed);

// The smallest burst whose first and last job share an entity, a partition or a consumer. Nothing if the
// board's jobs have nothing in common, or if it has faults of its own.
std::optional<Scope> scope_of_two_jobs(const Variant& variant);

// How many jobs race for an entity. With a minimum, two get their amount and a third is one too many.
// Producers that share entities get their three jobs one producer at a time; see rival_scopes.hpp.
inline constexpr std::uint32_t kJobsForOneTotal = 3;
inline std::uint32_t jobs_of_one_entity(const Board& board) {
  return board.has_minimum && !board.shares_entities ? kJobsForOneTotal : 2;
}

}  // namespace ackboard
