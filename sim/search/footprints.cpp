#include "sim/search/footprints.hpp"

#include <algorithm>

#include "sim/parts/scheduler.hpp"

namespace ackboard {
namespace {

std::vector<std::uint32_t> deliveries_by_queue(const Simulation& run) {
  std::vector<std::uint32_t> counts(run.board().queues.size());
  for (const MessageRow& row : run.state().messages) counts[index(row.queue)] += row.deliveries;
  return counts;
}

Footprint with_upstream(const Board& board, QueueId queue) {
  Footprint queues = 0;
  for (std::size_t above = 0; above < board.queues.size(); ++above)
    queues |= Footprint{board.subscribers[above].reaches[index(queue)]} << above;
  return queues;
}

}  // namespace

Footprints::Footprints(const Board& board, const RunOptions& options)
    : board_(board), rivals_(board.queues.size()) {
  // The handlers of a service share its threads and crashes. Without services, a subscriber is a queue.
  if (board.has_services) return;
  if (board.jobs > 1 || board.queues.size() < 2 || board.queues.size() > 64 || !board.faults.empty()) return;
  Simulation run(board);
  const Tally& tally = run.run(options);
  if (tally.ending != Ending::drained) return;
  usual_ = deliveries_by_queue(run);
  usual_effects_ = tally.counters.effects;
  slack_ = (board.until - (tally.first_published - kStart)) / 2;
  for (const PartId id : board.schedulers)
    slack_ = std::min(slack_, board.params<SchedulerParams>(id).older_than / 2);
  const Conflicts conflicts(board);
  const auto handler_behind = [&board](const Link& link) -> const BoardHandler& {
    return board.handlers_of(board.parts[index(link.client)]).front();
  };
  for (const Link& one : board.links) {
    if (one.talk != Talk::consuming) continue;
    rivals_[index(one.queue)] |= Footprint{1} << index(one.queue);
    for (const Link& other : board.links) {
      if (other.talk == Talk::consuming && one.queue != other.queue && usual_[index(other.queue)] > 0 &&
          conflicts.steps(handler_behind(one), handler_behind(other)) != 0)
        add_rival(one.queue, other.queue);
    }
  }
}

// A delay anywhere upstream of either handler shifts it against the other.
void Footprints::add_rival(QueueId queue, QueueId rival) {
  rivals_[index(queue)] |= with_upstream(board_, rival);
  if (usual_[index(queue)] == 0) return;
  for (std::size_t above = 0; above < board_.queues.size(); ++above) {
    if (board_.subscribers[above].feeds[index(queue)])
      add_rival(QueueId{static_cast<std::uint8_t>(above)}, rival);
  }
}

// A publisher or a relay touches the queues that it feeds, and a server those of its clients.
Footprint Footprints::around(const Part& part) const {
  Footprint queues = 0;
  for (const LinkId id : part.links) {
    const Link& link = board_.links[index(id)];
    const Part& server = board_.parts[index(link.server)];
    if (link.talk == Talk::consuming) {
      queues |= rivals_[index(link.queue)];
    } else if (&server == &part) {
      queues |= around(board_.parts[index(link.client)]);
    } else if (server.concurrency > 0 || server.request_gap > 0s) {
      return kWholeBoard;  // its clients compete for its capacity
    } else {
      for (const QueueId queue : server.queues) queues |= rivals_[index(queue)];
    }
  }
  return queues;
}

Footprint Footprints::at_place_of(const FaultPoint& point) const {
  const bool is_at_link =
      point.question == Question::moment ? kind_of(board_, point).is_of_link : is_of_link(point.question);
  return around(board_.parts[is_at_link ? index(board_.links[point.place].client) : point.place]);
}

Footprint Footprints::of(const Injection& fault, Simulation& run) const {
  if (!can_differ()) return kWholeBoard;
  const Tally& tally = run.finish();
  // Goals may allow some harm, which two faults can add up.
  if (tally.ending != Ending::drained || tally.applied != board_.jobs ||
      tally.counters.effects != usual_effects_ || tally.counters.dead_lettered > 0 ||
      tally.ended_at - tally.first_published >= slack_)
    return kWholeBoard;
  Footprint queues = at_place_of(fault.point);
  const std::vector<std::uint32_t> deliveries = deliveries_by_queue(run);
  for (std::size_t queue = 0; queue < usual_.size(); ++queue) {
    if (deliveries[queue] != usual_[queue]) queues |= rivals_[queue];
  }
  return queues;
}

}  // namespace ackboard
