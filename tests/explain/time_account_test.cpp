// Where the time of a slow run went.
#include "explain/time/time_account.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <string>

#include "explain/diagram/figure.hpp"
#include "explain/time/overrun.hpp"
#include "io/counterexample/counterexample.hpp"
#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/files/whole_file.hpp"
#include "io/text/layout.hpp"
#include "io/text/unit_text.hpp"
#include "sim/parts/broker.hpp"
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
  for (const auto& [path, value] : settings) REQUIRE_FALSE(set_text(patch, path, value));
  variant.document = merge_patch(variant.document, patch);
  return reread(std::move(variant));
}

Board first_scenario(const Settings& settings) {
  const std::string text = read_whole_file(ACKBOARD_SOURCE_DIR "/scenarios/idempotent-consumer.json").value();
  return changed(variants_of(text).back(), settings).value().board;
}

std::optional<Duration> completion_of(const Board& board) {
  Simulation simulation(board);
  const Tally& tally = simulation.run({.event_limit = 100'000});
  if (tally.ending != Ending::drained || !tally.completed_at) return std::nullopt;
  return *tally.completed_at - kStart;
}

// Relaxes a setting by this factor: it divides a time, and multiplies a count or a rate.
void relax(Settings& settings, const Part& part, std::string_view name, std::int64_t factor) {
  const auto set = [&](std::string_view key, const std::string& value) {
    settings.emplace_back("board." + part.drafted + "." + std::string(key), value);
  };
  const Value value = find_param_value(part, name);
  if (name == "message_groups") return set(name, "null");  // the jobs of one entity share a group
  if (name == "arrivals") return set(name, "at once"), set("jobs", std::to_string(part.jobs));
  if (name == "handling_time") return set(name, "1 ms");
  if (name == "batch") return set(name, "1"), set("lists_failures", "false");
  if (name == "workers") set("vcpu", "100"), set("concurrency", "null");
  if (name == "older_than") relax(settings, part, "every", factor);
  if (name == "retry_schedule") {
    std::vector<std::string> pauses;
    for (const Duration pause : std::any_cast<const BrokerParams&>(part.params).retry_schedule)
      pauses.push_back(in_quotes(exact_text(pause / factor)));
    return set(name, "[" + joined(pauses, ",") + "]");
  }
  if (std::holds_alternative<Duration>(value))
    return set(name, exact_text(std::get<Duration>(value) / factor));
  const std::int64_t amount =
      std::holds_alternative<std::int64_t>(value) ? std::get<std::int64_t>(value) : part.workers;
  set(name, exact_text(name == "rate_limit" ? Quantity::rate : Quantity::count,
                       std::min(amount, INT64_MAX / factor) * factor));
}

// The changes that a reader of the cause would try. Empty if it names no setting.
std::vector<Settings> ways_to_relax(const Board& board, const TimeAccount& account) {
  static const std::map<Spent, std::string_view> names{{Spent::arrival, "arrivals"},
                                                       {Spent::worker, "workers"},
                                                       {Spent::prefetch, "prefetch"},
                                                       {Spent::buffer, "prefetch"},
                                                       {Spent::batch, "batch"},
                                                       {Spent::partition, "partitions"},
                                                       {Spent::message_group, "message_groups"},
                                                       {Spent::unsettled_limit, "unsettled_limit"},
                                                       {Spent::concurrency, "concurrency"},
                                                       {Spent::rate_limit, "rate_limit"},
                                                       {Spent::lease, "lease"},
                                                       {Spent::earlier_lease, "lease"},
                                                       {Spent::retry_pause, "retry_pause"},
                                                       {Spent::requeue_delay, "requeue_after"},
                                                       {Spent::redelivery_delay, "returns_after"},
                                                       {Spent::dependency, "handling_time"},
                                                       {Spent::scan, "older_than"}};
  const TimeUse use = account.shares[account.main].use;
  if (!names.contains(use.on)) return {};
  const Part& part = board.parts[index(use.part)];
  if (use.on == Spent::buffer)
    return {{{"board." + part.drafted + ".prefetch", std::to_string(part.workers)}}};
  const bool has_schedule = use.on == Spent::redelivery_delay && find_duration(part, "returns_after") == 0s;
  std::vector<Settings> ways;
  for (const std::int64_t factor : {2, 8}) {
    relax(ways.emplace_back(), part, has_schedule ? "retry_schedule" : names.at(use.on), factor);
    for (const TiedLimit& tied : account.tied)
      relax(ways.back(), board.parts[index(tied.part)], tied.setting, factor);
  }
  return ways;
}

// Changes one setting of a random part. The result may be no valid board.
Settings random_change(const Board& board, Dice& dice) {
  const Part& part = board.parts[dice.below(board.parts.size())];
  const std::string path = "board." + part.drafted + ".", few = std::to_string(dice.between(1, 6));
  if (part.role == Role::publisher)
    return {{path + "jobs", std::to_string(dice.between(30, 90))},
            {path + "arrivals", dice.one_of({"at once", "every 10 ms", "poisson 40/s"})}};
  if (part.role == Role::consumer)
    return {{path + dice.one_of({"workers", "replicas", "prefetch", "batch"}), few}};
  if (part.role == Role::broker)
    return {{path + dice.one_of({"partitions", "message_groups", "unsettled_limit"}), few}};
  return dice.one_in(3) ? Settings{{path + "rate_limit", few + "/s"}} : Settings{{path + "concurrency", few}};
}

std::vector<Variant> bundled_boards() {
  std::set<std::filesystem::path> files;
  for (const std::string folder : {"/scenarios", "/levels/data"}) {
    for (const auto& file : std::filesystem::recursive_directory_iterator(ACKBOARD_SOURCE_DIR + folder)) {
      if (file.path().extension() == ".json" && file.path().stem() != "census") files.insert(file.path());
    }
  }
  std::vector<Variant> all;
  for (const std::filesystem::path& file : files) {
    for (Variant& variant : variants_of(read_whole_file(file).value())) {
      variant.label = file.stem().string() + " --variant " + variant.name;
      if (variant.board.jobs <= 2000) all.push_back(std::move(variant));
    }
  }
  return all;
}

}  // namespace

TEST_CASE("too few workers are named with their rate, and a harmless fault is not blamed", "[time]") {
  const Board board = first_scenario({{"board.payments.workers", "5"}});
  const Cause cause = tell_overrun({&board}, at_most(40s)).value();
  CHECK(cause.headline.starts_with("Job 2000 waited 49.9 s for a worker"));
  CHECK(cause.headline.ends_with(": 5 workers finish 33 jobs a second, and 200 arrive."));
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

TEST_CASE("each limit is named when it is the only tight one", "[time]") {
  const std::string lost = R"("faults": [{"kind": "lose", "what": "delivery", "job": 3}])",
                    error = R"("faults": [{"kind": "fail", "part": "worker", "step": "call", "job": 3}])";
  const std::vector<std::pair<Spent, std::string>> cases{
      {Spent::dependency, R"("board": {})"},
      {Spent::arrival, R"("board": {"users": {"arrivals": "every 1 s"}})"},
      {Spent::worker, R"("board": {"worker": {"workers": 2}})"},
      {Spent::worker, R"("until": "1 s", "board": {"worker": {"workers": 2}})"},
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
    INFO(tell_overrun({&board}, at_most(150ms)).value().sentence);
    CHECK(account.shares[account.main].use.on == expected);
    CHECK(account.blame.has_value() == !board.faults.empty());
  }
}

TEST_CASE("a fault is blamed only if it causes most of the overrun", "[time]") {
  const Board board = patched(kShop, R"({"board": {"worker": {"workers": 1}}, "faults": [
      {"kind": "slow", "part": "bank", "job": 2, "by": "10 ms"}, {"kind": "slow", "part": "bank", "job": 3, "by": "1 s"}]})");
  CHECK(account_for_time({&board}, at_most(4s)).value().blame.value().faults == std::vector<std::size_t>{1});
  CHECK_FALSE(account_for_time({&board}, at_most(2s)).value().blame);
}

TEST_CASE("a crash does not delay a request that was already sent", "[time]") {
  const Board board = patched(kShop, R"({"faults": [{"kind": "crash", "part": "worker", "at": "10 ms"}]})");
  CHECK(contains(tell_overrun({&board}, at_most(150ms)).value().headline, "for bank to respond"));
}

TEST_CASE("a limit that is just as tight is named too", "[time]") {
  const Board board = patched(kShop, R"({"board": {"worker": {"workers": 2, "prefetch": 2}}})");
  CHECK(contains(tell_overrun({&board}, at_most(1s)).value().sentence, "a change to `prefetch` of worker."));
}

TEST_CASE("a backlog that fills the broker is explained without a trace", "[time]") {
  const Board board = first_scenario({{"board.payments.workers", "5"}, {"board.broker.memory", "10 MB"}});
  const Cause cause = tell_overrun({&board}, at_most(20s)).value();
  CHECK(contains(cause.headline, "5 workers finish 33 jobs a second, and 200 arrive"));
  CHECK(contains(cause.sentence, "never completed"));
}

TEST_CASE("a cause looks behind the place where the job waited", "[time]") {
  const auto [file, words] =
      GENERATE(table<std::string, std::string>({{"chain", "for a worker of w2"},
                                                {"abandoned-group", "of an earlier message to expire"},
                                                {"slow-ack", " from w."},
                                                {"hot-partition", "its consumer got 100 of 100 jobs"},
                                                {"two-partitions", "`partitions` of b"},
                                                {"prefetch-9", "`workers` of w"},
                                                {"slow-arrivals", "The arrivals alone"},
                                                {"outage-backlog", "a fault left a backlog"},
                                                {"short-lease", " expired "},
                                                {"slow-bank", "most of its time in requests to bank"}}));
  const Variant variant =
      variants_of(read_whole_file(ACKBOARD_SOURCE_DIR "/tests/data/slow/" + file + ".json").value()).front();
  std::string causes;
  for (const Goal& goal : variant.goals)
    causes += tell_overrun({&variant.board}, goal).value_or(Cause{}).sentence;
  INFO(file << ": " << causes);
  CHECK(contains(causes, words));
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
      const std::optional<Board> board = make_board(random_design(number)).board;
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

// A relaxed limit can create a new delay: more workers can conflict, a shorter lease can expire too early,
// and a fault can hit another job. So one board in fifty may be an exception.
TEST_CASE("relaxing the limit that a cause names shortens the run", "[time][slow][large]") {
  Dice dice(1);
  std::multiset<Spent> checked;
  std::vector<std::string> exceptions;
  std::size_t small_gains = 0;  // under a tenth of the share, as when another job is almost as late
  for (Variant variant : bundled_boards()) {
    std::string changes = variant.label;
    for (int round = 0; round < 6; ++round) {
      const Settings change = round == 0 ? Settings{} : random_change(variant.board, dice);
      const std::optional<Variant> next = changed(variant, change);
      const std::optional<Duration> before = next ? completion_of(next->board) : std::nullopt;
      if (!before || *before == 0ns) continue;
      variant = *next;
      for (const auto& [path, value] : change)
        changes.append(" --set '").append(path).append("=") += value + "'";
      INFO(changes);
      const TimeAccount account = account_for_time({&variant.board}, at_most(*before / 2)).value();
      const TimeUse named = account.shares[account.main].use;
      const Duration wanted = *before - account.shares[account.main].time / 10;
      std::optional<Duration> best;
      for (const Settings& way : ways_to_relax(variant.board, account)) {
        if (best && *best < wanted) break;
        const std::optional<Variant> relaxed = changed(variant, way);
        if (const auto after = relaxed ? completion_of(relaxed->board) : std::nullopt)
          best = std::min(*after, best.value_or(kEndless));
      }
      if (!best) continue;
      checked.insert(named.on);
      small_gains += std::size_t{*best >= wanted};
      if (*best >= *before)
        exceptions.push_back(changes + ": " +
                             tell_overrun({&variant.board}, at_most(*before / 2)).value().headline);
    }
  }
  CHECK(small_gains * 15 <= checked.size());
  INFO(joined(exceptions, "\n"));
  CHECK(exceptions.size() * 50 <= checked.size());
  CHECK(std::set<Spent>(checked.begin(), checked.end()).size() >= 15);
}

}  // namespace ackboard::time_account_test
