// Why a search that found nothing proves nothing.
#pragma once

#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "sim/search/search.hpp"

namespace ackboard {

// For a complete search without a violation. Each doubt is the end of a sentence:
// - the search has not tried what its kinds ask for;
// - `until` cuts off faults that it assumes.
std::vector<std::string> doubts_of_search(const Variant& variant, const SearchOptions& options,
                                          const SearchResult& result);

// A consumer that does everything twice loses nothing, so a pass must cover the duplicates of every effect.
// These are the goals that the variant lacks for that.
std::vector<Goal> goals_on_uncovered_duplicates(const Variant& variant);

// A doubt for each counterexample of a search in which only those goals, of all `goals`, were violated.
std::vector<std::string> doubts_about_duplicates(const Variant& variant, const std::vector<Goal>& goals,
                                                 const SearchResult& result);

// Replaces the counterexamples with a doubt if they only fail because `until` ends a run that waits for a
// scan, or that the default pause has delayed.
void doubt_cut_off_runs(const Variant& variant, const SearchOptions& options, SearchResult& result,
                        std::vector<std::string>& doubts);

}  // namespace ackboard
