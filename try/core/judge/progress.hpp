// Judges whether the consumer kept working, and whether a run tested its faults. These functions are pure.
#pragma once

#include "try/core/history.hpp"
#include "try/core/judge/finding.hpp"

namespace ackboard::trial {

// Adds to the finding on the run's effects. A stuck run never stays a pass.
RunFinding judge_progress(const History& history, const Run& run, const SourceKind& source,
                          const RunFinding& effects);

inline constexpr const char* kUnnamedStepMissed =
    "some steps that name no payment (your worker did not take them again)";

// These two take a row whose effects and progress are judged.
// The entry for "Not tested", or an empty string if the row is a result.
std::string gap_in(const TrialOptions& options, const History& history, const Run& run, const TrialRow& row);
// Returns nothing for a gap, a burst that passed, and a run that only prepared the one of --fault. A gap
// whose end state has damage is inconclusive instead.
std::optional<TrialRow> reported_row(const TrialOptions& options, const History& history, const Run& run,
                                     TrialRow row);

// A run in which the consumer stopped prevents a pass, even if reported_row() has no row for it.
void doubt_unjudged_run(const Run& run, TrialAnswer& answer);

}  // namespace ackboard::trial
