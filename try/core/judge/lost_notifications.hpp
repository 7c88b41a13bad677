// A notification is a PUBLISH to Redis or a NOTIFY in PostgreSQL. It may only wake a poller, so its loss
// fails only if the contract lists its channel as an effect. A repeat never fails.
#pragma once

#include "try/core/compare/damage.hpp"

namespace ackboard::trial {

// Starts the name of a channel in a contract.
inline constexpr std::string_view kChannelPrefix = "channel:";

// The channels that each payment notifies without faults.
std::vector<ObservedEffect> notification_effects(const History& history);
// The effects of the contract that the job still lacks.
MissedEffects awaited_notifications(const History& history, const Job& job);
// Returns whether it has added damage.
bool judge_notifications(const History& history, const Run& run, Damages& damages);
// A loss is harmless beside a poller, which finds the work without it. Otherwise only the user knows.
void assume_lost_notifications(const History& history, const SourceKind& source,
                               TrialAssumptions& assumptions);

}  // namespace ackboard::trial
