// Finds the settings that are as tight as the limit that delayed a job. Relaxing that limit alone would not
// help.
#pragma once

#include <string_view>
#include <vector>

#include "explain/time/time_use.hpp"
#include "sim/board.hpp"

namespace ackboard {

struct TiedLimit {
  PartId part{};
  std::string_view setting;
};

// `queue` is the one in which the job waited, and `run` the length of the run.
std::vector<TiedLimit> tied_limits(const Board& board, TimeUse limit, QueueId queue, Duration run);

}  // namespace ackboard
