#include "gui/logic/search_words.hpp"

#include <algorithm>

#include "gui/logic/texts.hpp"
#include "io/text/layout.hpp"
#include "levels/level/coverage_words.hpp"

namespace ackboard {

std::uint64_t single_faults_tried(const SearchResult& result) {
  return result.depths.size() > 1 ? result.depths[1].schedules : 0;
}

bool fails_only_by_timing(const SearchResult& result) {
  return result.timings.broken > 0 && result.depths[1].broken == 0;
}

std::string failure_summary(const SearchResult& result) {
  const auto needs_no_fault = [](const Break& broken) { return broken.fault_count() == 0; };
  if (std::any_of(result.breaks.begin(), result.breaks.end(), needs_no_fault))
    return say("A goal is violated even without a fault.");
  const auto needs_pair = [](const Break& broken) { return broken.fault_count() > 1; };
  if (std::all_of(result.breaks.begin(), result.breaks.end(), needs_pair))
    return say("A pair of faults violates a goal. The first for each goal:");
  if (fails_only_by_timing(result)) {
    return say(
        "A single fault violates a goal in {1} of {2} races and other timings. The first for each goal:",
        {number_text(result.timings.broken), number_text(result.timings.safe + result.timings.broken)});
  }
  return say("{1} of {2} single faults violate a goal. The first for each goal:",
             {number_text(result.depths[1].broken), number_text(single_faults_tried(result))});
}

std::string covered_words(const SearchOptions& options) {
  const std::string kinds = fault_kinds_words(options.kinds);
  if (options.most_faults > 1)
    return say("Covered: any one {1}, and the pairs that `ackboard search` tries.", {kinds});
  return say("Covered: any one {1}.", {kinds}) + " " + untried_words(options.kinds);
}

std::string star_summary(const SearchResult& result) {
  const std::uint64_t tried = single_faults_tried(result);
  if (fails_only_by_timing(result)) return say("A fault violates a goal if its timing is unlucky.");
  if (tried > 0 && result.depths[1].broken > 0)
    return say("{1} of {2} faults violate a goal.", {result.depths[1].broken, tried});
  if (!result.exhausted) return say("One run never ends, so not every fault could be tried.");
  return say("{1} faults tried, no harm", {tried});
}

}  // namespace ackboard
