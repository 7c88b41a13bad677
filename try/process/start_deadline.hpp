// The time that a consumer has to start. Time in which it computes or waits for a processor does not count,
// because a busy machine makes that part several times longer.
#pragma once

#include <algorithm>

#include "try/core/timeouts.hpp"

namespace ackboard::trial {

class StartDeadline {
 public:
  StartDeadline(Elapsed now, Millis allowed)
      : sampled_at_(now), end_(now + allowed), latest_end_(now + kMostExtension * allowed) {}

  // `is_running` is called at most ten times per second.
  bool has_passed(Elapsed now, const auto& is_running) {
    if (now - sampled_at_ >= Timeouts::kPoll) {
      if (is_running()) end_ = std::min(latest_end_, end_ + (now - sampled_at_));
      sampled_at_ = now;
    }
    return now >= end_ && (now == sampled_at_ || now >= latest_end_);
  }

 private:
  static constexpr int kMostExtension = 6;

  Elapsed sampled_at_, end_, latest_end_;
};

}  // namespace ackboard::trial
