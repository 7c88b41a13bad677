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

  // Bit i is set if step i of the part conflicts with a step of the other part, or with its scan. A commit
  // counts as the writes of its transaction.
  [[nodiscard]] std::uint32_t steps(std::size_t part, std::size_t other) const {
    return steps_[kinds_[part] * count_ + kinds_[other]];
  }

  // Whether the handlers of two different queues conflict.
  [[nodiscard]] bool has_rivals() const { return has_rivals_; }

 private:
  std::vector<std::size_t> kinds_;  // by part; replicas have the same
  std::size_t count_ = 0;
  std::vector<std::uint32_t> steps_;
  bool has_rivals_ = false;
};

}  // namespace ackboard
