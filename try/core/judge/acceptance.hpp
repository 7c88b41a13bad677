// Matches deviations with the entries of a contract's `accept`.
#pragma once

#include "try/core/compare/standard.hpp"

namespace ackboard::trial {

// Whether the pattern names this table, key form, operation or column. It is no wildcard if a place has
// exactly its name, as "order:*" can.
bool names_place(const History& history, const std::string& pattern, const std::string& name);
bool covers(const History& history, const Acceptance& entry, const Deviation& deviation);
bool is_accepted(const History& history, const Deviation& deviation);
// A deviation that is neither accepted nor damage is a question.
bool is_damage(const History& history, const Deviation& deviation);
// The narrowest entry that covers the deviation, and shows no secret column. `filter` may put wildcards into
// each selected value.
PlacePattern entry_for(const Deviation& deviation,
                       const std::function<std::string(const std::string&)>& filter = std::identity());

}  // namespace ackboard::trial
