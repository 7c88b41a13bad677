// Where the messages of a broker come from: from users, or from handlers further up, by themselves or through
// an outbox. Its jobs are then those of the users at the beginning of that way.
#include <algorithm>
#include <string>

#include "sim/board.hpp"
#include "sim/parts/broker.hpp"
#include "sim/parts/consumer.hpp"
#include "sim/parts/consumer_params.hpp"
#include "sim/parts/effect_layout.hpp"

namespace ackboard {
namespace {

struct Sources {
  bool are_users = false, has_scheduler = false;
  std::vector<QueueId> queues;  // whose consumers publish
  std::vector<QueueId> usual;   // those that also do so for a job that goes well
};

// `via` is the link of a consumer to a broker, to a database with an outbox, or to a provider.
void add_consumer(const Board& board, const Link& via, Sources& sources,
                  StepRole role = StepRole::publishes) {
  const Part& part = board.parts[index(via.client)];
  if (part.role != Role::consumer || link_of(board, index(via.client)).talk != Talk::consuming) return;
  const auto add = [queue = link_of(board, index(via.client)).queue](std::vector<QueueId>& queues) {
    if (std::find(queues.begin(), queues.end(), queue) == queues.end()) queues.push_back(queue);
  };
  bool is_usual = false, is_recovery = false, is_elsewhere = false;
  for (const StatedStep& each : stated_steps(part)) {
    if (each.step.kind->role != role) continue;
    const bool is_here = each.step.to.empty() || each.step.to == board.parts[index(via.server)].drafted;
    if (is_here) (each.is_recovery() ? is_recovery : is_usual) = true;
    is_elsewhere = is_elsewhere || (!is_here && !each.is_recovery());
  }
  // A link that no step uses still counts, so that the missing publish shows as lost writes.
  if (is_usual || (is_elsewhere && !is_recovery)) add(sources.usual);
  if (is_usual || is_elsewhere || is_recovery) add(sources.queues);
}

// Who writes into the outbox that the relay reads.
void add_writers(const Board& board, PartId relay, Sources& sources) {
  for (const LinkId id : board.parts[index(relay)].links) {
    if (board.links[index(id)].talk != Talk::relaying) continue;
    for (const LinkId other : board.parts[index(board.links[index(id)].server)].links) {
      if (board.links[index(other)].talk == Talk::asking)
        add_consumer(board, board.links[index(other)], sources);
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
    if (role == Role::scheduler) sources.has_scheduler = true;
    if (role == Role::consumer) add_consumer(board, link, sources);
    if (role == Role::relay) add_writers(board, link.client, sources);
  }
  for (const PartId provider : notifiers_of(board, broker)) {
    for (const LinkId id : board.parts[index(provider)].links)
      add_consumer(board, board.links[index(id)], sources, StepRole::calls);
  }
  return sources;
}

// kNoPart if users publish to several brokers.
PartId only_broker_of_users(const Board& board) {
  PartId found = kNoPart;
  for (const Link& link : board.links) {
    if (board.parts[index(link.client)].role != Role::publisher) continue;
    if (found != kNoPart && found != link.server) return kNoPart;
    found = link.server;
  }
  return found;
}

// Precondition: the broker has an origin, so its sources have no cycle.
bool is_for_recovery(const Board& board, PartId broker) {
  const Sources sources = sources_of(board, broker);
  return !sources.are_users &&
         std::all_of(sources.usual.begin(), sources.usual.end(), [&board](QueueId queue) {
           return is_for_recovery(board, board.queues[index(queue)].broker);
         });
}

// Up the way of the messages; kNoPart: it has no beginning, or more than one.
PartId origin_of(const Board& board, PartId broker, std::size_t most_steps) {
  const Sources sources = sources_of(board, broker);
  if (sources.are_users) return broker;
  if (sources.queues.empty() && sources.has_scheduler) return only_broker_of_users(board);
  PartId origin = kNoPart;
  for (const QueueId queue : sources.queues) {
    const PartId above =
        most_steps == 0 ? kNoPart : origin_of(board, board.queues[index(queue)].broker, most_steps - 1);
    if (above == kNoPart || (origin != kNoPart && origin != above)) return kNoPart;
    origin = above;
  }
  return origin;
}

constexpr std::size_t kMostHandovers = 8;  // from one broker to the next, so nine brokers can be in a row

// Follows one way upstream. False if that way is a cycle.
bool is_beyond_longest_chain(const Board& board, PartId broker) {
  for (std::size_t handovers = 0; handovers < board.parts.size(); ++handovers) {
    const Sources sources = sources_of(board, broker);
    if (sources.queues.empty()) return handovers > kMostHandovers;
    broker = board.queues[index(sources.queues.front())].broker;
  }
  return false;
}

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
        {"", "receives messages from both producers and handlers; split it into two brokers"});
  if (sources.are_users) return;
  if (sources.queues.empty() && sources.has_scheduler) {
    if (only_broker_of_users(board) != kNoPart) return;
    return complaints.push_back(
        {"", "receives messages only from a scheduler, so all producers must publish to one other broker"});
  }
  if (sources.queues.empty() && !notifiers_of(board, broker).empty())
    return complaints.push_back({"", "receives no events: no handler calls the provider that notifies it"});
  if (sources.queues.empty())
    return complaints.push_back({"", "receives no messages: no upstream handler has the step \"publish\""});
  if (is_beyond_longest_chain(board, broker))
    return complaints.push_back(
        {"", "is too far down a chain: a job can pass through at most 9 brokers in a row"});
  if (origin_of(board, broker, kMostHandovers) == kNoPart)
    complaints.push_back({"",
                          "receives jobs from several brokers, or in a cycle; all its jobs must come from "
                          "the producers of one other broker"});
}

void lay_out_sources(Board& board, PartId broker) {
  Part& part = board.parts[index(broker)];
  part.origin = origin_of(board, broker, kMostHandovers);
  for (const QueueId queue : part.queues)
    board.queues[index(queue)].fed_by = sources_of(board, broker).queues;
  for (const QueueId queue : part.queues)
    board.queues[index(queue)].is_for_recovery = is_for_recovery(board, broker);
  if (part.origin != broker) part.relayed_at = board.relayed++;
}

}  // namespace ackboard
