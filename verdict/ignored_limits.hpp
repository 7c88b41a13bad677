// A file may state a limit that the simulation ignores, such as `max_attempts` on Kafka. A result that goes
// beyond such a limit says nothing about a system that has it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"

namespace ackboard {

// One doubt for each ignored limit that the run with this seed exceeds, as the end of a sentence.
std::vector<std::string> doubts_about_exceeded_limits(const Variant& variant, std::uint64_t seed);

// One doubt for each ignored limit. The faults of a search are chosen to outlast timers and use up attempts.
std::vector<std::string> doubts_about_unsearched_limits(const Variant& variant);

}  // namespace ackboard
