#pragma once

#include "try/core/compare_rule.hpp"
#include "try/core/guess/names.hpp"
#include "try/core/history.hpp"

namespace ackboard::trial {

// The role of a place by its name and by what the first run did there, after the corrections of --compare.
PlaceRole role_in(const History& history, const CompareRule& rule, const StorePlace& place);

// Whether the column is an amount. Without a column, whether a payment's rows there have one.
bool holds_money(const History& history, const StorePlace& place, const std::string& column);

// A deduplication record alone is always right, also if the work behind it is lost.
bool compares_only_bookkeeping(const History& history);
// Whether the column's name suggests that each payment of a customer adds to it. `related` has two of them.
bool suggests_total(const History& history, const Run& related, const StorePlace& place,
                    const std::string& column);

}  // namespace ackboard::trial
