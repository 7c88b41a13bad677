#include "tests/sim/fidelity/lease_clients.hpp"

#include <cmath>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/parts/broker_run.hpp"
#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"

namespace ackboard {
namespace {

using nlohmann::json;

constexpr std::uint32_t kNoRoom = 1000;  // the prefetch of each client

// One run at a time.
struct Script {
  json steps, results;
  std::map<PartId, std::size_t> reading;  // which step a client waits for
  std::map<std::string, std::uint32_t> deliveries;
  std::set<std::size_t> delayed;  // steps that have waited
  bool acks_all = false;          // those before it too
};
Script* script = nullptr;

Duration moment_of(const json& step) {
  return std::chrono::milliseconds(std::lround(step.at(0).get<double>() * 1000));
}

class Client {
 public:
  Client(Simulation& simulation, PartId part)
      : simulation_(simulation),
        part_(part),
        link_(simulation.board().parts[index(part)].links.front()),
        broker_(simulation.board().links[index(link_)].server) {}

  void start() {
    room() = kNoRoom;
    for (std::size_t at = 0; at < script->steps.size(); ++at) {
      if (script->steps[at].at(1) == simulation_.board().parts[index(part_)].name)
        schedule(moment_of(script->steps[at]), Signal::step_done, at);
    }
  }

  void on_event(const Event& event) {
    if (event.signal == Signal::step_done) return take(event.subject);
    if (event.signal == Signal::batch_due) return close(event.subject);
    if (event.signal == Signal::delivery_arrives) receive(event.subject);
  }

 private:
  std::uint32_t& room() { return simulation_.state().links[index(link_)].outstanding; }
  void schedule(Duration after, Signal signal, std::size_t step) {
    simulation_.schedule(after,
                         {.part = part_, .signal = signal, .subject = static_cast<std::uint32_t>(step)});
  }

  void take(std::size_t at) {
    const json& step = script->steps[at];
    const std::string what = step.at(2);
    if (what == "ack" && script->deliveries.empty()) return;  // of what nobody has read
    if (what == "read" || what == "pull_async" || what == "pull_until")
      return read(at, step.at(3), step.at(4), what == "read");
    if (what == "read_count") return read(at, step.at(3), 0, false);
    if (what == "claim") return read(at, std::min(step.at(3).get<std::uint32_t>(), returned()), 0, false);
    if (what == "got") script->results[at] = script->results[script->reading.at(part_)];
    if (what == "ack")
      tell(step.at(3), script->acks_all ? AcknowledgmentAux::settles_all : AcknowledgmentAux::keeps_place);
    if (what == "ack_range") {
      for (int job = step.at(3); job <= step.at(4); ++job)
        tell("m" + std::to_string(job) + "#1", AcknowledgmentAux::keeps_place);
    }
    const bool gives_back = what == "nak" || what == "release" || (step.size() > 4 && step.at(4) == 0);
    if (what == "renew" && !gives_back) tell(step.at(3), AcknowledgmentAux::renews);
    if (what == "release" && step.size() > 4 && script->delayed.insert(at).second)
      return schedule(std::chrono::seconds(step.at(4).get<int>()), Signal::step_done, at);
    if (gives_back) give_back(step.at(3), AcknowledgmentAux::gives_back);
    if (what == "term") give_back(step.at(3), AcknowledgmentAux::refuses);
    if (what == "give_up") room() = kNoRoom;
    if (what == "crash") simulation_.crash(part_, kEndless, kNoEntry, kCrashedByTime);
  }

  // What was read before, and whose lease is over: it waits in a lane of its own.
  std::uint32_t returned() {
    const BrokerQueue& queue = simulation_.board().queues.front();
    return static_cast<std::uint32_t>(simulation_.state().ready[queue.first_partition].size());
  }

  // As many as there are; if there is none, it waits for one.
  void read(std::size_t at, std::uint32_t most, double wait_s, bool waits_for_one) {
    script->results[at] = json::array();
    script->reading[part_] = at;
    room() = kNoRoom - most;
    Broker(simulation_, broker_).dispatch();
    const bool is_done = room() > kNoRoom - most || wait_s == 0;
    if (is_done) return close(at);
    if (waits_for_one) room() = kNoRoom - 1;
    schedule(std::chrono::milliseconds(std::lround(wait_s * 1000)), Signal::batch_due, at);
  }

  void close(std::size_t at) {
    if (script->reading[part_] == at) room() = kNoRoom;
  }

  void receive(std::uint32_t delivery) {
    const DeliveryRow& row = simulation_.state().deliveries[delivery];
    const MessageRow& message = simulation_.state().messages[index(row.message)];
    std::string name = "m" + std::to_string(job_number(message.job)) + "#" + std::to_string(row.number);
    script->deliveries[name] = delivery;
    const std::size_t at = script->reading.at(part_);
    const Duration now = simulation_.now() - kStart;
    const json& step = script->steps[at];
    const bool has_waited = step.at(2) != "claim" && step.size() > 4 && step.at(4) != 0;
    if (has_waited) {
      const long tenths = std::lround(static_cast<double>(now / 1ms) / 100);
      name += "@" + std::to_string(tenths / 10) + "." + std::to_string(tenths % 10);
    }
    script->results[at].push_back(name);
  }

  // "m1#2", or "m1" for the last delivery of it.
  void tell(const std::string& name, AcknowledgmentAux how) {
    auto found = script->deliveries.find(name);
    if (found == script->deliveries.end()) {
      found = std::prev(script->deliveries.lower_bound(name + "$"));
      for (const auto& [each, delivery] : script->deliveries) {
        const bool is_own =
            each.starts_with(name + "#") && simulation_.state().deliveries[delivery].link == link_;
        if (is_own) found = script->deliveries.find(each);
      }
    }
    simulation_.schedule(Duration::zero(), {.part = broker_,
                                            .signal = Signal::acknowledgment_arrives,
                                            .aux = static_cast<std::uint8_t>(how),
                                            .link = link_,
                                            .session = simulation_.state().links[index(link_)].server_session,
                                            .subject = found->second});
  }

  void give_back(const std::string& name, AcknowledgmentAux how) {
    ++room();  // what is given back takes no place any more, but this client does not read
    tell(name, how);
  }

  Simulation& simulation_;
  PartId part_;
  LinkId link_;
  PartId broker_;
};

const PartKind& client_kind() {
  static const PartKind kind = [] {
    PartKind each = *find_part_kind("worker");
    each.start = [](Simulation& simulation, PartId part) { Client(simulation, part).start(); };
    each.on_event = [](Simulation& simulation, PartId part, const Event& event) {
      Client(simulation, part).on_event(event);
    };
    each.on_connection = [](Simulation&, PartId, LinkId, bool, EntryId) {};
    each.on_crash = [](Simulation&, PartId, EntryId) {};
    each.held = [](Simulation&, PartId, LinkId) { return kNoRoom; };
    each.hash_state = do_nothing;
    return each;
  }();
  return kind;
}

// When each message was published first, and how much later again: "m1" is job 1.
struct Publishes {
  json arrivals = json::array(), repeats = json::array();
};

Publishes publishes_of(const json& steps) {
  Publishes all;
  std::map<std::string, double> first;
  for (const json& step : steps) {
    const std::string what = step.at(2);
    if (!what.starts_with("publish")) continue;
    if (what == "publish_range") {
      for (int job = step.at(3); job <= step.at(4); ++job) all.arrivals.push_back("0 ms");
      continue;
    }
    const std::size_t end = what == "publish" || what == "publish_r" ? step.size() : 4;
    for (std::size_t at = 3; at < end; ++at) {
      const auto [place, is_new] = first.emplace(step.at(at), step.at(0));
      const auto ms = [](double seconds) { return std::to_string(std::lround(seconds * 1000)) + " ms"; };
      if (is_new) {
        all.arrivals.push_back(ms(place->second));
      } else {
        all.repeats.push_back({{"kind", "repeat"},
                               {"job", std::stoi(place->first.substr(1))},
                               {"after", ms(step.at(0).get<double>() - place->second)}});
      }
    }
  }
  return all;
}

// The server is killed or stopped at one step, and started at a later one.
json restarts_of(const json& steps) {
  json faults = json::array();
  double down = -1;
  for (const json& step : steps) {
    const auto ms = [](double seconds) { return std::to_string(std::lround(seconds * 1000)) + " ms"; };
    if (step.at(2) == "kill9" || step.at(2) == "stop") down = step.at(0);
    if (step.at(2) == "start")
      faults.push_back({{"kind", "crash"},
                        {"part", "broker"},
                        {"at", ms(down)},
                        {"restart_after", ms(step.at(0).get<double>() - down)}});
  }
  return faults;
}

}  // namespace

json run_clients(const json& steps, json broker) {
  const std::string policy = broker.value("ack_policy", "explicit");
  broker.erase("ack_policy");
  Publishes publishes = publishes_of(steps);
  json faults = restarts_of(steps);
  faults.insert(faults.end(), publishes.repeats.begin(), publishes.repeats.end());
  json board{{"users", {{"kind", "users"}, {"arrivals", publishes.arrivals}}}, {"broker", broker}};
  board["broker"].update({{"kind", "broker"}, {"redelivery", "lease"}});
  json links = {{{"from", "users"}, {"to", "broker"}, {"protocol", "amqp"}, {"rtt", "0 s"}}};
  for (const std::string name : {"A", "B", "C"}) {
    board[name] = {{"kind", "worker"},
                   {"workers", kNoRoom},
                   {"prefetch", kNoRoom},
                   {"vcpu", 20},
                   {"auto_ack", policy == "none"}};
    links.push_back({{"from", "broker"}, {"to", name}, {"protocol", "http2"}, {"rtt", "0 s"}});
  }
  const json scenario{{"version", 1},   {"name", "clients"}, {"board", board},
                      {"links", links}, {"faults", faults},  {"until", "60 s"}};
  const auto read = read_scenario(scenario.dump(), {});
  for (const Problem& problem : read.error_or({})) UNSCOPED_INFO(problem.message);
  REQUIRE(read.has_value());
  Board own = read->variants.front().board;
  for (Part& part : own.parts) {
    if (part.role == Role::consumer) part.kind = &client_kind();
  }
  Script all{.steps = steps,
             .results = json(steps.size(), nullptr),
             .reading = {},
             .deliveries = {},
             .delayed = {},
             .acks_all = policy == "all"};
  script = &all;
  Simulation simulation(own);
  CHECK(simulation.run({}).fault.empty());
  return all.results;
}

}  // namespace ackboard
