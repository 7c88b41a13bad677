// Siblings are the events of other types that Stripe sends for one purchase. Each may do work of its own, so
// only a repeat of a usual effect counts. An earlier run sends an event of an unrelated type. What that event
// causes too, such as a row in a log of all events, is no effect of the purchase.
#pragma once

#include "try/core/compare/standard.hpp"

namespace ackboard::trial {

// The usual effects that the run's siblings have repeated.
Deviations sibling_repeats(const History& history, const Run& run);
// Answers the same question for an effect of --effect or --state.
bool is_repeated_by_siblings(const History& history, const Effect& effect, const Job& job);
// The usual places to which siblings added something that is no clear repeat.
std::set<StorePlace> sibling_additions(const History& history);
// Whether the unrelated event changed everything that a payment changes.
bool ignores_event_types(const History& history);
// Whether the rows that name no payment have changed less than the run's payments require.
bool lacks_shared_change(const History& history, const Run& run);

}  // namespace ackboard::trial
