// Finds the ways in which a check demands less than its baseline did. Each result is the end of a sentence.
#pragma once

#include <string>
#include <vector>

#include "io/json/json.hpp"
#include "verdict/findings/findings.hpp"

namespace ackboard {

struct Differences {
  std::vector<std::string> regressions, changes;
};

// Goals that were removed or weakened, faults that were removed, assumptions that were lowered, less traffic,
// fewer seeds, and cases with another end. `before` is the variant's element in the baseline.
Differences differences_in_demands(const Json& before, const Subject& variant);

// Fewer faults in one run, or fewer kinds. `before` is the member "search" of a file in the baseline.
std::vector<std::string> how_search_is_weaker(const Json& before, const SearchOptions& now);

}  // namespace ackboard
