// Says what the comparison without names covered, and which writes it could not check.
#pragma once

#include "try/core/compare/standard.hpp"

namespace ackboard::trial {

// The writes that could not be compared, or that no fault could reach.
Deviations unread_writes(const History& history);
// Fills in `compared` and `ignored` for a trial with a contract.
void add_contract_coverage(const TrialOptions& options, const History& history, TrialAnswer& answer);
bool compares_stores(const Standard& standard);

}  // namespace ackboard::trial
