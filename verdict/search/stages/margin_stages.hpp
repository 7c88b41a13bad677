// The last stages of a search, which find its margins.
#pragma once

#include "verdict/search/stages/search_stages.hpp"

namespace ackboard {

// Precondition: stages.passes(). A margin within the assumptions becomes a counterexample.
void add_margins(SearchStages& stages);

}  // namespace ackboard
