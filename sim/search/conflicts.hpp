// Two steps *conflict* if one writes an effect, a status or a key that the other tests or writes. Steps of
// one job that do not conflict give the same result in either order.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/board.hpp"

namespace ackboard {

class Conflicts {
 public:
  explicit Conflicts(const Board& board);

  // Bit i is set if step i of the handler conflicts with a step of the other one. A commit counts as the
  // writes of its transaction.
  [[nodiscard]] std::uint32_t steps(const BoardHandler& handler, const BoardHandler& other) const {
    return steps_[row_of(handler) * columns_ + row_of(other)];
  }
  // The same for the handlers at two points, which have deliveries.
  [[nodiscard]] std::uint32_t steps(const FaultPoint& point, const FaultPoint& other) const {
    return steps(*board_.handler_at(point), *board_.handler_at(other));
  }
  // The same for the scan of a scheduler.
  [[nodiscard]] std::uint32_t steps(const BoardHandler& handler, PartId scheduler) const;
  // Whether the handlers of two different subscribers conflict.
  [[nodiscard]] bool has_rivals() const { return has_rivals_; }

 private:
  [[nodiscard]] std::size_t row_of(const BoardHandler& handler) const {
    return rows_[index(board_.id_of(handler))];
  }

  const Board& board_;
  std::vector<std::size_t> rows_;  // by handler; replicas have the same
  std::size_t columns_ = 0;        // one for each row, and then one for each scheduler
  std::vector<std::uint32_t> steps_;
  bool has_rivals_ = false;
};

}  // namespace ackboard
