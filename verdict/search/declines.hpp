// A declined call, such as the charge of a card without funds, can succeed at any later retry.
#pragma once

#include <vector>

#include "sim/search/run_judge.hpp"

namespace ackboard {

// The times at which `decline`, which lasts for good, could end so that the next delivery's call succeeds. A
// long series of retries is cut to those at its ends and those next to the work of another queue, unless all
// timings are asked for.
std::vector<Time> ends_of_decline(const Board& board, const SearchOptions& options, const Injection& decline);

}  // namespace ackboard
