#include "try/core/turns.hpp"

namespace ackboard::trial {

Turns::Turns(const std::vector<Sight>& usual) {
  constexpr std::size_t kUnusualSteps = 3;
  std::size_t reads = 0;
  for (const Sight& request : usual) {
    reads = is_unnamed_read(request.kind) ? reads + 1 : 0;
    most_other_steps_ = std::max(most_other_steps_, reads + kUnusualSteps);
    for (Lane& lane : lanes_) {
      if (reads == 0) lane.steps_left.emplace(request.kind, request.operation);
    }
  }
}

// Parallel requests can come in any order, and a cache can answer one.
Turns::Ticket Turns::arrive(std::uint32_t payment, const Sight& request) {
  Lane& lane = lane_of(payment);
  const bool is_usual = !lane.steps_left.extract({request.kind, request.operation}).empty();
  if (is_usual) ++lane.position;
  lane.other_steps = is_usual ? 0 : lane.other_steps + 1;
  lane.is_blocked = lane.other_steps > most_other_steps_;  // it may poll for a lock that the other one holds
  return *lane.waiting.insert({lane.position, lane.other_steps, ++arrivals_, payment}).first;
}

bool Turns::is_due(const Ticket& ticket) const {
  const Lane& other = lanes_.at(2 - ticket.payment);
  return other.is_blocked || (!other.waiting.empty() && ticket < *other.waiting.begin());
}

}  // namespace ackboard::trial
