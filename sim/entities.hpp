// Entities: when users state them, their jobs are events about N entities in turn, and a later job is a newer
// version. Each `set` effect has one value per entity, which is the number of the job that wrote it last.
#pragma once

#include <cstdint>

#include "sim/ids.hpp"

namespace ackboard {

class Board;
class Simulation;
struct BoardStep;
struct Part;

// The number that selects the job's partition or message group: that of its entity, or else its own.
std::uint32_t ordering_key(const Board& board, JobId job);

enum class EntityWrite : std::uint8_t {
  same,       // the entity had this version already, or the job has no entity
  newer,      // the write replaced an older version
  overwrote,  // the write replaced a newer version
  skipped,    // the write was conditional, and the entity has a newer version
};
EntityWrite write_entity(Simulation& simulation, const BoardStep& step, JobId job);

// Counts the entities of these users for which some value is older than their newest accepted job.
std::uint64_t count_stale_entities(const Simulation& simulation, const Part& users);

}  // namespace ackboard
