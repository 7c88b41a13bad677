#include "sim/parts/route_layout.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "sim/parts/broker.hpp"
#include "sim/parts/consumer.hpp"
#include "sim/parts/effect_layout.hpp"
#include "sim/parts/scheduler.hpp"
#include "sim/parts/step_links.hpp"
#include "sim/parts/users.hpp"

namespace ackboard {
namespace {

// What a source says about its messages.
struct Address {
  PartId broker{};
  std::string topic;
  std::optional<Duration> delay{};
  PartId producer = kNoPart;
};

std::optional<Address> address_of(const Board& board, const BoardHandler& handler, const HandlerStep& step) {
  const PartId broker = broker_of_step(board, handler, step);
  if (broker == kNoPart) return std::nullopt;
  if (step.kind->role == StepRole::publishes) return Address{broker, step.topic, step.delay};
  return Address{
      broker,
      board.params<ConsumerParams>(board.links[index(link_of_step(board, handler, step))].server).topic};
}

std::optional<Address> address_of(const Board& board, PartId id) {
  const Part& part = board.parts[index(id)];
  if (part.role != Role::publisher && part.role != Role::scheduler) return std::nullopt;
  const PartId broker = board.links[index(part.links.front())].server;
  if (part.role == Role::scheduler) return Address{broker, board.params<SchedulerParams>(id).topic};
  return Address{broker, board.params<UsersParams>(id).topic, std::nullopt, id};
}

// Precondition: the address has a route.
Destination destination_at(const Board& board, const Address& address) {
  const std::vector<RouteId>& routes = board.parts[index(address.broker)].routes;
  const auto topic_of = [&board](RouteId route) -> const std::string& {
    return board.routes[index(route)].topic;
  };
  return {*std::ranges::find(routes, address.topic, topic_of),
          address.delay.value_or(board.params<BrokerParams>(address.broker).delay), address.producer};
}

DestinationId id_of_destination(const Board& board, const Destination& destination) {
  return DestinationId{static_cast<std::uint16_t>(std::ranges::find(board.destinations, destination) -
                                                  board.destinations.begin())};
}

class RouteMaker {
 public:
  RouteMaker(Board& board, std::vector<BoardProblem>& problems) : board_(board), problems_(problems) {}

  Wiring make() && {
    find_sources();
    find_unused_links();
    for (std::size_t at = 0; at < board_.parts.size() && board_.routes.size() < kMostRoutes + 1; ++at) {
      if (board_.parts[at].role == Role::broker) add_routes_of(PartId{static_cast<std::uint16_t>(at)});
    }
    if (board_.routes.size() > kMostRoutes) complain("board", "has more than 255 topics");
    if (!problems_.empty()) return {};
    add_destinations();
    for (const BoardHandler& handler : board_.handlers) check_topics(handler);
    const std::size_t drafted = board_.links.size();
    for (std::size_t at = 0; at < drafted && problems_.empty(); ++at) {
      if (board_.links[at].talk == Talk::consuming) subscribe(LinkId{static_cast<std::uint16_t>(at)});
    }
    if (problems_.empty()) check_competitors();
    return std::move(wiring_);
  }

 private:
  struct Source {
    Address address;
    std::string path;  // of its topic in the file
    PartId part = kNoPart;
    std::optional<HandlerId> handler{};
    bool is_usual = true;
    bool sends = true;  // false for a link that no step uses
  };

  void complain(std::string path, Sentence message, std::string unknown = {},
                std::vector<std::string> known = {}) {
    if (told_.insert(path).second)
      problems_.push_back({std::move(path), std::move(message), std::move(unknown), std::move(known)});
  }

  void find_sources() {
    for (std::size_t at = 0; at < board_.parts.size(); ++at) {
      const PartId id{static_cast<std::uint16_t>(at)};
      if (std::optional<Address> address = address_of(board_, id))
        sources_.push_back({std::move(*address), "board." + board_.parts[at].drafted, id});
    }
    for (const BoardHandler& handler : board_.handlers) {
      for (const StatedStep& each : stated_steps(handler)) {
        std::optional<Address> address = address_of(board_, handler, each.step);
        if (!address) continue;
        std::string path =
            each.step.kind->role == StepRole::publishes
                ? board_.path_of(handler, each.is_giving_up) + '.' + std::to_string(each.place)
                : "board." + server_of(board_, link_of_step(board_, handler, each.step)).drafted;
        sources_.push_back(
            {std::move(*address), std::move(path), kNoPart, board_.id_of(handler), !each.is_recovery()});
      }
    }
  }

  // The broker without topics and producers to which a worker's link leads, if there is exactly one.
  [[nodiscard]] PartId plain_broker_at(const Link& link) const {
    const Part& server = board_.parts[index(link.server)];
    std::vector<PartId> brokers = brokers_behind(board_, server);
    if (link.talk == Talk::publishing) brokers = {link.server};
    if (const auto* provider = std::any_cast<ConsumerParams>(&server.params);
        provider != nullptr && !provider->notifies.empty())
      brokers = {board_.find_part(provider->notifies).value_or(kNoPart)};
    const auto rules_it_out = [&](const Source& source) {
      return source.address.broker == brokers.front() &&
             (!source.address.topic.empty() || source.address.producer != kNoPart);
    };
    return brokers.size() == 1 && std::ranges::none_of(sources_, rules_it_out) ? brokers.front() : kNoPart;
  }

  // A link that no step uses still counts, so that the missing publish shows as lost writes.
  void find_unused_links() {
    for (const BoardHandler& handler : board_.handlers) {
      for (const LinkId link : board_.part_of(handler).links) {
        const PartId broker = handler.name().empty() ? plain_broker_at(board_.links[index(link)]) : kNoPart;
        if (broker == kNoPart || board_.links[index(link)].client != handler.part) continue;
        const StepRole role =
            server_of(board_, link).role == Role::called ? StepRole::calls : StepRole::publishes;
        bool is_usual = false, is_recovery = false, is_elsewhere = false;
        for (const StatedStep& each : stated_steps(handler)) {
          if (each.step.kind->role != role) continue;
          const bool is_here = link_of_step(board_, handler, each.step) == link;
          if (is_here) (each.is_recovery() ? is_recovery : is_usual) = true;
          is_elsewhere = is_elsewhere || (!is_here && !each.is_recovery());
        }
        if (!is_usual && (is_elsewhere || is_recovery))
          sources_.push_back({{broker, {}}, {}, kNoPart, board_.id_of(handler), !is_recovery, false});
      }
    }
  }

  void add_routes_of(PartId id) {
    Part& broker = board_.parts[index(id)];
    std::vector<std::string> topics;
    for (const Source& source : sources_) {
      if (source.address.broker == id && !std::ranges::contains(topics, source.address.topic))
        topics.push_back(source.address.topic);
    }
    if (topics.empty()) {
      const bool has_publisher = std::ranges::any_of(
          broker.links, [this](LinkId link) { return board_.links[index(link)].talk == Talk::publishing; });
      complain("board." + broker.drafted,
               has_publisher ? "receives no messages: no upstream handler has the step \"publish\""
                             : "receives no events: no handler calls the provider that notifies it");
    }
    for (const Source& source : sources_) {
      if (source.address.broker == id && source.address.topic.empty() && topics.size() > 1)
        complain(source.path,
                 {"needs a \"topic\", because the other messages of `{1}` have one", {broker.drafted}});
    }
    for (std::string& topic : topics) {
      const auto hash = static_cast<std::uint32_t>(topic.empty() ? 0 : hash_name(topic));
      broker.routes.push_back(RouteId{static_cast<std::uint8_t>(board_.routes.size())});
      board_.routes.push_back({.broker = id, .topic = std::move(topic), .topic_hash = hash});
    }
  }

  void add_destinations() {
    for (const Source& source : sources_) {
      const Destination destination = destination_at(board_, source.address);
      if (source.handler) wiring_.feeds.push_back({*source.handler, destination.route, source.is_usual});
      if (!source.sends) continue;
      const DestinationId id = id_of_destination(board_, destination);
      if (index(id) == board_.destinations.size()) board_.destinations.push_back(destination);
      if (source.part != kNoPart) board_.parts[index(source.part)].destination = id;
    }
    if (board_.destinations.size() >= index(kNoDestination))
      complain("board", "has too many different delays");
  }

  [[nodiscard]] std::vector<std::string> topics_at(std::span<const LinkId> inputs) const {
    std::vector<std::string> topics;
    for (const LinkId link : inputs) {
      for (const RouteId route : server_of(board_, link).routes) {
        const std::string& topic = board_.routes[index(route)].topic;
        if (!topic.empty() && !std::ranges::contains(topics, topic)) topics.push_back(topic);
      }
    }
    return topics;
  }

  void check_topics(const BoardHandler& handler) {
    const Part& worker = board_.part_of(handler);
    const std::vector<std::string> published = topics_at(worker.input_links());
    for (const std::string& topic : handler.stated->taken_topics()) {
      if (std::ranges::contains(published, topic)) continue;
      const bool is_elsewhere = std::ranges::contains(board_.routes, topic, &Route::topic);
      complain("board." + worker.drafted + ".handlers." + handler.name(),
               {is_elsewhere ? "takes the topic `{1}`, but `{2}` has no link from the part that has it"
                             : "takes the topic `{1}`, which nobody publishes",
                {topic, worker.drafted}},
               topic, is_elsewhere ? std::vector<std::string>() : published);
      if (!is_elsewhere) blame_unread_sources(worker, topic);
    }
  }

  // The mistake is as likely to be in a source whose messages no handler takes.
  void blame_unread_sources(const Part& worker, const std::string& missing) {
    for (const Source& source : sources_) {
      const std::string& topic = source.address.topic;
      const auto is_its_broker = [&](LinkId link) {
        return board_.links[index(link)].server == source.address.broker;
      };
      const auto takes = [&topic](const BoardHandler& each) {
        return std::ranges::contains(each.stated->taken_topics(), topic);
      };
      if (!source.sends || std::ranges::none_of(worker.input_links(), is_its_broker) ||
          std::ranges::any_of(board_.handlers, takes))
        continue;
      complain(source.path,
               topic.empty()
                   ? Sentence("has no \"topic\"; did you mean `{1}`?", {missing})
                   : Sentence("sends to the topic `{1}`, which no handler names; did you mean `{2}`?",
                              {topic, missing}));
    }
  }

  // Workers that name one subscription compete for its messages.
  QueueId queue_of(PartId broker, const std::string& subscription, std::string_view topic) {
    const auto found = std::ranges::find_if(board_.queues, [&](const BrokerQueue& queue) {
      return queue.broker == broker && queue.name == subscription && queue.topic == topic;
    });
    if (found != board_.queues.end())
      return QueueId{static_cast<std::uint8_t>(found - board_.queues.begin())};
    if (board_.queues.size() == kMostQueues) {
      complain("links", "names more than 200 queues");
      return QueueId{};
    }
    const QueueId id{static_cast<std::uint8_t>(board_.queues.size())};
    board_.queues.push_back(
        {.broker = broker, .name = subscription, .topic = std::string(topic), .consumers = {}});
    board_.parts[index(broker)].queues.push_back(id);
    return id;
  }

  // Returns the Link of that queue on the connection. The first queue gets the drafted link itself.
  LinkId link_of_queue(LinkId connection, QueueId queue) {
    LinkId id = connection;
    if (!board_.links[index(connection)].handler_of_route.empty()) {
      for (; board_.links[index(id)].queue != queue; id = board_.links[index(id)].next_queue) {
        if (board_.links[index(id)].next_queue == kNoLink) add_link_after(id, queue);
      }
    }
    Link& link = board_.links[index(id)];
    link.queue = queue;
    link.handler_of_route.resize(board_.routes.size(), kUntaken);
    std::vector<LinkId>& consumers = board_.queues[index(queue)].consumers;
    if (!std::ranges::contains(consumers, id)) consumers.push_back(id);
    return id;
  }

  void add_link_after(LinkId last, QueueId queue) {
    const LinkId id{static_cast<std::uint16_t>(board_.links.size())};
    Link link = board_.links[index(last)];
    link.queue = queue;
    link.handler_of_route.clear();
    Part& client = board_.parts[index(link.client)];
    client.links.insert(std::ranges::find(client.links, last) + 1, id);
    ++client.inputs;
    board_.parts[index(link.server)].links.push_back(id);
    board_.links[index(last)].next_queue = id;
    board_.links.push_back(std::move(link));
  }

  void subscribe(LinkId id) {
    const PartId broker = board_.links[index(id)].server;
    const Part& worker = board_.parts[index(board_.links[index(id)].client)];
    const std::size_t drafted = board_.links[index(id)].first_replica;
    const bool is_request = board_.links[index(id)].carries_requests;
    for (BoardHandler& handler : std::span(board_.handlers).subspan(worker.first_handler, worker.handlers)) {
      std::string subscription =
          handler.stated->queue.empty() ? board_.draft->links[drafted].queue : handler.stated->queue;
      if (is_request || (subscription.empty() && !handler.name().empty())) subscription = worker.drafted;
      for (const RouteId route : board_.parts[index(broker)].routes) {
        const std::string& topic = board_.routes[index(route)].topic;
        if (handler.name().empty() || std::ranges::contains(handler.stated->taken_topics(), topic))
          take(handler, route, link_of_queue(id, queue_of(broker, subscription, topic_name(topic))));
      }
    }
    if (board_.links[index(id)].handler_of_route.empty()) complain_about_idle_link(id);
    if (board_.links.size() > kMostLinks)
      complain("links", "has more than 1,000 links, counting each queue of each replica");
  }

  void take(BoardHandler& handler, RouteId route, LinkId id) {
    Link& link = board_.links[index(id)];
    const std::uint8_t other = std::exchange(link.handler_of_route[index(route)], handler.ordinal);
    const Part& worker = board_.part_of(handler);
    if (other != kUntaken) {
      complain("board." + worker.drafted + ".handlers." + handler.name(),
               {link.carries_requests
                    ? "takes the request `{1}`, and so does `{2}`; a request runs one handler"
                    : R"(takes the topic `{1}`, and so does `{2}`; give one of them a "queue" of its own)",
                {board_.routes[index(route)].topic, board_.handlers_of(worker)[other].name()}});
    }
    if (!std::ranges::contains(handler.inputs, id)) handler.inputs.push_back(id);
    wiring_.intakes.push_back({board_.id_of(handler), route, link.queue});
  }

  void complain_about_idle_link(LinkId id) {
    const Link& link = board_.links[index(id)];
    const Part &worker = board_.parts[index(link.client)], &broker = board_.parts[index(link.server)];
    if (!link.carries_requests) {
      return complain(Board::path_of_link(*board_.draft, link.first_replica),
                      {"delivers nothing, because no handler of `{1}` takes a topic of `{2}`; remove it",
                       {worker.drafted, broker.drafted}});
    }
    std::vector<std::string> taken;
    for (const BoardHandler& handler : board_.handlers_of(worker))
      taken.insert(taken.end(), handler.stated->taken_topics().begin(), handler.stated->taken_topics().end());
    const std::string& topic = board_.routes[index(broker.routes.front())].topic;
    complain("board." + broker.drafted + ".topic",
             {topic.empty() ? "is missing: name the handler of `{2}` that the request runs"
                            : "is `{1}`, which no handler of `{2}` takes",
              {topic, worker.drafted}},
             topic, taken);
  }

  void check_competitors() {
    for (const BrokerQueue& queue : board_.queues) {
      const Link& first = board_.links[index(queue.consumers.front())];
      for (const LinkId id : queue.consumers) {
        for (const RouteId route : board_.parts[index(queue.broker)].routes) {
          const Link& link = board_.links[index(id)];
          const bool takes = link.handler_of_route[index(route)] != kUntaken;
          if (takes == (first.handler_of_route[index(route)] != kUntaken)) continue;
          complain("board." + board_.parts[index((takes ? first : link).client)].drafted,
                   {"has no handler for `{1}`, which `{2}` takes from the same queue; the workers of one "
                    "subscription must handle the same types",
                    {board_.routes[index(route)].topic,
                     board_.parts[index((takes ? link : first).client)].drafted}});
        }
      }
    }
  }

  static constexpr std::uint8_t kUntaken = 0xFF;
  Board& board_;
  std::vector<BoardProblem>& problems_;
  std::set<std::string> told_;  // replicas have the same problems
  std::vector<Source> sources_;
  Wiring wiring_;
};

}  // namespace

Wiring lay_out_routes(Board& board, std::vector<BoardProblem>& problems) {
  return RouteMaker(board, problems).make();
}

DestinationId destination_of_step(const Board& board, const BoardHandler& handler, const HandlerStep& step) {
  const std::optional<Address> address = address_of(board, handler, step);
  return address ? id_of_destination(board, destination_at(board, *address)) : kNoDestination;
}

}  // namespace ackboard
