// The length of a board's queues over the time of its run, for the timeline.
#pragma once

#include <cstdint>
#include <vector>

#include "explain/playback/playback.hpp"

namespace ackboard {

struct QueueSample {
  Time at{};
  std::uint32_t messages = 0;  // that all brokers hold, whether they wait or are not acknowledged yet
  bool has_outage = false;     // a part is down
};

// Returns evenly spaced samples from the start of the run to its end.
std::vector<QueueSample> queue_lengths(Playback& playback);

}  // namespace ackboard
