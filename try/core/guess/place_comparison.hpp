// Compares the changes in one table with those of the fault-free runs.
#pragma once

#include "try/core/compare/damage.hpp"
#include "try/core/guess/expected_state.hpp"

namespace ackboard::trial {

Differences compare_place(const ExpectedState& state, const ExpectedPlace& expected, const PlaceSum& actual,
                          PaymentRange payments);

}  // namespace ackboard::trial
