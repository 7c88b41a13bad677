// Checks a design that has passed with other traffic against the file's own, at a fraction of the cost of a
// search.
#pragma once

#include <string>
#include <vector>

#include "verdict/search_verdict.hpp"

namespace ackboard {

// The run without faults and the single faults at the busiest job. If a queue can overflow, it adds pairs of
// outages.
SearchResult search_at_busiest_job(const Board& board, const std::vector<Goal>& goals,
                                   const SearchOptions& options);

// A sentence with the result of that search. Precondition: `file` comes from variant_to_search().
std::string traffic_sentence(const Variant& file, const SearchOptions& options);

// `"Lost writes" is 3 after this fault: ...`, for the result's first counterexample. Precondition: it has
// one.
std::string violation_words(const Variant& variant, const SearchOptions& options, const SearchResult& result);

}  // namespace ackboard
