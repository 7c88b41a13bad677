// The table of a search: at which places faults violate a goal.
#pragma once

#include <string>
#include <vector>

#include "explain/product_terms.hpp"
#include "io/text/layout.hpp"
#include "sim/search/search.hpp"

namespace ackboard {

// Lists the failing groups of the smallest schedules that fail, and sums up the rest. Adds a definition to
// `definitions` for each word in the table that needs one. Empty if no fault violates a goal.
std::string failing_faults_text(const SearchResult& result, const ProductTerms& terms,
                                std::vector<std::string>& definitions, const Style& style);

}  // namespace ackboard
