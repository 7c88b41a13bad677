// The damage that the first run shows, although it has no fault.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// What went wrong, by place: a payment that was charged twice, or a message that was lost.
std::map<std::string, PlainDamage> damage_without_fault(const History& history);
// The story of that damage. The row is empty if there is none.
TrialRow story_without_fault(const History& history);

}  // namespace ackboard::trial
