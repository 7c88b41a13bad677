#include "tests/support/random_services.hpp"

#include <set>
#include <string>
#include <vector>

#include "tests/support/dice.hpp"

namespace ackboard {
namespace {

using Text = nlohmann::ordered_json;

struct BrokerProduct {
  const char *name, *protocol;
};
constexpr BrokerProduct kBrokerProducts[] = {
    {"rabbitmq-3.13-quorum", "amqp"}, {"kafka", "kafka"}, {"sqs-standard", "sqs"}};

std::string numbered(const char* name, std::uint64_t number) { return name + std::to_string(number); }

Text broker_of(const BrokerProduct& product) {
  Text broker{{"kind", "broker"}, {"product", product.name}, {"dead_letter_queue", true}};
  if (std::string_view(product.name) == "kafka") {
    broker["begins_at"] = "earliest";
  } else {
    broker["max_attempts"] = 5;
  }
  return broker;
}

Text empty_scenario() {
  return {{"version", 1},
          {"name", "services"},
          {"board", Text::object()},
          {"links", Text::array()},
          {"faults", Text::array()},
          {"goals", {{"duplicates", "none"}, {"lost_writes", "none"}}}};
}

void add_link(Text& scenario, const std::string& from, const std::string& to, const char* protocol) {
  const Text link{{"from", from}, {"to", to}, {"protocol", protocol}};
  if (!std::ranges::contains(scenario["links"], link)) scenario["links"].push_back(link);
}

enum class HandlerStyle : std::uint8_t { plain, acks_first, publishes_after_commit, inbox };

Text steps_in(HandlerStyle style, const Text& effect, const std::vector<Text>& publishes) {
  const bool has_record = style >= HandlerStyle::publishes_after_commit;
  Text steps = Text::array();
  if (style == HandlerStyle::acks_first) steps.push_back("ack");
  if (has_record) steps = {"begin", "record"};
  steps.push_back(effect);
  if (style == HandlerStyle::publishes_after_commit) steps.push_back("commit");
  for (const Text& publish : publishes) steps.push_back(publish);
  if (style == HandlerStyle::inbox) steps.push_back("commit");
  if (style != HandlerStyle::acks_first) steps.push_back("ack");
  return steps;
}

class ServiceRoller {
 public:
  explicit ServiceRoller(std::uint64_t number) : dice_(number) {}

  Text roll() {
    scenario_["board"]["bus"] = broker_of(product_);
    for (std::uint64_t at = 0; at < count_; ++at) {
      const bool is_safe = is_careful_ || dice_.one_in(2);
      handlers_.push_back({numbered("service", dice_.below(workers_)),
                           numbered(dice_.one_in(2) ? "events/type" : "topic", at),
                           is_safe ? HandlerStyle::inbox : static_cast<HandlerStyle>(dice_.below(3))});
      if (at > 0) add_publish(dice_.below(at), at);
      if (at > 1 && dice_.one_in(4)) add_publish(dice_.below(at), at);
    }
    // The ID check ends the cycle.
    if (const std::uint64_t last = count_ - 1;
        handlers_[last].style == HandlerStyle::inbox && dice_.one_in(3))
      add_publish(last, has_requests_ ? last : dice_.below(count_));
    // No handler takes this one.
    if (count_ == 4) handlers_.back().publishes.push_back({{"step", "publish"}, {"topic", "audit"}});
    for (std::uint64_t at = 0; at < count_; ++at) add_handler(at);
    add_producers();
    for (std::uint64_t left = dice_.below(4); left > 0; --left) scenario_["faults"].push_back(some_fault());
    return scenario_;
  }

 private:
  struct Planned {
    std::string worker, topic;
    HandlerStyle style;
    std::vector<Text> publishes{};
    std::set<std::uint64_t> followers{};
  };

  void add_condition(Text& step) {
    if (has_cases_ && dice_.one_in(3)) step[dice_.one_in(2) ? "if" : "unless"] = "rare";
  }

  void add_publish(std::uint64_t from, std::uint64_t to) {
    if (!handlers_[from].followers.insert(to).second) return;
    Text step{{"step", "publish"}, {"topic", handlers_[to].topic}};
    if (dice_.one_in(5)) step["delay"] = dice_.one_of({"1 ms", "300 ms", "20 s"});
    add_condition(step);
    handlers_[from].publishes.push_back(std::move(step));
  }

  void add_handler(std::uint64_t at) {
    const Planned& handler = handlers_[at];
    const std::string &name = handler.worker, database = name + "_db", relay = name + "_relay";
    Text& board = scenario_["board"];
    if (!board.contains(name)) {
      board[database] = {{"kind", "database"}};
      board[name] = {{"kind", "worker"}, {"requeue_after", "1 s"}, {"concurrency", dice_.between(1, 2)}};

      if (dice_.one_in(5)) board[name]["replicas"] = 2;
      add_link(scenario_, name, database, "sql");
    }
    Text effect{{"step", "effect"}, {"name", numbered("write", at)}};
    if (at > 0) add_condition(effect);
    board[name]["handlers"][handler.topic] = steps_in(handler.style, effect, handler.publishes);
    if (at > 0 || !has_requests_) {
      add_link(scenario_, "bus", name, product_.protocol);
      if (std::string_view(product_.name) == "kafka") board[name]["commits"] = "lowest_open";
    }
    if (handler.publishes.empty()) return;
    // A worker either has an outbox for all its messages, or publishes them all directly.
    const auto is_inbox_or_other = [&](const Planned& each) {
      return each.worker != name || each.style == HandlerStyle::inbox;
    };
    if (!std::ranges::all_of(handlers_, is_inbox_or_other))
      return add_link(scenario_, name, "bus", product_.protocol);
    board[relay] = {{"kind", "relay"}};
    add_link(scenario_, relay, database, "sql");
    add_link(scenario_, relay, "bus", product_.protocol);
  }

  void add_producers() {
    Text web{{"kind", "producer"}, {"jobs", jobs_}, {"topic", handlers_.front().topic}};
    if (has_cases_) web["cases"] = {"usual", "rare"};
    if (dice_.one_in(2)) web["arrivals"] = "every 100 ms";
    scenario_["board"]["web"] = std::move(web);
    has_requests_ ? add_link(scenario_, "web", handlers_.front().worker, "http1")
                  : add_link(scenario_, "web", "bus", product_.protocol);
    if (!dice_.one_in(5)) return;
    Text later{{"kind", "producer"}, {"jobs", "web"}, {"delay", "200 ms"}, {"topic", handlers_.back().topic}};
    if (has_cases_) later["if"] = "rare";
    scenario_["board"]["later"] = std::move(later);
    add_link(scenario_, "later", "bus", product_.protocol);
  }

  Text some_fault() {
    const Planned& handler = handlers_[dice_.below(count_)];
    const char* const at = dice_.one_of({"2 ms", "100 ms", "155 ms", "310 ms", "1 s"});
    Text fault;
    switch (dice_.below(6)) {
      case 0:
        return {{"kind", "crash"}, {"part", dice_.one_in(3) ? "bus" : handler.worker}, {"at", at}};
      case 1:
        return {{"kind", "disconnect"}, {"link", "bus->" + handlers_.back().worker}, {"at", at}};
      case 2:
        fault = {{"kind", "crash"}, {"part", handler.worker}, {"handler", handler.topic}};
        fault[dice_.one_in(2) ? "before" : "after"] = dice_.one_in(2) ? "ack" : "effect";
        fault["job"] = dice_.between(1, jobs_);
        break;
      case 3:
        fault = {{"kind", "fail"}, {"part", handler.worker}, {"handler", handler.topic}, {"step", "effect"}};
        fault["probability"] = "50%";
        break;
      default:
        fault = {{"kind", "lose"},
                 {"what", dice_.one_of({"publish", "confirm", "delivery", "acknowledgment"})}};
        fault["probability"] = "20%";
    }
    fault["optional"] = true;
    return fault;
  }

  Dice dice_;
  const BrokerProduct product_ = dice_.one_of(kBrokerProducts);
  const std::uint64_t count_ = 2 + dice_.below(4), workers_ = 1 + dice_.below(3);
  const bool has_cases_ = dice_.one_in(2), has_requests_ = dice_.one_in(4), is_careful_ = dice_.one_in(3);
  const std::int64_t jobs_ = dice_.between(1, 2) + std::int64_t{has_cases_};
  std::vector<Planned> handlers_;
  Text scenario_ = empty_scenario();
};

}  // namespace

Text random_services(std::uint64_t number) { return ServiceRoller(number).roll(); }

TwinScenarios random_twins(std::uint64_t number) {
  Dice dice(number);
  const BrokerProduct product = dice.one_of(kBrokerProducts);
  const std::uint64_t count = 2 + dice.below(3);
  const std::int64_t jobs = dice.between(1, 4);
  // Worker N publishes to the topic or the broker N + 1, and the producer to number 0.
  std::vector<std::uint64_t> sources{0};
  while (sources.size() < count) sources.push_back(dice.below(sources.size() + 1));
  TwinScenarios twins{empty_scenario(), empty_scenario()};
  for (const bool has_topics : {true, false}) {
    Dice same = dice;
    Text& scenario = has_topics ? twins.with_topics : twins.with_brokers;
    Text& board = scenario["board"];
    const auto broker = [&](std::uint64_t source) {
      const std::string name = has_topics ? "bus" : numbered("broker", source);
      board[name] = broker_of(product);
      return name;
    };
    board["web"] = {{"kind", "producer"}, {"jobs", jobs}, {"arrivals", "every 70 ms"}};
    if (has_topics) board["web"]["topic"] = "topic0";
    add_link(scenario, "web", broker(0), product.protocol);
    for (std::uint64_t at = 0; at < count; ++at) {
      const std::string name = numbered("service", at);
      std::vector<Text> publishes;
      if (std::ranges::contains(sources, at + 1)) {
        publishes.push_back({{"step", "publish"}});
        if (has_topics) publishes.back()["topic"] = numbered("topic", at + 1);
        add_link(scenario, name, broker(at + 1), product.protocol);
      }
      const Text steps = steps_in(static_cast<HandlerStyle>(same.below(3)),
                                  {{"step", "effect"}, {"name", numbered("write", at)}}, publishes);
      add_link(scenario, broker(sources[at]), name, product.protocol);
      scenario["links"].back()["queue"] = name;
      board[name] = {{"kind", "worker"}, {"requeue_after", "1 s"}};
      (has_topics ? board[name]["handlers"][numbered("topic", sources[at])] : board[name]["handler"]) = steps;
      const std::int64_t job = same.between(1, jobs);
      if (same.one_in(2))
        scenario["faults"].push_back(
            {{"kind", "crash"}, {"part", name}, {"after", "effect"}, {"job", job}, {"optional", true}});
      if (same.one_in(4))
        scenario["faults"].push_back(
            {{"kind", "fail"},
             {"part", name},
             {"step", "effect"},
             {"job", job},
             {"delivery", same.one_in(2) && product.protocol[0] != 'k' ? Text("any") : Text(2)},
             {"optional", true}});
    }
  }
  return twins;
}

}  // namespace ackboard
