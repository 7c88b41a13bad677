// What one machine found out of a search that is divided: what became of each state that it ran to the end.
//
// `ackboard merge` makes the whole search anew and looks those up, so its answer is that of one machine, byte
// for byte. Where a part is missing it runs the states itself: it takes longer then, and is no less right.
//
// A text: a line of JSON with the search, a line for each state, and a line with a hash of all that stands
// before.
#pragma once

#include <expected>
#include <set>
#include <string>
#include <string_view>

#include "io/json/json.hpp"
#include "verdict/search/scenario_search.hpp"

namespace ackboard {

// Everything that decides what a search finds.
struct SearchRequest {
  std::string file, text;
  ReadOptions read;
  SearchPolicy settings;
};

// The shard's file. Precondition: request.settings.parts is set, and the search has finished.
std::string part_text(const SearchRequest& request, const ScenarioSearch& search);

struct PartFile {
  Json head;                      // of the first shard: {"part", "parts", "search", "variants"}
  SearchParts states;             // in `given`
  std::set<std::uint32_t> there;  // the numbers of the shards that were read
  std::uint32_t wanted = 0;       // the number of all shards
};
// Adds the shard's states to `parts`. Fails with the end of a sentence about the file if it is not a valid
// shard of the same search.
std::expected<void, std::string> read_part_file(std::string_view text, PartFile& parts);

// The search that the parts are of.
SearchRequest request_of_parts(const PartFile& parts);

}  // namespace ackboard
