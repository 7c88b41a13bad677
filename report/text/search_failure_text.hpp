// The counterexamples of one variant's search, for the terminal.
#pragma once

#include <string>
#include <vector>

#include "io/text/layout.hpp"
#include "verdict/search/scenario_search.hpp"

namespace ackboard {

// Each counterexample with its violated goals, its steps and its full story.
std::string all_failures_text(const VariantSearch& search, const ScenarioSearch& whole, const Style& style);

// The first counterexample with its violated goals and its steps. Empty if there is none.
std::string first_failure_text(const VariantSearch& search, const ScenarioSearch& whole, const Style& style);

// A sentence for each cause that first_failure_text() leaves out.
std::vector<std::string> other_causes(const VariantSearch& search);

}  // namespace ackboard
