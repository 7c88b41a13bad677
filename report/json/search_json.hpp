// The results of a search for programs. Everything that the text says, and all places.
#pragma once

#include <string>

#include "io/json/json.hpp"
#include "verdict/search/scenario_search.hpp"

namespace ackboard {

// `file` as it was given, "-" for standard input.
Json search_json(const std::string& file, const ScenarioSearch& search);

Json margins_json(const std::vector<ExplainedMargin>& found, const Board& board,
                  const SearchOptions& options);

Json variant_json(const VariantSearch& search, const SearchOptions& options);

// The members that search_json() and a file of a report share.
void add_search_members(Json& json, const ScenarioSearch& search, Json variants);

}  // namespace ackboard
