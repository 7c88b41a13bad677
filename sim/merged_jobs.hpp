// A handler may skip a job because another job holds the key of their entity. The skipped job is *merged*,
// and not lost, once a handler has fetched and written its version or a later one. Both functions need
// Board::merges_jobs.
#pragma once

#include <cstdint>
#include <span>

#include "sim/ids.hpp"

namespace ackboard {

class Simulation;
struct BoardStep;

// `skipped` are the steps that the delivery's handler leaves out.
void await_merge(Simulation& simulation, std::uint32_t delivery, std::span<const BoardStep> skipped,
                 EntryId cause);

// Merges the skipped jobs of the writer's entity whose versions the step's cell now has.
void merge_skipped_jobs(Simulation& simulation, JobId writer, const BoardStep& step, EntryId cause);

}  // namespace ackboard
