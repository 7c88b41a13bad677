// What a search tried, assumed and left out.
#pragma once

#include <string>
#include <vector>

#include "cli/search.hpp"

namespace ackboard {

// One list item for each limit of the result.
std::vector<std::string> limits_of_search(const ScenarioSearch& search);

}  // namespace ackboard
