// Finds the settings that would keep a run from its goal if only the limit that delayed its job were relaxed.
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

// `queue` is the one in which the job waited, and `run` the length of the run. The goal needs `speed_percent`
// of its speed.
std::vector<TiedLimit> tied_limits(const Board& board, TimeUse limit, QueueId queue, Duration run,
                                   std::int64_t speed_percent);

}  // namespace ackboard
