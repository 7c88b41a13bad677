// Compares the changes in one table with those of the fault-free runs.
//
// A difference is unclear if it may record an attempt: a number that grows by 1 and is no amount, a text that
// is no status, an extra row unlike the usual one, a row of a table without an amount or a business name, a
// missing row with only an ID, or a table that only faults touch (unless an existing amount changes). So is
// one in a log that the consumer deduplicates. Beside a compared charge, a count of deliveries is a stated
// guess.
#pragma once

#include "try/core/compare/damage.hpp"
#include "try/core/guess/expected_state.hpp"

namespace ackboard::trial {

Differences compare_place(const ExpectedState& state, const ExpectedPlace& expected, const PlaceSum& actual,
                          PaymentRange payments);

}  // namespace ackboard::trial
