// A pass says what the search never reached and what no goal checks, and a limit of the search is no pass.
#include <fstream>

#include "io/json/json.hpp"
#include "report/html/page_search.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/searches.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/texts.hpp"
#include "verdict/search/coverage_notes.hpp"
#include "verdict/search/scenario_search.hpp"
#include "verdict/search/search_limits.hpp"

namespace ackboard::testing::search_coverage_test {
namespace {

// A correct worker whose compensation is correct too. The patch changes it.
std::string shop(const std::string& patch = "{}") {
  return patched(R"({"version": 1, "name": "shop",
    "board": {"app": {"kind": "producer", "jobs": 1},
              "queue": {"kind": "broker", "max_attempts": 10, "dead_letter_queue": true},
              "worker": {"kind": "worker", "requeue_after": "5 s",
                         "handler": [{"step": "effect", "name": "order", "does": "set"}, "ack"],
                         "on_giving_up": [{"step": "effect", "name": "alarm", "does": "set"}]}},
    "links": [{"from": "app", "to": "queue", "protocol": "amqp"}, {"from": "queue", "to": "worker", "protocol": "amqp"}],
    "goals": {"duplicates": "none"}})",
                 patch);
}

std::string swept_shop(const std::string& patch) {
  Json file = parsed_json(shop(R"({"board": {"worker": {"on_giving_up": null},
      "cron": {"kind": "scheduler", "every": "1 h", "older_than": "5 h", "unless": "order"}}})"));
  file["links"].push_back({{"from", "cron"}, {"to", "queue"}, {"protocol", "amqp"}});
  return patched(file.dump(), patch);
}

constexpr const char* kNeverGivesUp = R"({"board": {"queue": {"max_attempts": "unlimited"}}})";
constexpr const char* kUnreached = "Never reached: on_giving_up of worker.";

void check_search(const std::string& scenario, Conclusion expected, const std::string& words) {
  const Variant variant = searched(scenario);
  const JudgedSearch judged = judge_search(variant, usual_search(1));
  const std::string text = joined(coverage_sentences(judged, variant), " ") + joined(judged.doubts, " ");
  INFO(scenario << '\n' << text << "\nshould say: " << words);
  CHECK(conclusion_of(judged) == expected);
  CHECK(says(text, words));
}

}  // namespace

TEST_CASE("a pass names what it never reached and what no goal checks", "[coverage][large]") {
  check_search(shop(), Conclusion::pass,
               "Reached: 3 of 3 steps and 1 of 1 compensation. No goal checks: whether `alarm` is missing");
  check_search(shop(kNeverGivesUp), Conclusion::pass, kUnreached);
  check_search(shop(R"({"goals": {"applied": "any"}})"), Conclusion::pass,
               "whether `order` and `alarm` are missing");
  check_search(
      shop(
          R"({"outcomes": {"done": ["order"], "late": ["order", "alarm"]}, "board": {"queue": {"max_attempts": "unlimited"},
      "worker": {"on_giving_up": null, "handler": [{"step": "effect", "name": "order", "does": "set", "unless": "alarm"},
                                                   {"step": "effect", "name": "alarm", "unless": "order"}, "ack"]}}})"),
      Conclusion::pass,
      "Never reached: skipping step 1 of worker (effect `order`) by `unless alarm`; step 2 of worker (effect "
      "`alarm`); the outcome `late`.");
}

TEST_CASE("a provider that no step calls prevents a pass", "[coverage]") {
  Json file = parsed_json(shop(R"({"board": {"bank": {"kind": "payment_provider"}}})"));
  file["links"].push_back({{"from", "worker"}, {"to", "bank"}, {"protocol", "http1"}});
  const Answer answer = ackboard_says({"search", "-", "--faults", "1"}, file.dump());
  CHECK(answer.status == 3);
  CHECK(says(answer.out, "board.bank is never called"));
}

TEST_CASE("a limit that keeps the search from a compensation or a scan is inconclusive",
          "[coverage][large]") {
  check_search(shop(R"({"board": {"queue": {"max_attempts": 1000000}}})"), Conclusion::inconclusive,
               "never reached on_giving_up of worker");
  check_search(shop(R"({"until": "1 h", "board": {"worker": {"requeue_after": "10 min"}}})"),
               Conclusion::inconclusive, R"(raise or remove "until")");
  check_search(swept_shop("{}"), Conclusion::pass, "1 of 1 scan");
  check_search(swept_shop(R"({"until": "1 h"})"), Conclusion::inconclusive, "before a scan of cron");
}

TEST_CASE("a run that only waits for a scan after until is inconclusive", "[coverage]") {
  const std::string waits = "ends a run before the scan that job 1 is waiting for";
  const std::string loses_job = R"({"until": "1 h", "board": {"worker": {"handler": [
    "ack", {"step": "effect", "name": "order", "does": "set"}]}}})";
  check_search(swept_shop(loses_job), Conclusion::inconclusive, waits);
  check_search(patched(swept_shop(loses_job), R"({"until": "1 d"})"), Conclusion::pass, "1 of 1 scan");
  // The scan would come too late for this deadline.
  check_search(patched(swept_shop(loses_job), R"({"goals": {"completion_time": "< 30 min"}})"),
               Conclusion::fail, "");
}

TEST_CASE("a search prints the notes on its file, except those that its own faults make untrue",
          "[coverage]") {
  const Answer separate =
      ackboard_says({"search", "-", "--faults", "1"}, finding("model/top-up-overwrites-a-debit"));
  CHECK(separate.status == 0);
  CHECK(says(separate.error, R"(to share it, write "entities": "buyers")"));
  Json file = parsed_json(shop(R"({"board": {"worker": {"on_giving_up": null}}})"));
  file["links"][1]["heartbeat"] = "30 s";
  CHECK(says(ackboard_says({"check", "-"}, file.dump()).error, "heartbeat"));
  CHECK_FALSE(says(ackboard_says({"search", "-", "--faults", "1"}, file.dump()).error, "heartbeat"));
}

TEST_CASE("a pass that left out the pairs of faults says so", "[coverage]") {
  const Scenario scenario =
      read_scenario(shop(R"({"board": {"worker": {"on_giving_up": null}}})"), {}).value();
  ScenarioSearch search = search_scenario(scenario, {.most_faults = 2}, {});
  const auto untested = [&] { return joined(own_limits(search.variants.at(0), search).untested, "; "); };
  CHECK_FALSE(says(untested(), "pairs of faults, because"));
  search.variants.at(0).result.skipped_pairs = true;
  CHECK(says(untested(), "pairs of faults, because there are too many (--all-jobs)"));
  CHECK(says(joined(limits_of_search(search), " "), "Pairs of faults were left out"));
}

TEST_CASE("a step that its own handler always skips is inconclusive", "[coverage]") {
  const std::string billing = finding("outcomes/cron-work-is-never-lost");
  check_search(
      patched(billing, R"({"goals": {"lost_writes of charge": null}, "board": {"biller": {"handler": [
    {"step": "effect", "name": "billed", "does": "set"}, {"step": "call", "key": "business_id", "unless": "billed"}, "ack"]}}})"),
      Conclusion::inconclusive, "never runs, because an earlier step always applies");
}

TEST_CASE("a goal on an effect that it can never judge is inconclusive", "[coverage][large]") {
  const std::string blind = shop(R"({"goals": {"lost_writes of alarm": "none"}})");
  check_search(blind, Conclusion::inconclusive, "can never fail");
  CHECK(ackboard_says({"run", "-"}, blind).status == static_cast<int>(ExitStatus::inconclusive));
  check_search(patched(shop(kNeverGivesUp), R"({"goals": {"duplicates of alarm": "none"}})"),
               Conclusion::inconclusive, "was never exercised");
  check_search(patched(shop(kNeverGivesUp), R"({"goals": {"effects of alarm": "none"}})"), Conclusion::pass,
               kUnreached);
}

TEST_CASE("every report of a search has its coverage", "[coverage][large]") {
  const TemporaryFolder folder;
  const std::vector<std::string> formats{"json", "junit", "markdown", "csv", "github"};
  std::vector<std::string> command{"search", "-", "--faults", "1"};
  for (const std::string& format : formats)
    command.insert(command.end(), {"--report", format + '=' + folder.file(format)});
  const Answer answer = ackboard_says(command, shop(kNeverGivesUp));
  INFO(answer.error);
  REQUIRE(says(answer.out, kUnreached));
  for (const std::string& format : formats) {
    INFO(format);
    CHECK(says(file_text(folder.file(format)), "Never reached: on"));
  }
  const Json coverage =
      parsed_json(file_text(folder.file("json")))["files"][0]["variants"][0]["search"]["coverage"];
  CHECK(coverage.at("never_reached").at(0).at("place") == "board.worker.on_giving_up");
  CHECK(coverage.at("unchecked_effects") == Json::array({"alarm"}));
  const ScenarioSearch search =
      search_scenario(read_scenario(shop(kNeverGivesUp), {}).value(), {.most_faults = 1}, {});
  CHECK(says(search_result_html(search, "ackboard search FILE"), kUnreached));
}

// Only a redelivery skips the step, and a merge does not run the rest of a schedule that a shard has judged.
TEST_CASE("coverage is the same on several threads and from merged shards", "[coverage][large]") {
  const std::string scenario = shop(
      R"({"board": {"worker": {"handler": [{"step": "effect", "name": "order", "does": "set", "unless": "order"}, "ack"]}}})");
  const TemporaryFolder folder;
  const auto search = [&](const std::string& flag, const std::string& value, const char* format) {
    return ackboard_says({"search", "-", "--all-jobs", "--kinds", "lose", "--format", format, flag, value},
                         scenario)
        .out;
  };
  const std::string whole = search("--threads", "1", "json");
  CHECK(says(whole, "1 of 1 branch"));
  CHECK(search("--threads", "3", "json") == whole);
  for (const std::string shard : {"1", "2"})
    std::ofstream(folder.file(shard)) << search("--shard", shard + "/2", "text");
  CHECK(says(file_text(folder.file("1")), R"("reached")"));
  CHECK(ackboard_says({"merge", folder.file("1"), folder.file("2"), "--format", "json"}).out == whole);
}

}  // namespace ackboard::testing::search_coverage_test
