// Where the messages of a broker come from: from users, or from handlers further up, by themselves or through
// an outbox. Its jobs are then those of the users at the beginning of that way.
#include <algorithm>
#include <string>

#include "sim/board.hpp"
#include "sim/parts/broker.hpp"
#include "sim/parts/consumer.hpp"

namespace ackboard {
namespace {

struct Sources {
  bool are_users = false;
  std::vector<QueueId> queues;  // whose consumers publish
};

bool has_step_of_role(const Board& board, PartId consumer, StepRole role) {
  const std::vector<HandlerStep>& steps = board.params<ConsumerParams>(consumer).handler.steps;
  return std::any_of(steps.begin(), steps.end(),
                     [role](const HandlerStep& step) { return step.kind->role == role; });
}

void add_consumer(const Board& board, PartId consumer, Sources& sources,
                  StepRole role = StepRole::publishes) {
  if (board.parts[index(consumer)].role != Role::consumer || !has_step_of_role(board, consumer, role)) return;
  for (const LinkId id : board.parts[index(consumer)].links) {
    const Link& link = board.links[index(id)];
    const bool is_there =
        std::find(sources.queues.begin(), sources.queues.end(), link.queue) != sources.queues.end();
    if (link.talk == Talk::consuming && !is_there) sources.queues.push_back(link.queue);
  }
}

// Who writes into the outbox that the relay reads.
void add_writers(const Board& board, PartId relay, Sources& sources) {
  for (const LinkId id : board.parts[index(relay)].links) {
    if (board.links[index(id)].talk != Talk::relaying) continue;
    for (const LinkId other : board.parts[index(board.links[index(id)].server)].links) {
      if (board.links[index(other)].talk == Talk::asking)
        add_consumer(board, board.links[index(other)].client, sources);
    }
  }
}

Sources sources_of(const Board& board, PartId broker) {
  Sources sources;
  for (const LinkId id : board.parts[index(broker)].links) {
    const Link& link = board.links[index(id)];
    if (link.talk != Talk::publishing) continue;
    const Role role = board.parts[index(link.client)].role;
    if (role == Role::publisher) sources.are_users = true;
    if (role == Role::consumer) add_consumer(board, link.client, sources);
    if (role == Role::relay) add_writers(board, link.client, sources);
  }
  for (const PartId provider : notifiers_of(board, broker)) {
    for (const LinkId id : board.parts[index(provider)].links)
      add_consumer(board, board.links[index(id)].client, sources, StepRole::calls);
  }
  return sources;
}

// Up the way of the messages; kNoPart: it has no beginning, or more than one.
PartId origin_of(const Board& board, PartId broker, std::size_t most_steps) {
  const Sources sources = sources_of(board, broker);
  if (sources.are_users) return broker;
  PartId origin = kNoPart;
  for (const QueueId queue : sources.queues) {
    const PartId above =
        most_steps == 0 ? kNoPart : origin_of(board, board.queues[index(queue)].broker, most_steps - 1);
    if (above == kNoPart || (origin != kNoPart && origin != above)) return kNoPart;
    origin = above;
  }
  return origin;
}

constexpr std::size_t kMostBrokersInARow = 8;

}  // namespace

std::vector<PartId> notifiers_of(const Board& board, PartId broker) {
  std::vector<PartId> providers;
  for (std::size_t at = 0; at < board.parts.size(); ++at) {
    const auto* params = std::any_cast<ConsumerParams>(&board.parts[at].params);
    if (params != nullptr && !params->notifies.empty() && params->notifies == board.parts[index(broker)].name)
      providers.push_back(PartId{static_cast<std::uint16_t>(at)});
  }
  return providers;
}

void check_sources(const Board& board, PartId broker, std::vector<PartKind::Complaint>& complaints) {
  const Sources sources = sources_of(board, broker);
  if (sources.are_users && !sources.queues.empty())
    return complaints.push_back(
        {"", "receives messages from both users and handlers; split it into two brokers"});
  if (sources.are_users) return;
  if (sources.queues.empty() && !notifiers_of(board, broker).empty())
    return complaints.push_back({"", "receives no events: no handler calls the provider that notifies it"});
  if (sources.queues.empty())
    return complaints.push_back({"", "receives no messages: no upstream handler has the step \"publish\""});
  if (origin_of(board, broker, kMostBrokersInARow) == kNoPart)
    complaints.push_back({"",
                          "receives jobs from several brokers, or in a cycle; all its jobs must come from "
                          "the users of one other broker"});
}

void lay_out_sources(Board& board, PartId broker) {
  Part& part = board.parts[index(broker)];
  part.origin = origin_of(board, broker, kMostBrokersInARow);
  for (const QueueId queue : part.queues)
    board.queues[index(queue)].fed_by = sources_of(board, broker).queues;
  if (part.origin != broker) part.relayed_at = board.relayed++;
}

}  // namespace ackboard
