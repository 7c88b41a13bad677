// Judges a history. All of these functions are pure.
#pragma once

#include <expected>

#include "try/core/compare/runs.hpp"

namespace ackboard::trial {

// Whether a job of the first run has done anything that later runs can be compared with, and the error if
// not.
bool has_effect(const TrialOptions& options, const History& history, const Job& job);
std::string nothing_to_compare(const History& history);
// Whether a relay may still have the main part of that job's work ahead.
bool awaits_effect(const TrialOptions& options, const History& history, const Job& job);
// Whether the fault-free runs so far leave open what a payment changes in the stores.
bool needs_fault_free_run(const History& history);
Baseline baseline_of(const TrialOptions& options, const History& history);
// Fails unless the fault-free run processed each job exactly once, because faults would then show nothing.
std::expected<void, std::string> check_baseline(const History& history);

// Whether a fresh payment lacks a step of the fault-free run. A source must not rescue such a payment with a
// restart or a timeout, which would hide a lock that the fault has leaked.
bool is_stalled_fresh_payment(const History& history, const Job& job);
// Whether the first of two related payments went as usual, so that the run says something about the second.
bool accepts_account(const History& history, const Run& related);
bool has_late_rows(const History& history, const Run& run);
// These three serve while the trial runs. They ignore rows unless those come late, because counting is slow.
MissedEffects missing_effects(const History& history, const Job& job);
bool has_wrong_effects(const History& history, const Run& run);
bool has_failure(const History& history);

// These need the rows of the finished runs to be counted.
// Returns nothing for a run that could not test its fault, or a concurrent run that did not fail.
std::optional<TrialRow> row_of(const TrialOptions& options, const History& history, const Run& run);
// The entry for "Not tested", or an empty string if the run tested its fault.
std::string gap_of(const TrialOptions& options, const History& history, const Run& run);
// The known failures of --baseline do not count.
bool has_counted_failure(const TrialOptions& options, const History& history);

// Fills in everything except `faults` and how the trial ended, which the runner knows.
TrialAnswer check_history(const TrialOptions& options, const History& history);
// The last step of check_history(): lists the gaps in the trial, so that a pass is not mistaken for a proof.
void add_notes(const TrialOptions& options, const History& history, TrialAnswer& answer);

}  // namespace ackboard::trial
