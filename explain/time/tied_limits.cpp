#include "explain/time/tied_limits.hpp"

#include <algorithm>

#include "sim/parts/broker.hpp"
#include "sim/parts/consumer.hpp"

namespace ackboard {
namespace {

struct ParallelLimit {
  TimeUse use;
  std::string_view setting;
  std::int64_t handlers = 0;  // that it lets run at once
};

std::vector<ParallelLimit> parallel_limits(const Board& board, const BrokerQueue& queue, PartId consumer) {
  std::int64_t workers = 0, prefetched = 0;
  for (const LinkId link : queue.consumers) {
    const auto& params = board.params<ConsumerParams>(board.links[index(link)].client);
    workers += params.workers;
    prefetched += params.prefetch ? board.links[index(link)].prefetch / params.batch : UINT32_MAX;
  }
  const auto& broker = board.params<BrokerParams>(queue.broker);
  std::vector<ParallelLimit> limits{
      {{Spent::worker, consumer}, "workers", workers},
      {{Spent::prefetch, consumer}, "prefetch", prefetched},
      {{Spent::message_group, queue.broker}, "message_groups", broker.message_groups.value_or(INT64_MAX)},
      {{Spent::unsettled_limit, queue.broker},
       "unsettled_limit",
       broker.unsettled_limit.value_or(INT64_MAX)}};
  if (board.parts[index(queue.broker)].queue_kind->has_positions && queue.consumers.size() > 1)
    limits.push_back({{Spent::partition, queue.broker},
                      "partitions",
                      std::int64_t{queue.partitions} * board.parts[index(consumer)].workers});
  for (const LinkId link : board.parts[index(consumer)].links) {
    const PartId server = board.links[index(link)].server;
    if (const std::uint32_t slots = board.parts[index(server)].concurrency; slots > 0)
      limits.push_back({{Spent::concurrency, server}, "concurrency", slots});
  }
  return limits;
}

}  // namespace

std::vector<TiedLimit> tied_limits(const Board& board, TimeUse limit, QueueId queue, Duration run,
                                   std::int64_t speed_percent) {
  std::vector<TiedLimit> tied;
  if (limit.on == Spent::lease) {
    const auto& broker = board.params<BrokerParams>(limit.part);
    if (broker.sweep > broker.lease / 2) tied.push_back({limit.part, "sweep"});
  }
  const BrokerQueue& row = board.queues[index(queue)];
  const PartId consumer = limit.on == Spent::worker || limit.on == Spent::prefetch
                              ? limit.part
                              : board.links[index(row.consumers.front())].client;
  const std::vector<ParallelLimit> limits = parallel_limits(board, row, consumer);
  const auto own = std::find_if(limits.begin(), limits.end(),
                                [limit](const ParallelLimit& each) { return each.use == limit; });
  // A prefetch that allows each worker a message still leaves it idle for a round trip.
  if (own == limits.end() || (limit.on == Spent::prefetch && own->handlers >= limits.front().handlers))
    return tied;
  const std::int64_t too_few = std::max(
      own->handlers, std::min<std::int64_t>((own->handlers * speed_percent - 1) / 100, board.jobs - 1));
  for (const ParallelLimit& other : limits) {
    if (other.use != limit && other.handlers <= too_few) tied.push_back({other.use.part, other.setting});
  }
  // Further workers would get no batch.
  const std::int64_t batch = board.params<ConsumerParams>(consumer).batch;
  if (limit.on == Spent::worker && batch > 1 && board.jobs <= batch * own->handlers)
    tied.push_back({consumer, "batch"});
  // Twice the pace would exceed a rate limit.
  for (const LinkId link : board.parts[index(consumer)].links) {
    const PartId server = board.links[index(link)].server;
    if (board.parts[index(server)].request_gap > run / board.jobs / 2) tied.push_back({server, "rate_limit"});
  }
  return tied;
}

}  // namespace ackboard
