// The durations at which a board's behavior can change, and the fault durations that a search tries around
// them.
#pragma once

#include <vector>

#include "sim/assumptions.hpp"
#include "sim/simulation.hpp"

namespace ackboard {

// Sorted: every duration parameter that has an effect on this board, call timeouts, and heartbeat timeouts.
std::vector<Duration> timers_of(const Board& board);

// Sorted: a duration just past each timer, for those between `shortest` and `longest`, both excluded.
std::vector<Duration> just_past(const std::vector<Duration>& timers, Duration shortest, Duration longest);

// Runs the simulation while a fault lasts. Returns shorter durations that end just before and just after each
// *deadline* on the way: an expiry or an event that comes after a wait. Of a regular series it takes the
// first few.
// After a deadline, a duration ends in each of the next `waits` waits.
std::vector<Duration> durations_around_deadlines(Simulation& simulation, Time start, const Injection& fault,
                                                 int waits);

// The situation hash, with where the next expiry and the ends of new faults fall among the pending events.
std::uint64_t situation_of(const Simulation& simulation, const Assumptions& assumed);

// A gap between two events that is longer than this is a wait, and not a message on its way.
Duration shortest_wait(const Board& board);
inline Duration edge_of(Duration gap) { return std::min<Duration>(gap / 10, 1s); }

// How long the key that this step writes lives, if the step writes one outside any transaction, in a cache or
// as a claim. Otherwise kEndless.
Duration marker_lifetime(const Board& board, const BoardStep& step);

// The first time after `after` at which a key, a claim or a deduplication window expires. No event marks it.
Time next_expiry(const Simulation& simulation, Time after, bool with_windows = true);
// kEndless if no broker expires messages.
Duration shortest_time_to_live(const Board& board);

// Returns a round time between `after` and `before`, both excluded, or `after` if there is none.
Time round_time_between(Time after, Time before);

}  // namespace ackboard
