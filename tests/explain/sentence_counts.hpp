// Checks each count in the explanations of a run against its trace.
#pragma once

#include <cstddef>

#include "sim/simulation.hpp"

namespace ackboard {

// Fails the test on a count that the trace contradicts. Returns how many it checked.
std::size_t check_counts_in_sentences(const Simulation& simulation);

}  // namespace ackboard
