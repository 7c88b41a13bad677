// A search has one counterexample for a goal on duplicates or lost writes, however many effects suffer. A
// baseline needs all of them, or else the repair of one effect would hide new damage to another.
#pragma once

#include "verdict/search/scenario_search.hpp"

namespace ackboard {

// Fills in `harmed_effects` and `faults_for_effects` by a second search, which has a goal for each effect.
// Does nothing unless `options.needs_every_goal` is set and the first search has found such damage.
void search_each_effect(VariantSearch& search, SearchOptions options);

}  // namespace ackboard
