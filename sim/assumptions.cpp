#include "sim/assumptions.hpp"

#include <algorithm>

#include "sim/board.hpp"

namespace ackboard {

Assumptions with_defaults(Assumptions stated, const Board& board) {
  if (!stated.outage) stated.outage = kUsualRestart;
  // This outlasts every lease and the default timeout of a call (10 s), but not all of the call's retries.
  if (!stated.pause) stated.pause = std::min(sum_of(board.longest_hold, 15s), kLongestDuration);
  if (!stated.retry_within) stated.retry_within = 10min;
  if (!stated.redrive_within) stated.redrive_within = 10min;
  return stated;
}

}  // namespace ackboard
