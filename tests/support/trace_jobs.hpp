// What a trace tells of each job, read from front to back.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "sim/board.hpp"
#include "sim/entry.hpp"

namespace ackboard {

using DeliveryKey = std::pair<MessageId, std::uint32_t>;  // which delivery of which message

// What became of a job in one queue of its broker.
struct QueueStory {
  std::set<MessageId> at_broker;      // ready or unsettled
  std::set<DeliveryKey> at_consumer;  // on the way to it, buffered or running
  std::map<MessageId, Time> set_aside;

  [[nodiscard]] bool is_held() const { return !at_broker.empty() || !at_consumer.empty(); }
};

struct JobStory {
  std::optional<Time> first_published, applied;
  std::size_t publish_position = 0;  // in the trace, of the first publish
  std::size_t applied_position = 0;  // in the trace, of the last effect that it lacked
  std::set<EntryId> publishes_on_the_way;
  std::map<QueueId, QueueStory> queues;
  std::map<std::uint8_t, int> effects;    // by which one
  std::set<DeliveryKey> with_effect;      // whose attempt made one
  std::set<DeliveryKey> with_new_effect;  // whose attempt made one that the job did not have
  bool confirmed = false;
  int publishes = 0, told_failed = 0;

  // Whether something may still bring what the consumers of that queue do.
  [[nodiscard]] bool is_held(QueueId queue) const {
    const auto found = queues.find(queue);
    return !publishes_on_the_way.empty() || (found != queues.end() && found->second.is_held());
  }
  [[nodiscard]] bool is_set_aside(QueueId queue) const {
    const auto found = queues.find(queue);
    return found != queues.end() && !found->second.set_aside.empty();
  }
  [[nodiscard]] std::optional<Time> last_set_aside() const {
    std::optional<Time> last;
    for (const auto& [id, queue] : queues) {
      for (const auto& [message, at] : queue.set_aside) last = std::max(last, std::optional(at));
    }
    return last;
  }
};

struct TraceStory {
  std::vector<JobStory> jobs;
  std::map<std::string, std::int64_t> counts;  // by the names of measures
  std::int64_t held = 0;                       // messages at brokers, at the end
  Time last_let_go = kStart;                   // when a broker last had one message less
  bool order_kept = true;
};

TraceStory read_story(std::span<const Entry> trace, const Board& board);

}  // namespace ackboard
