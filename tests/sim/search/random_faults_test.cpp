// Attacks random designs that pass their search with random faults, which are timed from the trace.
#include <algorithm>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "explain/story/story.hpp"
#include "sim/report.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/searches.hpp"

namespace ackboard::testing::random_faults_test {
namespace {

using nlohmann::json;

json random_steps(Dice& dice) {
  const json call = {{"step", "call"},
                     {"key", "business_id"},
                     {"on_409", dice.one_of({"retry", "retry", "ack"})},
                     {"timeout", dice.one_of({"3 s", "10 s", "80 s", "10 min"})},
                     {"requests", dice.one_of({1, 3})}};
  const json claim = {{"step", "claim"},
                      {"ttl", dice.one_of({"5 s", "20 s", "2 min"})},
                      {"on_busy", dice.one_of({"requeue", "wait", "ack"})}};
  const json ledger = {{"step", "effect"}, {"name", "ledger"}};
  const json handlers[] = {json::array({call, "ack"}),
                           json::array({"begin", "record", ledger, "commit", "ack"}),
                           json::array({"begin", "record", call, ledger, "commit", "ack"}),
                           json::array({call, "begin", "record", ledger, "commit", "ack"}),
                           json::array({"begin", "check", ledger, "record", "commit", "ack"}),
                           json::array({claim, call, "complete", "ack"}),
                           json::array({claim, "begin", ledger, "complete", "commit", "ack"})};
  return dice.one_of(handlers);
}

// The lifetimes and limits are close to what one or two faults use up.
std::string random_design(Dice& dice) {
  struct Broker {
    const char *params, *in, *out;
  };
  const Broker brokers[] = {
      {R"({"product": "rabbitmq-3.13-classic"})", "amqp", "amqp"},
      {R"({"tries": 5, "dead_letter_queue": true})", "amqp", "amqp"},
      {R"({"tries": 20, "time_to_live": "40 s"})", "amqp", "amqp"},
      {R"({"product": "sqs-standard", "lease": "30 s"})", "sqs", "sqs"},
      {R"({"product": "sqs-standard", "lease": "20 s", "tries": 6, "dead_letter_queue": true})", "sqs",
       "sqs"},
      {R"({"product": "jetstream", "lease": "10 s"})", "amqp", "amqp"},
      {R"({"product": "stripe-webhooks"})", "in_process", "http1"},
      {R"({"product": "kafka-java", "partitions": 2, "begins_at": "earliest"})", "kafka", "kafka"}};
  const Broker broker = dice.one_of(brokers);
  const auto lifetime = [&dice] { return dice.one_of({"605 s", "620 s", "650 s", "12 min", "1 h", "1 d"}); };
  json board = {{"shop",
                 {{"kind", "users"},
                  {"jobs", dice.one_of({1, 1, 2, 3})},
                  {"arrivals", dice.one_of({"poisson 5/s", "every 3 s"})}}},
                {"queue", json::parse(broker.params)},
                {"worker",
                 {{"kind", "worker"},
                  {"replicas", dice.between(1, 2)},
                  {"workers", dice.one_of({1, 1, 2})},
                  {"requeue_after", dice.one_of({"1 s", "2 s", "7 s"})},
                  {"handler", random_steps(dice)}}},
                {"db", {{"kind", "database"}, {"record_kept_for", lifetime()}}},
                {"bank",
                 {{"kind", "payment_provider"},
                  {"keys_kept_for", lifetime()},
                  {"handling_time", dice.one_of({"150 ms", "2 s"})}}}};
  board["queue"]["kind"] = "broker";
  const auto link = [&dice](const char* from, const char* to, const char* protocol) {
    return json{
        {"from", from}, {"to", to}, {"protocol", protocol}, {"rtt", dice.one_of({"1 ms", "1 ms", "20 ms"})}};
  };
  const json links = {link("shop", "queue", broker.in), link("queue", "worker", broker.out),
                      link("worker", "db", "sql"), link("worker", "bank", "http1")};
  return json{{"version", 1},
              {"name", "random"},
              {"board", board},
              {"links", links},
              {"goals", {{"duplicates", "none"}, {"lost_writes", "none"}}}}
      .dump();
}

// Chooses its faults without the search's code.
class Attacker {
 public:
  Attacker(const Variant& variant, Dice& dice)
      : variant_(variant), board_(variant.board), dice_(dice), simulation_(board_) {}

  // Returns false if the faults violate a goal. A run that is too long has no result.
  bool survives(const Schedule& faults) {
    points_.clear();
    simulation_.reset({.keep = Keep::trace, .event_limit = 20'000});
    simulation_.inject(faults);
    simulation_.watch(&points_);
    while (simulation_.step()) {
    }
    const Tally& tally = simulation_.finish();
    return tally.ending != Ending::drained ||
           std::all_of(variant_.goals.begin(), variant_.goals.end(),
                       [&](const Goal& goal) { return goal.met_by(goal.measure->value(tally, board_)); });
  }

  // A fault of any kind in the last run.
  Injection fault() {
    while (dice_.one_in(2)) {
      const FaultPoint& point = points_[dice_.below(points_.size())];
      if (kind_that_hits(board_, kinds_, point) != nullptr) return {point, 0s};
    }
    const Time at = time_near_event();
    const std::size_t link = dice_.below(board_.links.size());
    const Link& chosen = board_.links[link];
    const bool is_consumer = board_.parts[index(chosen.client)].role == Role::consumer;
    if (dice_.one_in(2))
      return fault_at_moment(Signal::crash,
                             index(is_consumer && dice_.one_in(2) ? chosen.client : chosen.server), at, 0s);
    if (is_consumer && dice_.one_in(3)) return fault_at_moment(Signal::freeze, index(chosen.client), at, 0s);
    if (chosen.has_positions && dice_.one_in(2)) return fault_at_moment(Signal::rebalance, link, at, 0s);
    Injection cut = fault_at_moment(Signal::disconnect, link, at, 0s);
    cut.point.after = is_consumer && dice_.one_in(2);
    return cut;
  }

  // Gives the last fault the longest duration, a random one, or one that ends near an event.
  void choose_duration(Schedule& faults, Duration longest) {
    Injection& last = faults.back();
    last.amount = longest;
    if (dice_.one_in(3) || !survives(faults)) return;
    const Duration to_event = time_near_event() - (last.at == kNever ? kStart : last.at);
    last.amount = dice_.one_in(2) && to_event > 0s && to_event < longest
                      ? to_event
                      : 1ns + Duration{dice_.between(0, longest.count() - 1) >> dice_.one_of({0, 0, 3, 6})};
  }

  [[nodiscard]] std::string words(const Schedule& faults) const {
    std::string text;
    for (const Injection& each : faults)
      text += fault_words(board_, each) + " (" + std::to_string(each.amount / 1ms) + " ms); ";
    return text;
  }

 private:
  Time time_near_event() {
    const std::span<const Entry> trace = simulation_.trace();
    const Time event = trace[dice_.below(trace.size())].at;
    if (dice_.one_in(3)) return kStart + Duration{dice_.between(0, (event - kStart).count())};
    const std::int64_t reach = dice_.one_of({400'000, 400'000, 100'000'000, 2'000'000'000});
    return std::max(kStart + 1ns, event + Duration{dice_.between(-reach, reach)});
  }

  const Variant& variant_;
  const Board& board_;
  Dice& dice_;
  std::vector<const FaultKind*> kinds_ = usual_search(2).kinds;
  Simulation simulation_;
  std::vector<FaultPoint> points_;
};

// Each of these returns the faults that violate a goal, in words, or nothing.

std::string attack_with_pair(Attacker& attacker, const Assumptions& assumed) {
  Schedule faults;
  while (attacker.survives(faults)) {
    if (faults.size() == 2) return {};
    faults.push_back(attacker.fault());
    if (const Assumption assumption = assumption_of(faults.back()))
      attacker.choose_duration(faults, (assumed.*assumption).value());
  }
  return attacker.words(faults);
}

std::string attack_margin(Attacker& attacker, const Board& board,
                          const std::vector<ExplainedMargin>& margins) {
  attacker.survives({});
  Schedule faults{attacker.fault()};
  for (const ExplainedMargin& margin : margins) {
    if (margin.assumption != assumption_of(faults.back()) ||
        margin.where != component_of(board, faults.back()))
      continue;
    attacker.choose_duration(faults, margin.safe_up_to);
    if (!attacker.survives(faults)) return attacker.words(faults) + margin_sentence(margin);
  }
  return {};
}

void attack_designs(std::uint64_t first_seed, std::size_t designs, int attacks) {
  std::size_t passed = 0;
  for (std::uint64_t seed = first_seed; passed < designs; ++seed) {
    REQUIRE(seed < first_seed + 20 * designs);
    Dice dice(seed);
    const std::string design = random_design(dice);
    const Variant variant = searched(design);
    SearchOptions options = usual_search(2);
    options.ends_at_violation = true;
    const JudgedSearch judged = judge_search(variant, options);
    INFO("seed " << seed << ": " << design);
    if (conclusion_of(judged) != Conclusion::pass) {
      REQUIRE(conclusion_of(judged) == Conclusion::fail);
      CHECK(!passes_with(searched_variant(judged, variant), judged.result.breaks.front().faults));
      continue;
    }
    ++passed;
    Attacker attacker(variant, dice);
    std::string pair, below_margin;
    for (int at = 0; at < attacks && pair.empty(); ++at)
      pair = attack_with_pair(attacker, with_defaults({}, variant.board));
    for (int at = 0; at < attacks / 8 && below_margin.empty(); ++at)
      below_margin = attack_margin(attacker, variant.board, judged.margins);
    INFO(pair << below_margin);
    CHECK(pair.empty());
    CHECK(below_margin.empty());
  }
}

}  // namespace

TEST_CASE("random pairs that are timed from the trace break the designs that only timed pairs break",
          "[large]") {
  const std::string name =
      GENERATE("late-retry-and-pause", "slow-call-and-worker-crash", "two-crashes-in-a-request");
  const Variant variant = searched(finding("search/" + name));
  Dice dice(1);
  Attacker attacker(variant, dice);
  int attacks = 0;
  while (attacks < 100'000 && attack_with_pair(attacker, with_defaults({}, variant.board)).empty()) ++attacks;
  INFO(name);
  CHECK(attacks < 100'000);
}

TEST_CASE("random faults within the assumptions and the margins break no design that passes", "[large]") {
  attack_designs(1, 10, 8'000);
}

TEST_CASE("random faults within the assumptions and the margins break none of many designs that pass",
          "[long]") {
  attack_designs(1'000, 80 / kOneIn + 1, 8'000);
}

}  // namespace ackboard::testing::random_faults_test
