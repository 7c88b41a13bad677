// Turns a search into pass, fail or inconclusive. Every front end searches through judge_search().
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "sim/search/search.hpp"
#include "verdict/conclusion.hpp"
#include "verdict/margin_words.hpp"

namespace ackboard {

// web/background_search.cpp sends this from a Worker to the page, so add new members there too.
struct JudgedSearch {
  SearchResult result{};
  std::vector<std::string> doubts{};  // why finding nothing proves nothing, each as the end of a sentence
  std::uint64_t draws = 0;            // random numbers in the run without injected faults
  std::vector<ExplainedMargin> margins{};  // of a pass
  // Set if the variant had too few jobs at once, and was searched again with these (enough_jobs.hpp). If that
  // search did not pass, `result` is its result.
  std::shared_ptr<const Variant> with_more_jobs{};
};

// Applies the file's "search" member, and removes the file's own faults unless they are to be kept.
Variant variant_to_search(Variant variant, bool keeps_faults);

// The options with which judge_search() searches the variant: with its assumptions, and with all timings.
SearchOptions options_for(const Variant& variant, SearchOptions options);

// Precondition: `variant` comes from variant_to_search(). Counterexamples refer to the board of
// searched_variant().
JudgedSearch judge_search(const Variant& variant, const SearchOptions& options);
const Variant& searched_variant(const JudgedSearch& search, const Variant& variant);

Conclusion conclusion_of(const JudgedSearch& search);

}  // namespace ackboard
