// The durations at which a board's behavior can change, and the fault durations that a search tries around
// them.
#pragma once

#include <vector>

#include "sim/board.hpp"

namespace ackboard {

// Sorted: every duration parameter that has an effect on this board, call timeouts, and heartbeat timeouts.
std::vector<Duration> timers_of(const Board& board);

// Sorted: a duration just past each timer, for those between `shortest` and `longest`, both excluded.
std::vector<Duration> just_past(const std::vector<Duration>& timers, Duration shortest, Duration longest);

// How long the key that this step writes lives, if the step writes one outside any transaction, in a cache or
// as a claim. Otherwise kEndless.
Duration marker_lifetime(const Board& board, const BoardStep& step);

// How long the component keeps an idempotency key. kEndless if it keeps them for ever or has none.
Duration key_lifetime(const Part& part);
// kEndless if no broker expires messages.
Duration shortest_time_to_live(const Board& board);

// Returns a round time between `after` and `before`, both excluded, or `after` if there is none.
Time round_time_between(Time after, Time before);

}  // namespace ackboard
