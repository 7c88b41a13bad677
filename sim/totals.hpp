// Totals, such as a balance. If a producer states an `amount`, each of its entities has a total for each
// effect that adds. A total is stored in a cell (entities.hpp), as its change since the opening.
#pragma once

#include <cstdint>

#include "sim/ids.hpp"
#include "sim/state_hasher.hpp"

namespace ackboard {

class Board;
struct BoardStep;
struct EntityColumn;

struct TotalRow {
  std::int64_t change = 0;
  bool was_below_minimum = false;

  void hash(StateHasher& to) const { to.add(change, was_below_minimum); }
};
static_assert(sizeof(TotalRow) == 16);

bool has_total(const Board& board, JobId job, std::size_t effect);

// The TotalRow::change that the step leaves if it finds `before`.
std::int64_t change_after(Simulation& simulation, const BoardStep& step, std::uint32_t delivery,
                          std::int64_t before);
// Whether the total that the attempt read for this condition, plus the amount, is at least the minimum.
bool is_enough(Simulation& simulation, const BoardStep& condition, std::uint32_t delivery);

struct TotalWrite {
  bool loses_update = false, is_below_minimum = false;
};
TotalWrite write_total(Simulation& simulation, const BoardStep& step, std::uint32_t delivery);

// The TotalRow::change that the entity should have at the end of the run.
std::int64_t expected_change(const Simulation& simulation, const EntityColumn& column, std::uint32_t entity);

}  // namespace ackboard
