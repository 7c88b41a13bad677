// A list of durations that takes four bytes for each, as long as none exceeds 4.29 s.
#pragma once

#include <cassert>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/inlining.hpp"
#include "sim/time.hpp"

namespace ackboard {

class Latencies {
 public:
  // Keeps the memory, so that a later run allocates nothing.
  void clear(std::size_t capacity) {
    low_.clear();
    high_.clear();
    low_.reserve(capacity);
    high_.reserve(capacity);
  }

  ACKBOARD_INLINE void push_back(Duration latency) {
    const auto bits = static_cast<std::uint64_t>(latency.count());
    low_.push_back(static_cast<std::uint32_t>(bits));
    if (bits >> 32U == 0) return;
    if (high_.size() + 1 < low_.size()) high_.resize(low_.size() - 1);
    high_.push_back(static_cast<std::uint32_t>(bits >> 32U));
  }

  [[nodiscard]] std::size_t size() const { return low_.size(); }
  [[nodiscard]] bool empty() const { return low_.empty(); }
  Duration operator[](std::size_t at) const {
    assert(at < size());
    const std::uint64_t high = at < high_.size() ? high_[at] : 0;
    return Duration{static_cast<std::int64_t>(high << 32U | low_[at])};
  }

 private:
  std::vector<std::uint32_t> low_, high_;  // `high_` ends with the last long duration
};

}  // namespace ackboard
