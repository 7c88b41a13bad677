// Explains the number of deliveries of a run.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "sim/entry.hpp"

namespace ackboard {

// Returns "The 13 deliveries are 10 first deliveries and 3 redeliveries." and a sentence for each cause of
// the redeliveries. It is empty if the run has no redelivery. `noun` is "job" or "payment".
std::string explain_deliveries(std::span<const Entry> trace, std::string_view noun);

}  // namespace ackboard
