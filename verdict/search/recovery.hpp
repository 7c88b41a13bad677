// Makes a board's recovery run. One or two short faults rarely use up a message's attempts or last until a
// scan, so the other stages would pass a compensation or a sweeper without having run it.
#pragma once

#include "verdict/search/forced_faults.hpp"

namespace ackboard {

// Whether search_recovery() has anything to try.
bool has_recovery(const Variant& variant);

// Tries these at the first job of each producer and case, and at the first job of each other branch:
// - a step that fails at every delivery until its message is given up, or until a scan;
// - a charge that is declined for good or until each retry, as `failing` says;
// - a step that pauses until a scan has selected its job, and until each event that follows from that;
// - the other faults that end at a periodic timer (timer_meetings.hpp);
// - a delivery that the job's other messages overtake (held_messages.hpp).
// After each, and without any fault, it races the handlers that conflict (conflict_races.hpp).
// With two faults, it adds each fault to the first three, and lets each step of the recovery fail in the same
// way.
// `has_cut_races` becomes true if the limit on work kept two conflicting handlers from meeting.
SearchResult search_recovery(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options,
                             FailingSteps failing, bool* has_cut_races = nullptr);

}  // namespace ackboard
