// Judges the end state of a run: its operations at the provider, its messages, the effects that the user
// named, and its changes in the stores.
#pragma once

#include "try/core/compare/damage.hpp"

namespace ackboard::trial {

// Sets the outcome and the harms if something is wrong. Returns the differences in the stores, clear ones
// first.
Differences judge_end_state(const History& history, const Run& run, TrialRow& row);
// Makes a run that has passed so far inconclusive, if it did something that cannot be judged.
void judge_open_questions(const TrialOptions& options, const History& history, const Run& run,
                          const Differences& differences, TrialRow& row);

std::string state_text(const std::string& name, const Job& job);

// Names the wrong values of a run. It is empty if the run has other damage too, such as a duplicate row.
std::set<std::string> only_wrong_values(const History& history, const Run& run);
// The first control run after this one, or else the last one before it. It may be null.
const Run* control_of(const History& history, const Run& run);
// Makes a failure inconclusive if its values are also wrong without a fault.
void compare_with_control(const History& history, const Run& run, TrialRow& row);

// Says so if the related payments changed no common row, because their races then show nothing.
void note_unshared_account(const History& history, TrialAnswer& answer);

}  // namespace ackboard::trial
