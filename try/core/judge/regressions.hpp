// Compares a trial with the known failures of --baseline, and sums it up for a later trial.
#pragma once

#include "try/core/compare/deviation.hpp"
#include "try/core/history.hpp"

namespace ackboard::trial {

// The doubt of a trial that had to end before its plan did. No baseline excuses it.
inline constexpr const char* kCannotGoOn = "a failure kept the remaining faults from running";

// Sets TrialRow::is_known, and moves the known damage of a new failure to TrialRow::accepted_damage.
void mark_if_known(const TrialOptions& options, TrialRow& row);
// Whether the baseline accepts a failure or an unclear result in that table or column, after such a fault.
bool is_known_difference(const TrialOptions& options, const Run& run, const Deviation& deviation);

// `rows` has every judged run, also the bursts that the answer leaves out.
void compare_with_known(const TrialOptions& options, const History& history,
                        const std::vector<TrialRow>& rows, TrialAnswer& answer);

}  // namespace ackboard::trial
