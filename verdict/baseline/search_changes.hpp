// Compares what two searches of a variant found. `before` is its member "search" in the baseline.
#pragma once

#include <string>
#include <vector>

#include "io/json/json.hpp"
#include "verdict/margin_words.hpp"
#include "verdict/search_verdict.hpp"

namespace ackboard {

// "the margin for outage of postgres shrank from 38 s to 18 s", for each margin that did.
std::vector<std::string> shrunk_margins(const Json& before, const std::vector<ExplainedMargin>& now);

// "crash after effect at payments", for each single fault that was always safe and now violates a goal.
std::vector<std::string> newly_unsafe_faults(const Json& before, const JudgedSearch& now);

// What the search reached in the baseline and no longer does, in words.
std::vector<std::string> newly_unreached(const Json& before, const JudgedSearch& now);

}  // namespace ackboard
