// Judges a trial that meant to skip idle time and could not. These functions are pure.
#pragma once

#include "try/core/compare/run_clock.hpp"
#include "try/core/judge/deadlines.hpp"

namespace ackboard::trial {

bool has_lost_clock(const History& history, const Run& run);

// Whether the clock was lost, and the run would otherwise have waited for timers that can finish its work.
bool lacks_skipped_wait(const History& history, const Run& run);

// How far the latest time in the rows of the run's unfinished payments lies ahead, or 0.
Millis lease_left_in(const History& history, const Run& run, const std::vector<RowChange>& rows,
                     const RunClock& clock);

// The work that a finished run has left, and that is probably a retry. A log row with an expiry is none.
std::vector<LeftWork> stored_retries(const History& history, const Run& run);

// Sets what the advice needs about the clock and the leases, and notes why the clock was lost.
void describe_lost_clock(const TrialOptions& options, const History& history, TrialAnswer& answer);

std::string real_time_note(const std::string& reason);
// Such as "--wait 6min". For a lease of 0, which is an unknown one, this gives only the option.
std::string wait_to_outlast(Millis lease);

}  // namespace ackboard::trial
