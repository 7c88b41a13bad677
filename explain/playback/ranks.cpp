#include "explain/playback/ranks.hpp"

#include <algorithm>

namespace ackboard {

std::vector<std::size_t> ranks_of(const Board& board) {
  constexpr std::size_t kUnknown = SIZE_MAX;
  std::vector<std::size_t> ranks;
  for (const Part& part : board.parts)
    ranks.push_back(
        part.role == Role::publisher || part.role == Role::scheduler || part.sends_requests() ? 0 : kUnknown);
  for (std::size_t rank = 0; rank < board.parts.size(); ++rank) {
    for (const Link& link : board.links) {
      // A consumer and a relay open the connection, and are given what they ask for.
      const bool is_given = link.talk == Talk::consuming || link.talk == Talk::relaying;
      const PartId from = is_given ? link.server : link.client, to = is_given ? link.client : link.server;
      if (ranks[index(from)] == rank) ranks[index(to)] = std::min(ranks[index(to)], rank + 1);
    }
    for (std::size_t at = 0; at < board.parts.size(); ++at) {
      const PartId notified = board.parts[at].notifies;
      if (notified != kNoPart && ranks[at] == rank)
        ranks[index(notified)] = std::min(ranks[index(notified)], rank + 1);
    }
  }
  for (std::size_t& rank : ranks) rank = rank == kUnknown ? 0 : rank;
  // A store also follows the handlers of a provider's events, so that their links cross no other part.
  const bool notifies = std::any_of(board.parts.begin(), board.parts.end(),
                                    [](const Part& part) { return part.notifies != kNoPart; });
  for (const Link& link : board.links) {
    if (notifies && link.talk == Talk::asking && link.to_store)
      ranks[index(link.server)] = std::max(ranks[index(link.server)], ranks[index(link.client)] + 1);
  }
  return ranks;
}

}  // namespace ackboard
