// Checks the columns in which each payment has its own value, such as an invoice number or a running balance.
#pragma once

#include "try/core/compare/standard.hpp"

namespace ackboard::trial {

// The values that two payments of the run share.
Deviations shared_values(const History& history, const Run& run);
// The running balances that are not one step away from an earlier one.
Deviations broken_balances(const History& history, const Run& run);

}  // namespace ackboard::trial
