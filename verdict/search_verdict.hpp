// Turns a search into pass, fail or inconclusive. Every front end searches through judge_search().
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "sim/search/search.hpp"
#include "verdict/conclusion.hpp"

namespace ackboard {

// web/background_search.cpp sends this from a Worker to the page, so add new members there too.
struct JudgedSearch {
  SearchResult result{};
  std::vector<std::string> doubts{};  // why finding nothing proves nothing, each as the end of a sentence
  std::uint64_t draws = 0;            // random numbers in the run without injected faults
};

// Applies the file's "search" member, and removes the file's own faults unless they are to be kept.
Variant variant_to_search(Variant variant, bool keeps_faults);

// Precondition: `variant` comes from variant_to_search(). Counterexamples refer to its board.
JudgedSearch judge_search(const Variant& variant, const SearchOptions& options);

// Searches with the variant's own faults, and passes only if it also passes without them. The player injects
// on top of the faults that it shows, but must not pass what the command, which removes them, does not.
JudgedSearch judge_search_with_and_without_faults(const Variant& variant, SearchOptions options);

Conclusion conclusion_of(const JudgedSearch& search);

}  // namespace ackboard
