// The limit on the size of a board that `trace` and `compare` accept.
#pragma once

#include <string>

#include "explain/playback/recording.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {

// Returns the error message for a board with too many jobs to trace, or an empty text.
inline std::string trace_limit_error(const Board& board) {
  if (board.jobs <= kMostShownJobs) return {};
  return "this board has " + rounded_text(Quantity::count, board.jobs) + " jobs, but a trace is limited to " +
         rounded_text(Quantity::count, kMostShownJobs) + "; lower \"jobs\" with --set";
}

}  // namespace ackboard
