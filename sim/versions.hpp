// Versions of entities. A job that arrives later is a newer version, and a `set` effect writes the version of
// its attempt into a cell (entities.hpp). That is the job's own version, or the one that the attempt fetched.
#pragma once

#include <cstdint>

#include "sim/ids.hpp"

namespace ackboard {

class Simulation;
struct BoardStep;
struct EntityColumn;

// Makes the job the newest version of its entity. Precondition: Board::tracks_arrivals.
void note_arrival(Simulation& simulation, PartId producer, JobId job);

// Gives the delivery's attempt the newest version of its entity. `step` is a `fetch`.
void fetch_version(Simulation& simulation, const BoardStep& step, std::uint32_t delivery);

enum class EntityWrite : std::uint8_t {
  same,       // the entity had this version already, or the job has no entity
  newer,      // the write replaced an older version
  overwrote,  // the write replaced a newer version
  skipped,    // the write was conditional, and the entity has a newer version
};
// Decides a `set` write without making it, as a statement does before its transaction commits.
EntityWrite prepare_write(Simulation& simulation, const BoardStep& step, std::uint32_t delivery);
EntityWrite write_entity(Simulation& simulation, const BoardStep& step, std::uint32_t delivery);

// Whether the cell of that effect has the job's version or a later one.
bool has_version_of(const Simulation& simulation, JobId job, std::uint8_t effect);

// Whether the entity's value is older than the newest accepted job that was to set it.
bool is_stale(const Simulation& simulation, const EntityColumn& column, std::uint32_t entity);

}  // namespace ackboard
