// Turns the deviations of a run into damage. A contract says which ones are none. Without one, those that may
// be harmless are questions, which the run's result and its waits leave out.
#pragma once

#include "try/core/compare/damage.hpp"
#include "try/core/compare/deviation.hpp"

namespace ackboard::trial {

// Both include what came only after the wait for it had ended.
Deviations unaccepted_deviations(const History& history, const Run& run);
Deviations damaging_deviations(const History& history, const Run& run);
Difference difference_of(const Deviation& deviation);

// Adds the job's part of the deviations in requests, messages and mails.
void add_sent_damage(const History& history, const Deviations& damaging, const Job& job, Damages& damages);
Differences store_differences(const History& history, const Run& run, const Deviations& damaging);
// What the job lacks and may still get.
MissedEffects awaited_changes(const History& history, const Job& job, bool knows_rows);

}  // namespace ackboard::trial
