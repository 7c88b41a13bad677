// The *footprint* of a fault is the set of handlers that it disturbs, and of those that conflict with them.
// Two faults whose footprints do not meet only delay each other, so the pair does no harm that neither does
// alone.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/search/conflicts.hpp"
#include "sim/simulation.hpp"

namespace ackboard {

// Bit i is queue i.
using Footprint = std::uint64_t;
inline constexpr Footprint kWholeBoard = UINT64_MAX;

class Footprints {
 public:
  Footprints(const Board& board, const RunOptions& options);

  // False if every footprint is the whole board, as with one queue or with jobs that may compete.
  [[nodiscard]] bool can_differ() const { return !usual_.empty(); }

  // `run` has ended with that fault alone.
  [[nodiscard]] Footprint of(const Injection& fault, Simulation& run) const;

 private:
  void add_rival(QueueId queue, QueueId rival);
  [[nodiscard]] Footprint around(const Part& part) const;
  [[nodiscard]] Footprint at_place_of(const FaultPoint& point) const;

  const Board& board_;
  std::vector<std::uint32_t> usual_;  // each queue's deliveries without faults
  std::uint64_t usual_effects_ = 0;
  std::vector<Footprint> rivals_;  // by queue, with the queue itself
  Duration slack_ = kEndless;      // two runs that each take less cannot add up to a scan or to `until`
};

}  // namespace ackboard
