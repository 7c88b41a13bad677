// Why a search that found nothing proves nothing.
#pragma once

#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "sim/search/search.hpp"

namespace ackboard {

// Of a search that has tried all and broke no goal; each as the end of a sentence:
// - it has not tried what its kinds ask for;
// - no goal is on duplicates, and one fault makes some;
// - a part that crashes while others wait for it, or it for them, breaks it. A search lets parts crash when
//   something happens to them;
// - a connection to the broker that is lost while a handler works breaks it. A search loses a connection with
//   what crosses it, and then no handler of that message works. Where the file does not say what its clients
//   do, they let the handler run on, as most do.
std::vector<std::string> doubts_of_search(const Variant& variant, const SearchOptions& options,
                                          const SearchResult& result);

}  // namespace ackboard
