// What a search tried, assumed and left out.
#pragma once

#include <string>
#include <vector>

#include "verdict/search/scenario_search.hpp"

namespace ackboard {

// One list item for each limit of the result.
std::vector<std::string> limits_of_search(const ScenarioSearch& search);

// Says why a search added jobs. It follows a plural subject: "never fill a batch, ...".
std::string what_jobs_never_do(const Board& board);

}  // namespace ackboard
