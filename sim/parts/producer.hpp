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

inline void close_at_confirm_timeout(Simulation& simulation, LinkId link, EntryId publish) {
  LinkRow& row = simulation.state().links[index(link)];
  // Traffic that is delayed on this connection does not hold up the next one.
  row.to_client = std::min(row.to_client, simulation.now());
  row.to_server = std::min(row.to_server, simulation.now());
  simulation.lose_connection(link, row.client_session, publish);
}

}  // namespace ackboard
