// Why a search that found nothing proves nothing.
#pragma once

#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "sim/search/search.hpp"

namespace ackboard {

// For a complete search without a violation. Each doubt is the end of a sentence:
// - the search has not tried what its kinds ask for;
// - `until` cuts off faults that it assumes;
// - faults duplicate an effect that no goal covers.
std::vector<std::string> doubts_of_search(const Variant& variant, const SearchOptions& options,
                                          const SearchResult& result);

}  // namespace ackboard
