// The result of a search, in one sentence.
#pragma once

#include <string>

#include "sim/search/search.hpp"

namespace ackboard {

// Whether a goal is violated, but only by a race or another timing of a fault.
bool fails_only_by_timing(const SearchResult& result);

// For the workbench: "70 of 141 single faults violate a goal." Precondition: the search has a counterexample.
std::string failure_summary(const SearchResult& result);

// Which faults a search with these options tries, and which it does not.
std::string covered_words(const SearchOptions& options);

// For a level's second star: "120 faults and 80 other timings tried, no harm".
std::string star_summary(const SearchResult& result);

// How many single faults were tried in their usual timing.
std::uint64_t single_faults_tried(const SearchResult& result);

}  // namespace ackboard
