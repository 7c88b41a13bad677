// What has taken a job off the course of its case, apart from what its effects show. Only a board of services
// keeps this.
#pragma once

#include <cstddef>
#include <cstdint>

#include "sim/ids.hpp"

namespace ackboard {

class Simulation;

inline constexpr std::size_t kMostFollowers = 31;

// An `on_giving_up` has begun for the job, or a scan has selected it.
void note_recovery(Simulation& simulation, JobId job);
bool has_had_recovery(const Simulation& simulation, JobId job);

// The user of a later message was told that it failed. `follower` is its producer's place in Part::followers.
void note_failed_follower(Simulation& simulation, JobId job, std::size_t follower);
bool has_failed_follower(const Simulation& simulation, JobId job, std::size_t follower);

}  // namespace ackboard
