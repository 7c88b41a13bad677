// The links of a scenario's document. `from` and `to` of a link may be lists, which stand for every pair.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "io/document/document.hpp"

namespace ackboard {

struct StatedLink {
  std::string from, to;
  std::size_t at = 0;  // its place in "links"
};

// The names at one end of a link: `end` is "from" or "to".
std::vector<std::string> ends_of_link(const Node& link, std::string_view end);

// All pairs, in the order of BoardDraft::links.
std::vector<StatedLink> stated_links(const Node& document);

// Returns the link with one part at each end.
Node link_of_pair(Node link, const std::string& from, const std::string& to);

// Replaces the link at that place by one link for each of its pairs, so that an edit can change one of them.
void split_link(Node& document, std::size_t at);

}  // namespace ackboard
