// Totals, such as a balance. If users state an `amount`, each of their entities has a total for each effect
// that adds. All their jobs have the same amount, so a total is stored as the number of amounts in it.
#pragma once

#include <cstdint>

#include "sim/ids.hpp"
#include "sim/state_hasher.hpp"

namespace ackboard {

class Board;
struct BoardStep;
struct Part;
struct Tally;

struct TotalRow {
  std::int32_t amounts = 0;
  bool was_below_minimum = false;

  void hash(StateHasher& to) const { to.add(amounts, was_below_minimum); }
};
static_assert(sizeof(TotalRow) == 8);

bool has_total(const Board& board, JobId job, std::size_t effect);
// The place in State::totals. Precondition: has_total().
std::size_t total_place(const Board& board, JobId job, std::size_t effect);
std::int64_t total_value(const Part& users, std::int64_t amounts);

void read_total(Simulation& simulation, JobId job, std::uint32_t delivery, std::size_t effect);
// Whether the total that this delivery read, plus the amount, is at least the minimum.
bool is_enough(const Simulation& simulation, JobId job, std::uint32_t delivery, std::size_t effect);

struct TotalWrite {
  bool loses_update = false, is_below_minimum = false;
};
TotalWrite write_total(Simulation& simulation, const BoardStep& step, JobId job, std::uint32_t delivery,
                       std::int32_t amounts);

// How many amounts the total should have at the end of the run. `first` is the first job of its entity.
std::int32_t expected_amounts(const Simulation& simulation, JobId first, std::size_t effect);
void count_totals(const Simulation& simulation, const Part& users, Tally& tally);

}  // namespace ackboard
