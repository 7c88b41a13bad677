// The results of a search for people.
#pragma once

#include <string>

#include "cli/search.hpp"
#include "cli/search_words.hpp"
#include "cli/terminal.hpp"

namespace ackboard {

// The verdict, then for each variant its counterexamples, fix and failing faults, then the limits.
std::string search_text(const ScenarioSearch& search, const Style& style);

}  // namespace ackboard
