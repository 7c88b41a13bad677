// Where the time of a slow run went.
#include "explain/time/time_account.hpp"

#include <algorithm>
#include <string>

#include "explain/diagram/figure.hpp"
#include "explain/time/overrun.hpp"
#include "io/counterexample/counterexample.hpp"
#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/files/whole_file.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/random_designs.hpp"
#include "tests/support/texts.hpp"
#include "tests/support/told.hpp"

namespace ackboard::time_account_test {
namespace {

using testing::contains;
using Settings = std::vector<std::pair<std::string, std::string>>;

constexpr std::string_view kShop = R"({"version": 1, "name": "shop", "board": {
    "users": {"kind": "users", "jobs": 20, "arrivals": "at once"}, "broker": {"kind": "broker"},
    "worker": {"kind": "worker", "workers": 20, "handler": ["call", "ack"]},
    "bank": {"kind": "payment_provider", "handling_time": "200 ms"}},
  "links": [{"from": "users", "to": "broker", "protocol": "amqp"}, {"from": "broker", "to": "worker", "protocol": "http2"},
            {"from": "worker", "to": "bank", "protocol": "http2"}], "goals": {"duplicates": "none"}})";

Goal at_most(Duration limit, std::string_view measure = "completion_time") {
  Goal goal;
  goal.measure = find_measure_kind(measure);
  goal.most = limit.count();
  return goal;
}

std::optional<Variant> changed(Variant variant, const Settings& settings) {
  Node patch = empty_node(Node::Kind::object);
  for (const auto& [path, value] : settings) REQUIRE(set_text(patch, path, value));
  variant.document = merge_patch(variant.document, patch);
  return reread(std::move(variant));
}

Board first_scenario(const Settings& settings) {
  const std::string text = read_whole_file(ACKBOARD_SOURCE_DIR "/scenarios/idempotent-consumer.json").value();
  return changed(variants_of(text).back(), settings).value().board;
}

}  // namespace

TEST_CASE("too few workers are named, and a harmless fault is not blamed", "[time]") {
  const Board board = first_scenario({{"board.payments.workers", "5"}});
  const Cause cause = tell_overrun({&board}, at_most(40s)).value();
  // Ten workers need 200 rounds of 151 ms.
  CHECK(cause.headline ==
        "payments has too few workers: its `workers` is 5. With `workers` set to 10, the run takes 30.2 s "
        "instead of 60.4 s.");
  CHECK_FALSE(contains(cause.sentence, "fault"));
  CHECK_FALSE(tell_overrun({&board}, at_most(61s)));
  // The five jobs of one round have the same latency.
  CHECK(index(account_for_time({&board}, at_most(1s, "latency_p50")).value().late.job) / 5 == 999 / 5);

  Simulation simulation(board);
  CHECK(*std::max_element(cause.chart.queue_peaks.begin(), cause.chart.queue_peaks.end()) ==
        simulation.run({}).counters.held_peak);
  for (const int width : {328, 600}) {
    const Figure figure = time_figure(cause.chart, width);
    for (const FigureShape& shape : figure.shapes) {
      for (const FigurePoint at : shape.points)
        REQUIRE((at.x >= 0 && at.x <= width && at.y >= 0 && at.y <= figure.height));
    }
  }
}

TEST_CASE("the bar has the wait for each limit when it is the only tight one", "[time]") {
  const std::string lost = R"("faults": [{"kind": "lose", "what": "delivery", "job": 3}])",
                    error = R"("faults": [{"kind": "fail", "part": "worker", "step": "call", "job": 3}])";
  const std::vector<std::pair<Spent, std::string>> cases{
      {Spent::dependency, R"("board": {})"},
      {Spent::arrival, R"("board": {"users": {"arrivals": "every 1 s"}})"},
      {Spent::worker, R"("board": {"worker": {"workers": 2}})"},
      {Spent::prefetch, R"("board": {"worker": {"workers": 5, "prefetch": 4}})"},
      {Spent::batch, R"("board": {"worker": {"batch": 10}})"},
      {Spent::concurrency, R"("board": {"worker": {"workers": 4}, "bank": {"concurrency": 3}})"},
      {Spent::rate_limit, R"("board": {"bank": {"rate_limit": "5/s"}})"},
      {Spent::partition,
       R"("board": {"broker": {"redelivery": "offset"}, "worker": {"workers": 1, "replicas": 3}})"},
      {Spent::message_group, R"("board": {"broker": {"redelivery": "lease", "message_groups": 2}})"},
      {Spent::unsettled_limit, R"("board": {"broker": {"redelivery": "lease", "unsettled_limit": 2}})"},
      {Spent::row_lock,
       R"("board": {"users": {"entities": 1, "amount": 5}, "worker": {"workers": 2, "handler":
          ["begin", {"step": "effect", "name": "balance", "takes": "1 ms"}, "call", "commit", "ack"]}})"},
      {Spent::lease, R"("board": {"broker": {"redelivery": "lease"}}, )" + lost},
      {Spent::requeue_delay, R"("board": {"worker": {"requeue_after": "5 s"}}, )" + error},
      {Spent::redelivery_delay,
       R"("board": {"broker": {"redelivery": "lease", "returns_after": "5 s"}}, )" + error},
      {Spent::retry_pause, R"("faults": [{"kind": "fail", "part": "bank", "job": 3}])"},
      {Spent::restart,
       R"("faults": [{"kind": "crash", "part": "worker", "before": "call", "job": 3, "restart_after": "9 s"}])"},
      {Spent::rebalance,
       R"("board": {"broker": {"redelivery": "offset", "begins_at": "earliest"}}, "faults": [{"kind": "crash", "part": "worker", "before": "call", "job": 3}])"},
  };
  for (const auto& [expected, patch] : cases) {
    INFO(patch);
    const Board board = patched(kShop, "{" + patch + "}");
    const TimeAccount account = account_for_time({&board}, at_most(150ms)).value();
    const auto longest =
        std::max_element(account.shares.begin(), account.shares.end(),
                         [](const TimeShare& one, const TimeShare& other) { return one.time < other.time; });
    CHECK(longest->use.on == expected);
  }
}

TEST_CASE("a crash does not delay a request that was already sent", "[time]") {
  const Board board = patched(kShop, R"({"faults": [{"kind": "crash", "part": "worker", "at": "10 ms"}]})");
  CHECK(tell_overrun({&board}, at_most(150ms))
            .value()
            .headline.starts_with("bank needs 200 ms for each request."));
}

TEST_CASE("a run that `until` ends too early is explained without it", "[time]") {
  const Board board = patched(kShop, R"({"until": "1 s", "board": {"worker": {"workers": 2}}})");
  const std::string headline = tell_overrun({&board}, at_most(900ms)).value().headline;
  CHECK(headline.starts_with("worker has too few workers"));
  CHECK(headline.ends_with("These figures ignore `until`."));
}

TEST_CASE("a backlog that fills the broker is explained without a trace", "[time]") {
  const Board board = first_scenario({{"board.payments.workers", "5"}, {"board.broker.memory", "10 MB"}});
  const Cause cause = tell_overrun({&board}, at_most(20s)).value();
  CHECK(contains(cause.headline, "payments has too few workers"));
  CHECK(contains(cause.sentence, "never completed"));
}

TEST_CASE("a missed cost goal lists the prices, the highest first", "[time]") {
  const Board board = patched(
      kShop, R"({"board": {"broker": {"price": "5 USD"}, "worker": {"replicas": 3, "price": "4 USD"}}})");
  CHECK(tell_overrun({&board}, at_most(1ns, "monthly_cost")).value().headline ==
        "A month costs 12 USD for worker (3 replicas at 4 USD) and 5 USD for broker.");
}

TEST_CASE("the shares of a random board add up to the value of each time measure", "[time][slow]") {
  for (const std::uint64_t family : {std::uint64_t{0}, kTopics, kLimits, kChains, kPauses, kDesigns}) {
    for (std::uint64_t number = family; number < family + 150; number += kOneIn) {
      const auto board = make_board(random_design(number));
      if (!board) continue;
      Simulation simulation(*board);
      const Tally& tally = simulation.run({.event_limit = kRandomBoardEvents});
      for (const char* measure : {"completion_time", "drain_time", "latency_p50"}) {
        const Duration value{find_measure_kind(measure)->value(tally, *board).value_or(0)};
        if (value == 0ns || tally.ending == Ending::event_limit) continue;
        CAPTURE(number, measure);
        const TimeAccount account =
            account_for_time({&*board}, at_most(0ns, measure)).value_or(TimeAccount{});
        Duration sum{};
        for (const TimeShare& share : account.shares) sum += share.time;
        CHECK(sum == value);
        CHECK(std::is_sorted(account.path.legs.begin(), account.path.legs.end(),
                             [](const PathLeg& one, const PathLeg& other) { return one.from < other.from; }));
      }
    }
  }
}

}  // namespace ackboard::time_account_test
