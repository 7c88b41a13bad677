// Entities, such as accounts or orders. If a producer states them, its jobs are about N entities in turn.
// A *cell* is one entity's part of an EntityColumn. It has a total (totals.hpp) or a version (versions.hpp).
#pragma once

#include <cstdint>

#include "sim/board.hpp"

namespace ackboard {

class Simulation;
struct Tally;

// The job's entity among those of its group, from 0. Precondition: its producer has entities.
std::uint32_t entity_in_group(const Board& board, JobId job);
// The job's entity among all of the board. Precondition: its producer has entities.
std::uint32_t entity_of(const Board& board, JobId job);
// The cell that this effect of the job writes. Precondition: its producer has entities.
std::size_t cell_of(const Board& board, JobId job, std::size_t effect);

bool have_same_entity(const Board& board, JobId one, JobId other);

// The number that selects the job's partition or message group: that of its entity, or else its own.
std::uint32_t ordering_key(const Board& board, JobId job);

// Calls `visit(job, effect)` for each job of the entity whose effect in this column has the property.
template <class Visit>
void for_each_writer(const Board& board, const EntityColumn& column, std::uint32_t entity,
                     bool Effect::*property, Visit visit) {
  for (const auto& [producer, effect] : column.writers) {
    const Part& users = board.parts[index(producer)];
    if (!(board.effects_of_source(users)[effect].*property)) continue;
    for (std::uint32_t at = entity; at < users.jobs; at += users.entities)
      visit(JobId{static_cast<std::uint32_t>(users.first_job) + at}, effect);
  }
}

// What the delivery's attempt has read into a BoardStep::read_column, or 0. Column 0 belongs to waivers.cpp.
// The next call invalidates the reference.
std::int64_t& read_by(Simulation& simulation, std::uint32_t delivery, std::uint8_t column);

// Adds the stale entities and the wrong totals to the tally. Only Simulation::finish() may call it.
void count_entities(const Simulation& simulation, Tally& tally);

}  // namespace ackboard
