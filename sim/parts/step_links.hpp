// Which part a step of a handler talks to.
#pragma once

#include <string>
#include <vector>

#include "sim/board.hpp"

namespace ackboard {

// The links over which a step of that kind can run. `publish` can use a broker, or a database with a relay.
std::vector<LinkId> links_for(const Board& board, const Part& part, const StepKind& kind);
// The links to stores that keep a deduplication table, but have no transactions.
std::vector<LinkId> cache_links(const Board& board, const Part& part);
// The brokers to which a relay publishes the outbox of that database.
std::vector<PartId> brokers_behind(const Board& board, const Part& database);

// The step that chooses the key and the store for `step`: the one that it follows, or itself.
const HandlerStep& leader_of(const BoardHandler& handler, const HandlerStep& step);
// The step's own `to`, or that of the step that it follows.
const std::string& named_part_of(const BoardHandler& handler, const HandlerStep& step);
// The links among which a step chooses.
std::vector<LinkId> candidates_for(const Board& board, const BoardHandler& handler, const HandlerStep& step);
// Returns kNoLink if the step runs inside the worker, or does not say which of several parts it uses.
LinkId link_of_step(const Board& board, const BoardHandler& handler, const HandlerStep& step);
// The broker that gets a message because of the step: by a publish, an outbox, or a provider's event. Returns
// kNoPart if there is none, or if the step does not say which of several.
PartId broker_of_step(const Board& board, const BoardHandler& handler, const HandlerStep& step);

inline const Part& server_of(const Board& board, LinkId link) {
  return board.parts[index(board.links[index(link)].server)];
}

}  // namespace ackboard
