// What a trial's options demand of the consumer, so that a weaker trial cannot pass against a baseline.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// Stands between an option and its amount in a check that a larger amount also meets.
inline constexpr std::string_view kAtLeast = " at least ";

// Fills in all but the failures. The texts have no command, address or payload, which could be a secret.
TrialSummary demands_of(const TrialOptions& options, const History& history);

}  // namespace ackboard::trial
