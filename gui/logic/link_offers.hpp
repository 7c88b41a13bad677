// Finds the links that a board can take. The rules are those of make_board(), which is asked about each link.
#pragma once

#include <string>
#include <vector>

#include "io/document/document.hpp"

namespace ackboard {

struct LinkOffer {
  std::string from, to;
  std::string refusal;  // why the two parts cannot be linked; empty if they can
};

// Returns one offer for each part of a scenario without variants, in order. The link leaves `part` if it can,
// and arrives at it otherwise. Only a worker with `handlers` is offered a link back to a broker that it
// reads, or from one that it publishes to: a plain handler would take its own messages without end.
std::vector<LinkOffer> link_offers(const Node& scenario, const std::string& part);

}  // namespace ackboard
