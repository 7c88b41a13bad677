// Says what the comparison covered, and which writes it could not check.
#pragma once

#include "try/core/compare/standard.hpp"

namespace ackboard::trial {

// The writes that could not be compared, or that no fault could reach.
Deviations unread_writes(const History& history);
// Fills in `compared` and `ignored`.
void add_coverage(const TrialOptions& options, const History& history, TrialAnswer& answer);
bool compares_stores(const Standard& standard);

}  // namespace ackboard::trial
