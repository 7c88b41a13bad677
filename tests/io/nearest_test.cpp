// Which name a person meant.
#include "io/text/nearest.hpp"

#include <array>
#include <fstream>
#include <iterator>
#include <string>

#include "io/scenario/scenario.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::nearest_test {
namespace {

constexpr std::array<std::string_view, 14> kNames = {"duplicates",   "completion_time",
                                                     "lost_writes",  "dead_lettered",
                                                     "monthly_cost", "error_rate",
                                                     "deliveries",   "redeliveries",
                                                     "latency_p50",  "latency_p95",
                                                     "queue_peak",   "prefetch",
                                                     "workers",      "ack"};

std::string nearest(std::string_view wrong) { return nearest_name(wrong, kNames); }

}  // namespace

TEST_CASE("a slip of a few letters finds the name") {
  CHECK(nearest("duplicate") == "duplicates");
  CHECK(nearest("dupilcates") == "duplicates");
  CHECK(nearest("completion_tmie") == "completion_time");
  CHECK(nearest("wrokers") == "workers");
  CHECK(nearest("wokers") == "workers");
  CHECK(nearest("workerrs") == "workers");
  CHECK(nearest("acl") == "ack");
  CHECK(nearest("deliverys") == "deliveries");
}

TEST_CASE("capitals, underscores, hyphens and spaces do not matter") {
  CHECK(nearest("CompletionTime") == "completion_time");
  CHECK(nearest("lost-writes") == "lost_writes");
  CHECK(nearest("Monthly cost") == "monthly_cost");
  CHECK(nearest("queuepeak") == "queue_peak");
  CHECK(nearest("workers") == "workers");
}

TEST_CASE("the beginning of a name finds it, and a name at the beginning too") {
  CHECK(nearest("dup") == "duplicates");
  CHECK(nearest("latency") == "latency_p50");
  CHECK(nearest("acknowledgment") == "ack");
  CHECK(nearest("du").empty());
}

TEST_CASE("of two as near the first one is chosen, of a nearer one and a first one the nearer") {
  CHECK(nearest("latency_p90") == "latency_p50");
  CHECK(nearest("latency_p96") == "latency_p95");
  CHECK(nearest("edeliveries") == "deliveries");
  constexpr std::array<std::string_view, 2> units = {"lease", "release"};
  CHECK(nearest_name("releas", units) == "release");
}

TEST_CASE("nothing is proposed where nothing is near") {
  CHECK(nearest("throughput").empty());
  CHECK(nearest("").empty());
  CHECK(nearest("_- ").empty());
  CHECK(nearest("x").empty());
  CHECK(nearest("xyz").empty());
  CHECK(nearest(std::string(1'000'000, 'a')).empty());
  CHECK(nearest_name("workers", {}).empty());
  const std::string long_name(500'000, 'a'), other_name = "b" + long_name;
  CHECK(nearest_name(other_name, std::array<std::string_view, 1>{long_name}).empty());
  CHECK(nearest_name(long_name + "b", std::array<std::string_view, 1>{long_name}) == long_name);
}

TEST_CASE("a word of a broker or a provider leads to ours") {
  constexpr std::array<std::string_view, 6> kBroker = {
      "lease", "late_ack", "max_attempts", "dead_letter_queue", "ack", "on_failure"};
  CHECK(nearest_name("visibilityTimeout", kBroker) == "lease");
  CHECK(nearest_name("maxReceiveCount", kBroker) == "max_attempts");
  CHECK(nearest_name("x-delivery-limit", kBroker).empty());
  CHECK(nearest_name("DLQ", kBroker) == "dead_letter_queue");
  CHECK(nearest_name("basic.nack", kBroker) == "on_failure");
}

TEST_CASE("a word that means the opposite is never what a person meant") {
  constexpr std::array<std::string_view, 3> kSteps = {"ack", "record", "effect"};
  CHECK(nearest_name("nack", kSteps).empty());
  CHECK(nearest_name("ackk", kSteps) == "ack");
  CHECK(nearest_name("reject", kSteps).empty());
}

TEST_CASE("each of our words to which others lead is a word of the catalog") {
  std::ifstream file(std::string(ACKBOARD_SOURCE_DIR) + "/docs/reference.md");
  const std::string reference(std::istreambuf_iterator<char>(file), {});
  REQUIRE(!reference.empty());
  for (const TheirWord& word : their_words()) {
    INFO(word.theirs << " leads to " << word.ours);
    const std::string ours(word.ours);
    const bool is_there = reference.find('`' + ours + '`') != std::string::npos ||
                          reference.find('"' + ours + '"') != std::string::npos;
    CHECK(is_there);
  }
}

TEST_CASE("the first error of a scenario is its typo, with the name that was meant") {
  const auto [right, wrong, meant] = GENERATE(table<std::string, std::string, std::string>({
      {R"("kind": "worker")", R"("kind": "wroker")", "worker"},
      {R"("kind": "worker")", R"("knid": "worker")", "kind"},
      {R"("lease")", R"("visibility_timout")", "lease"},
      {R"("none")", R"("nome")", "none"},
      {R"("links")", R"("link")", "links"},
      {R"("board")", R"("baord")", "board"},
      {R"("from")", R"("form")", "from"},
      {R"({"queue": {"tries")", R"({"qeue": {"tries")", "queue"},
  }));
  std::string text = R"({"version": 1, "name": "a",
    "board": {"shop": {"kind": "users", "jobs": 2}, "queue": {"kind": "broker", "lease": "1 s"}, "w": {"kind": "worker", "handler": ["effect", "ack"]}},
    "links": [{"from": "shop", "to": "queue", "protocol": "amqp"}, {"from": "queue", "to": "w", "protocol": "amqp"}],
    "goals": {"duplicates": "none"}, "variants": {"a": {"board": {"queue": {"tries": 2}}}}})";
  REQUIRE(read_scenario(text, {}).has_value());
  text.replace(text.find(right), right.size(), wrong);
  const std::vector<Problem> problems = read_scenario(text, {}).error_or({});
  INFO(wrong);
  REQUIRE(problems.size() == 1);
  CHECK(problems.front().nearest == meant);
}

}  // namespace ackboard::nearest_test
