// What all publishers have in common: users, handlers and relays.
#pragma once

#include <algorithm>

#include "sim/simulation.hpp"

namespace ackboard {

// A Kafka producer closes its connection when a confirm is overdue, so its retry does not wait behind the
// late confirm. Measured with librdkafka 2.0.2. Other clients retry on the same connection.
inline bool closes_at_confirm_timeout(const Board& board, LinkId id) {
  const Link& link = board.links[index(id)];
  return link.talk == Talk::publishing && !link.loses_one_alone &&
         board.parts[index(link.server)].queue_kind->has_positions;
}

inline bool is_relay_without_confirms(const Board& board, PartId id) {
  const Part& part = board.parts[index(id)];
  return part.role == Role::relay && !board.links[index(part.links.front())].confirms;
}

inline void close_at_confirm_timeout(Simulation& simulation, LinkId link, EntryId publish) {
  simulation.lose_connection(link, simulation.state().links[index(link)].client_session, publish);
}

}  // namespace ackboard
