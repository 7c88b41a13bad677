// Where messages go. A *route* is a broker, a topic and a type. Each source of messages sends to a route, and
// each handler takes some routes. A broker without topics has one unnamed route.
//
// parts/route_layout.hpp fills these tables, and parts/subscriber_layout.hpp derives what each route reaches.
#pragma once

#include <algorithm>
#include <bitset>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/ids.hpp"
#include "sim/time.hpp"

namespace ackboard {

inline constexpr std::size_t kMostRoutes = 255, kMostQueues = 200, kMostSubscribers = 200, kMostLinks = 1000;

using RouteSet = std::bitset<kMostRoutes>;
using SubscriberSet = std::bitset<kMostSubscribers>;

// Returns the part of `name/type` that selects a queue.
constexpr std::string_view topic_name(std::string_view topic) { return topic.substr(0, topic.find('/')); }

struct Route {
  // A queue that stores a copy of each message, and the handlers that compete for that copy.
  struct Taker {
    QueueId queue{};
    SubscriberId subscriber{};
  };
  static constexpr std::uint16_t kNoColumn = 0xFFFF;

  PartId broker{};
  std::string topic;  // `name` or `name/type`; empty for the unnamed route
  std::vector<Taker> takers{};
  // Its column of State::relayed. If every job enters at this route, JobRow counts the publishes instead.
  std::uint16_t relayed_at = kNoColumn;
  std::uint16_t known_at = kNoColumn;  // its column of State::known, if the broker drops repeated publishes
  std::uint32_t topic_hash = 0;        // 0 for the unnamed route
  GroupId group{};
  SubscriberSet reaches{};  // through any chain of publishes

  [[nodiscard]] bool is_entry() const { return relayed_at == kNoColumn; }
  // Precondition: the queue takes this route.
  [[nodiscard]] SubscriberId subscriber_in(QueueId queue) const {
    return std::ranges::find(takers, queue, &Taker::queue)->subscriber;
  }
};

// How one source sends its messages: a producer, a scheduler, a `publish` step or a provider that notifies.
struct Destination {
  RouteId route{};
  Duration delay{};           // for which the broker holds a stored message
  PartId producer = kNoPart;  // if the source is a producer
  friend bool operator==(const Destination&, const Destination&) = default;
};

// The handlers that compete for the same messages: one handler in all its replicas, and the handlers of other
// workers with its subscription. They have the same effects, and share the keys of the ID check.
struct Subscriber {
  std::vector<HandlerId> handlers;  // the first one stands for the others
  std::vector<RouteId> routes{};
  std::vector<QueueId> queues{};
  // The first of the subscribers that share a worker or a subscription. They share the effects of one name.
  SubscriberId service{};
  GroupId group{};
  SubscriberSet feeds{};          // directly
  SubscriberSet usually_feeds{};  // the same, for a job that goes well
  SubscriberSet reaches{};        // through any chain of publishes; includes itself
  bool is_for_recovery = false;   // a job that goes well never comes here
  bool is_scheduled = false;      // it is for recovery, and a scheduler's messages reach it
};

}  // namespace ackboard
