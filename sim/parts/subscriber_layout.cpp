#include "sim/parts/subscriber_layout.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <string>
#include <utility>

#include "sim/courses.hpp"
#include "sim/parts/users.hpp"

namespace ackboard {
namespace {

class DisjointSets {
 public:
  explicit DisjointSets(std::size_t size) : parents_(size) { std::iota(parents_.begin(), parents_.end(), 0); }

  // Returns the smallest member of the set.
  std::size_t find(std::size_t member) {
    while (parents_[member] != member) member = parents_[member] = parents_[parents_[member]];
    return member;
  }
  void join(std::size_t one, std::size_t other) {
    one = find(one);
    other = find(other);
    parents_[std::max(one, other)] = std::min(one, other);
  }
  // Joins the member with the first one that had the same key.
  template <class Key>
  void join_by(std::map<Key, std::size_t>& firsts, const Key& key, std::size_t member) {
    join(member, firsts.try_emplace(key, member).first->second);
  }

 private:
  std::vector<std::size_t> parents_;
};

template <class Value>
void add_once(std::vector<Value>& values, Value value) {
  if (!std::ranges::contains(values, value)) values.push_back(value);
}

SubscriberSet takers_of(const Route& route) {
  SubscriberSet takers;
  for (const Route::Taker& taker : route.takers) takers.set(index(taker.subscriber));
  return takers;
}

// Adds every subscriber that one of the set feeds, directly or not.
SubscriberSet closure_of(const Board& board, SubscriberSet reached, SubscriberSet Subscriber::*feeds) {
  for (SubscriberSet followed; followed != reached;) {
    for (std::size_t at = 0; at < board.subscribers.size(); ++at) {
      if (!reached[at] || followed[at]) continue;
      followed.set(at);
      reached |= board.subscribers[at].*feeds;
    }
  }
  return reached;
}

class SubscriberMaker {
 public:
  SubscriberMaker(Board& board, const Wiring& wiring, std::vector<BoardProblem>& problems)
      : board_(board), wiring_(wiring), problems_(problems) {}

  void make() {
    add_subscribers();
    if (!problems_.empty()) return;
    join_services();
    follow_producers();
    find_reach();
    add_groups();
    if (!problems_.empty()) return;
    number_relayed_routes();
    for (const Destination& each : board_.destinations) {
      const bool is_later = each.producer != kNoPart && board_.parts[index(each.producer)].follows != kNoPart;
      const Duration after = is_later ? board_.params<UsersParams>(each.producer).delay : 0s;
      board_.longest_delay = std::max(board_.longest_delay, sum_of(after, each.delay));
    }
    board_.has_services = has_services();
  }

 private:
  [[nodiscard]] RouteId route_of(const Part& source) const {
    return board_.destinations[index(source.destination)].route;
  }

  // Subscribers are numbered like their first queues.
  void add_subscribers() {
    DisjointSets competitors(board_.handlers.size());
    std::map<std::pair<QueueId, RouteId>, std::size_t> firsts;
    for (const Intake& each : wiring_.intakes)
      competitors.join_by(firsts, {each.queue, each.route}, index(each.handler));
    std::map<std::size_t, std::size_t> numbers;
    for (const auto& [inbox, handler] : firsts) {
      const std::size_t number = numbers.try_emplace(competitors.find(handler), numbers.size()).first->second;
      if (number == kMostSubscribers)
        return problems_.push_back({"board", "has more than 200 different handlers"});
      if (number == board_.subscribers.size()) board_.subscribers.emplace_back();
      add_once(board_.subscribers[number].queues, inbox.first);
      add_once(board_.subscribers[number].routes, inbox.second);
      board_.routes[index(inbox.second)].takers.push_back(
          {inbox.first, SubscriberId{static_cast<std::uint8_t>(number)}});
    }
    for (const Intake& each : wiring_.intakes) {
      const std::size_t number = numbers.at(competitors.find(index(each.handler)));
      board_.handlers[index(each.handler)].subscriber = SubscriberId{static_cast<std::uint8_t>(number)};
      add_once(board_.subscribers[number].handlers, each.handler);
    }
  }

  void join_services() {
    DisjointSets services(board_.subscribers.size());
    std::map<std::uint16_t, std::size_t> by_worker;
    std::map<std::pair<PartId, std::string>, std::size_t> by_subscription;
    for (const Intake& each : wiring_.intakes) {
      const BoardHandler& handler = board_.handlers[index(each.handler)];
      const BrokerQueue& queue = board_.queues[index(each.queue)];
      services.join_by(by_worker, board_.part_of(handler).first_replica, index(handler.subscriber));
      services.join_by(by_subscription, {queue.broker, queue.name}, index(handler.subscriber));
    }
    for (std::size_t at = 0; at < board_.subscribers.size(); ++at)
      board_.subscribers[at].service = SubscriberId{static_cast<std::uint8_t>(services.find(at))};
  }

  void follow_producers() {
    for (std::size_t at = 0; at < board_.parts.size(); ++at) {
      Part& part = board_.parts[at];
      const auto* params = std::any_cast<UsersParams>(&part.params);
      if (params == nullptr || !params->jobs_of) continue;
      part.follows = board_.find_part(*params->jobs_of).value_or(kNoPart);
      std::vector<PartId>& followers = board_.parts[index(part.follows)].followers;
      followers.push_back(PartId{static_cast<std::uint16_t>(at)});
      if (followers.size() == kMostFollowers + 1)
        problems_.push_back({"board." + *params->jobs_of, "has more than 31 producers of later messages"});
    }
  }

  void find_reach() {
    for (const Feed& feed : wiring_.feeds) {
      Subscriber& from = board_.subscribers[index(board_.handlers[index(feed.from)].subscriber)];
      from.feeds |= takers_of(board_.routes[index(feed.to)]);
      if (feed.is_usual) from.usually_feeds |= takers_of(board_.routes[index(feed.to)]);
    }
    for (std::size_t at = 0; at < board_.subscribers.size(); ++at)
      board_.subscribers[at].reaches = closure_of(board_, SubscriberSet().set(at), &Subscriber::feeds);
    for (Route& route : board_.routes)
      route.reaches = closure_of(board_, takers_of(route), &Subscriber::feeds);
    std::vector<RouteId> entries;
    SubscriberSet reached, scheduled;
    for (const Part& part : board_.parts) {
      if (part.destination == kNoDestination) continue;
      reached |= board_.route_of(part.destination).reaches;
      if (part.role == Role::publisher) entries.push_back(route_of(part));
      if (part.role == Role::scheduler) scheduled |= takers_of(board_.route_of(part.destination));
    }
    const SubscriberSet usual = usually_reached(board_, entries);
    scheduled &= ~usual;
    for (std::size_t round = 0; round < board_.subscribers.size() && scheduled.any(); ++round) {
      for (std::size_t at = 0; at < board_.subscribers.size(); ++at) {
        if (scheduled[at]) scheduled |= board_.subscribers[at].feeds & ~usual;
      }
    }
    for (std::size_t at = 0; at < board_.subscribers.size(); ++at) {
      board_.subscribers[at].is_for_recovery = !usual[at];
      board_.subscribers[at].is_scheduled = scheduled[at];
      const BoardHandler& handler = board_.handler_of(SubscriberId{static_cast<std::uint8_t>(at)});
      if (!reached[at] && problems_.empty())
        problems_.push_back({board_.path_of(handler),
                             "never runs: its messages come only from a cycle that no producer starts"});
    }
  }

  // The groups are in the order of the brokers at which their jobs enter.
  void add_groups() {
    DisjointSets connected(board_.routes.size());
    for (const Subscriber& subscriber : board_.subscribers) {
      for (const RouteId route : subscriber.routes)
        connected.join(index(route), index(subscriber.routes.front()));
    }
    for (const Feed& feed : wiring_.feeds)
      connected.join(index(feed.to),
                     index(board_.subscriber_of(board_.handlers[index(feed.from)]).routes.front()));
    for (const Part& part : board_.parts) {
      if (part.follows != kNoPart)
        connected.join(index(route_of(part)), index(route_of(board_.parts[index(part.follows)])));
    }
    std::map<std::size_t, GroupId> groups;
    for (const PartId producer : producers_by_broker()) {
      const GroupId next{static_cast<std::uint8_t>(groups.size())};
      const GroupId id =
          groups.try_emplace(connected.find(index(route_of(board_.parts[index(producer)]))), next)
              .first->second;
      if (id == next) board_.groups.emplace_back();
      board_.groups[index(id)].producers.push_back(producer);
    }
    // A route that only a scheduler leads to gets the jobs of the only group.
    for (std::size_t at = 0; at < board_.routes.size(); ++at) {
      const auto found = groups.find(connected.find(at));
      if (found != groups.end()) board_.routes[at].group = found->second;
      if (found == groups.end() && groups.size() > 1 && problems_.empty())
        problems_.push_back(
            {"board." + board_.parts[index(board_.routes[at].broker)].drafted,
             "receives messages only from a scheduler, so all producers must publish to one other broker"});
    }
    for (Subscriber& subscriber : board_.subscribers)
      subscriber.group = board_.routes[index(subscriber.routes.front())].group;
    for (BoardHandler& handler : board_.handlers) handler.group = board_.subscriber_of(handler).group;
    for (Part& part : board_.parts) {
      if (part.destination != kNoDestination) part.group = board_.route_of(part.destination).group;
    }
  }

  [[nodiscard]] std::vector<PartId> producers_by_broker() const {
    std::vector<PartId> producers;
    for (std::size_t at = 0; at < board_.parts.size(); ++at) {
      const Part& part = board_.parts[at];
      if (part.role == Role::publisher && part.follows == kNoPart)
        producers.push_back(PartId{static_cast<std::uint16_t>(at)});
    }
    std::ranges::sort(producers, {}, [this](PartId id) {
      const LinkId link = board_.parts[index(id)].links.front();
      return std::pair(board_.links[index(link)].server, link);
    });
    return producers;
  }

  // A route is an entry if every job that comes to it has entered the board there.
  void number_relayed_routes() {
    RouteSet relayed;
    for (const Feed& feed : wiring_.feeds) relayed.set(index(feed.to));
    for (const Part& part : board_.parts) {
      if (part.destination == kNoDestination) continue;
      const auto enters_elsewhere = [&](PartId producer) {
        return route_of(board_.parts[index(producer)]) != route_of(part);
      };
      if (part.follows != kNoPart ||
          (part.role == Role::scheduler &&
           std::ranges::any_of(board_.groups[index(part.group)].producers, enters_elsewhere)))
        relayed.set(index(route_of(part)));
    }
    for (std::size_t at = 0; at < board_.routes.size(); ++at) {
      if (relayed[at]) board_.routes[at].relayed_at = board_.relayed++;
    }
  }

  [[nodiscard]] bool has_services() const {
    const auto is_service = [](const Part& part) {
      const auto* users = std::any_cast<UsersParams>(&part.params);
      return part.inputs > 1 || part.sends_requests() ||
             (users != nullptr && (users->jobs_of || !users->cases.empty()));
    };
    bool has_cycle = false;
    for (std::size_t from = 0; from < board_.subscribers.size(); ++from) {
      for (std::size_t to = 0; to < board_.subscribers.size(); ++to)
        has_cycle = has_cycle || (board_.subscribers[from].feeds[to] && board_.subscribers[to].reaches[from]);
    }
    return has_cycle || std::ranges::any_of(board_.parts, is_service) ||
           std::ranges::any_of(board_.routes, [](const Route& route) { return !route.topic.empty(); }) ||
           board_.longest_delay > 0s;
  }

  Board& board_;
  const Wiring& wiring_;
  std::vector<BoardProblem>& problems_;
};

}  // namespace

void lay_out_subscribers(Board& board, const Wiring& wiring, std::vector<BoardProblem>& problems) {
  SubscriberMaker(board, wiring, problems).make();
}

SubscriberSet usually_reached(const Board& board, std::span<const RouteId> routes) {
  SubscriberSet takers;
  for (const RouteId route : routes) takers |= takers_of(board.routes[index(route)]);
  return closure_of(board, takers, &Subscriber::usually_feeds);
}

}  // namespace ackboard
