#include "sim/parts/step_links.hpp"

#include <algorithm>

#include "sim/parts/consumer.hpp"

namespace ackboard {
namespace {

PartId part_named(const Board& board, const std::vector<PartId>& parts, const std::string& name) {
  const auto found =
      std::ranges::find(parts, name, [&board](PartId id) { return board.parts[index(id)].drafted; });
  return found == parts.end() ? kNoPart : *found;
}

}  // namespace

std::vector<LinkId> links_for(const Board& board, const Part& part, const StepKind& kind) {
  std::vector<LinkId> found;
  for (const LinkId id : part.links) {
    const Link& link = board.links[index(id)];
    const Part& server = board.parts[index(link.server)];
    const bool has_relay = std::ranges::any_of(
        server.links, [&](LinkId other) { return board.links[index(other)].talk == Talk::relaying; });
    const bool runs = kind.role == StepRole::publishes ? has_relay
                      : kind.joins_transaction         ? server.kind->is_transactional
                                                       : kind.runs_at(server);
    const bool publishes = kind.role == StepRole::publishes && link.talk == Talk::publishing;
    if (publishes || (link.talk == Talk::asking && &server != &part && runs)) found.push_back(id);
  }
  return found;
}

std::vector<LinkId> cache_links(const Board& board, const Part& part) {
  std::vector<LinkId> found = part.links;
  std::erase_if(found, [&](LinkId link) { return !server_of(board, link).kind->keeps_records; });
  return found;
}

std::vector<PartId> brokers_behind(const Board& board, const Part& database) {
  std::vector<PartId> brokers;
  for (const LinkId id : database.links) {
    const Link& read = board.links[index(id)];
    if (read.talk != Talk::relaying) continue;
    for (const LinkId each : board.parts[index(read.client)].links) {
      if (board.links[index(each)].talk == Talk::publishing)
        brokers.push_back(board.links[index(each)].server);
    }
    break;  // a second relay has an error of its own
  }
  return brokers;
}

const HandlerStep& leader_of(const BoardHandler& handler, const HandlerStep& step) {
  for (const HandlerStep& each : handler.stated->handler.steps) {
    if (each.kind->name == step.kind->follows) return each;
  }
  return step;  // NOLINT(bugprone-return-const-ref-from-parameter): it is a step of the handler
}

const std::string& named_part_of(const BoardHandler& handler, const HandlerStep& step) {
  return step.to.empty() ? leader_of(handler, step).to : step.to;
}

// Without `to`, a custom step prefers a cache to a database, and a deduplication table is in a cache only if
// there is no database.
std::vector<LinkId> candidates_for(const Board& board, const BoardHandler& handler, const HandlerStep& step) {
  const Part& part = board.part_of(handler);
  std::vector<LinkId> links = links_for(board, part, *step.kind);
  const StepRole role = step.kind->role;
  const bool is_named = !named_part_of(handler, step).empty();
  const auto is_database = [&](LinkId link) { return server_of(board, link).kind->is_transactional; };
  const auto is_cache = [&](LinkId link) { return server_of(board, link).kind->keeps_records; };
  if (role == StepRole::custom && !is_named && std::ranges::any_of(links, is_cache))
    std::erase_if(links, is_database);
  const bool uses_table = role == StepRole::looks_up || role == StepRole::records || role == StepRole::saves;
  if (is_named ? uses_table || role == StepRole::applies || role == StepRole::reads
               : uses_table && links.empty()) {
    for (const LinkId link : cache_links(board, part)) links.push_back(link);
  }
  return links;
}

// A publish that names a broker uses the worker's own link to it, or else the outbox.
LinkId link_of_step(const Board& board, const BoardHandler& handler, const HandlerStep& step) {
  const std::vector<LinkId> links = candidates_for(board, handler, step);
  const std::string& to = named_part_of(handler, step);
  if (to.empty()) return links.size() == 1 ? links.front() : kNoLink;
  auto named = std::ranges::find(links, to, [&](LinkId link) { return server_of(board, link).drafted; });
  if (named == links.end() && step.kind->role == StepRole::publishes) {
    named = std::ranges::find_if(links, [&](LinkId link) {
      return part_named(board, brokers_behind(board, server_of(board, link)), to) != kNoPart;
    });
  }
  return named == links.end() ? kNoLink : *named;
}

PartId broker_of_step(const Board& board, const BoardHandler& handler, const HandlerStep& step) {
  const StepRole role = step.kind->role;
  const bool may_notify = role == StepRole::calls && step.undoes.empty();
  const LinkId link =
      role == StepRole::publishes || may_notify ? link_of_step(board, handler, step) : kNoLink;
  if (link == kNoLink) return kNoPart;
  const Part& server = server_of(board, link);
  if (may_notify) {
    const auto* provider = std::any_cast<ConsumerParams>(&server.params);
    if (provider == nullptr || provider->notifies.empty()) return kNoPart;
    return board.find_part(provider->notifies).value_or(kNoPart);
  }
  if (server.role == Role::broker) return board.links[index(link)].server;
  const std::vector<PartId> brokers = brokers_behind(board, server);
  return brokers.size() == 1 ? brokers.front() : part_named(board, brokers, step.to);
}

}  // namespace ackboard
