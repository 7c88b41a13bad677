// Judges the end state of a trial with a contract: each deviation that the contract does not accept is
// damage.
#pragma once

#include <memory>

#include "try/core/compare/deviation.hpp"
#include "try/core/compare/end_state.hpp"

namespace ackboard::trial {

std::unique_ptr<EndState> contract_state(const History& history, const Run& run);

// Includes what came only after the wait for it had ended.
Deviations unaccepted_deviations(const History& history, const Run& run);
Difference difference_of(const Deviation& deviation);

// Whether an entry of Job::missed stands for a message to a broker.
bool is_missed_message(const History& history, const std::string& key);

}  // namespace ackboard::trial
