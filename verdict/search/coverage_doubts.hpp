// When a search without a counterexample has reached too little to be a pass.
#pragma once

#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "sim/search/search.hpp"

namespace ackboard {

// Each doubt is the end of a sentence:
// - `until` or a limit on work kept the search from a compensation, a scan or a job's outcome;
// - a goal names an effect that no run has tried to apply.
// What the design or the user's assumptions put out of reach is no doubt.
std::vector<std::string> doubts_about_coverage(const Variant& variant, const SearchOptions& options,
                                               const Reach& reach);

}  // namespace ackboard
