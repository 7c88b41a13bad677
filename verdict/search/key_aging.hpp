// Tells the harm of a long fault's order of steps from that of the keys which expire during it.
#pragma once

#include <span>

#include "sim/simulation.hpp"

namespace ackboard {

// Runs a simulation from its start until these faults, which it has been given, have ended. While one lasts,
// no key, record or claim ages that has more than `least` left to live.
void run_without_aging(Simulation& simulation, std::span<const Injection> faults, Duration least);

}  // namespace ackboard
