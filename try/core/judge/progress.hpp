// Judges whether the consumer kept working, and whether a run tested its faults. These functions are pure.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// Takes a row that describes the run's effects. A stuck run never stays a pass.
void judge_progress(const History& history, const Run& run, const SourceKind& source, TrialRow& row);

// The good message that waits behind an unreadable one, or null.
const Job* blocked_job(const Run& run);

// These two take a row whose effects and progress are judged.
// The entry for "Not tested", or an empty string if the row is a result.
std::string gap_in(const TrialOptions& options, const History& history, const Run& run, const TrialRow& row);
// Returns nothing for a gap, a burst that passed, and a run that only prepared the one of --fault. A gap
// whose end state violates a contract, or has a duplicate charge, is inconclusive instead.
std::optional<TrialRow> reported_row(const TrialOptions& options, const History& history, const Run& run,
                                     TrialRow row);

// A run in which the consumer stopped prevents a pass, even if reported_row() has no row for it.
void doubt_unjudged_run(const Run& run, TrialAnswer& answer);

}  // namespace ackboard::trial
