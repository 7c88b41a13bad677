// The results of a search for people.
#pragma once

#include <string>

#include "io/text/layout.hpp"
#include "verdict/search/scenario_search.hpp"
#include "verdict/search/search_words.hpp"

namespace ackboard {

// The verdict, then for each variant its counterexamples, fix and failing faults, then the limits.
std::string search_text(const ScenarioSearch& search, const Style& style);

// The same text in two parts. `start` ends with the first failing variant's counterexamples, or is empty
// without any. It has no fix, so it can be shown before find_fixes().
struct SearchText {
  std::string start, rest;
};
SearchText split_search_text(const ScenarioSearch& search, const Style& style);

// "Duplicates (none) and Lost writes (none)."
std::string checked_goals_text(const std::vector<Goal>& all);

}  // namespace ackboard
