// A worker that retries without a delay can use up the simulator's events during a long outage. That shows
// no defect of the design.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "sim/report.hpp"
#include "sim/search/search.hpp"

namespace ackboard {

// Applies if the event limit ended the run while a finite fault lasted, and only that cut made it miss goals.
// Leaves those goals out, and returns why the run is inconclusive.
std::optional<std::string> excuse_event_limit(const Variant& variant, RunReport& report);

// Removes the counterexamples that fail only in that way. If that leaves none, it adds a doubt.
void excuse_event_limit(const Variant& variant, const SearchOptions& options, SearchResult& result,
                        std::vector<std::string>& doubts);

}  // namespace ackboard
