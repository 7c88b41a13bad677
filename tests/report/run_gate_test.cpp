// Ways in which `run` once passed a broken design, alone or against a baseline.
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/json_schema.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::run_gate_test {
namespace {

using Words = std::vector<std::string>;

Answer run_says(const std::string& finding, const Words& settings, Words words = {}) {
  words.insert(words.begin(),
               {"run", source_path("tests/data/findings/search/" + finding + ".json"), "--quiet"});
  for (const std::string& setting : settings) words.insert(words.end(), {"--set", setting});
  return ackboard_says(words);
}

// The status of gate-baseline.json with the settings `now`, against its report with the settings `before`.
int status_since(const Words& before, const Words& now) {
  const TemporaryFolder folder;
  run_says("gate-baseline", before, {"--report", "json=" + folder.file("main")});
  return run_says("gate-baseline", now, {"--baseline", folder.file("main"), "--fail-on", "regression"})
      .status;
}

constexpr const char* kNoKey = R"(board.worker.handler=["call","ack"])";
constexpr const char* kRareLoss =
    R"(faults=[{"kind": "lose", "what": "acknowledgment", "probability": "2%"}])";

}  // namespace

TEST_CASE("a duplicate that no goal covers makes a run inconclusive") {
  const auto status = [](const Words& goals) { return run_says("gate-no-goal-on-duplicates", goals).status; };
  CHECK(status({}) == 3);
  CHECK(says(run_says("gate-no-goal-on-duplicates", {}).out,
             R"(8 duplicates of "charge" and 8 duplicates of "ledger")"));
  CHECK(status({"goals.duplicates=any"}) == 0);
  CHECK(status({"goals.duplicates of ledger=any"}) == 3);
  CHECK(status({"goals.jobs_charged_twice=any"}) == 3);
  CHECK(status({"goals.duplicates of ledger=any", "goals.jobs_charged_twice=any"}) == 0);
  CHECK(status({"goals.effects=at least 20"}) == 3);
  CHECK(status({"goals.effects=at most 36"}) == 0);
  CHECK(status({"faults=[]"}) == 0);
}

TEST_CASE("duplicates on a later seed count, and the CSV shows the worst value") {
  // No acknowledgment is lost with the first seed.
  const Words uncovered{"seed=3", kNoKey, kRareLoss, "faults.0.optional=true",
                        R"(goals={"lost_writes": "none"})"};
  REQUIRE(run_says("gate-baseline", uncovered).status == 0);
  CHECK(run_says("gate-baseline", uncovered, {"--seeds", "30"}).status == 3);

  const auto report = [](const std::string& format) {
    return run_says("gate-baseline", {"seed=3", kNoKey, kRareLoss},
                    {"--seeds", "30", "--report", format + "=-"})
        .out;
  };
  const auto variant = nlohmann::json::parse(report("json"))["variants"][0];
  REQUIRE(variant["measures"]["duplicates"]["value"] == 0);
  CHECK(contains(report("csv"),
                 ",duplicates," + variant["seeds"]["goals"][0]["most"].dump() + ",effects,none,no"));
}

TEST_CASE("a run is inconclusive if no variant keeps the faults of the file") {
  const std::string file = "gate-variant-replaces-faults";
  CHECK(run_says(file, {}).status == 3);
  CHECK(run_says(file, {"variants.w={}"}, {"--variant", "v"}).status == 0);
  const std::string restated =
      R"(variants.w={"faults": [{"every": 10, "kind": "lose", "what": "acknowledgment"}]})";
  CHECK(run_says(file, {restated}, {"--variant", "v"}).status == 0);
  CHECK(run_says(file, {R"(variants.w={"faults": []})"}, {"--variant", "v"}).status == 3);
}

TEST_CASE("a weakened goal is a regression, and a reworded or tightened one is not") {
  CHECK(status_since({}, {kNoKey}) == 1);
  CHECK(status_since({}, {kNoKey, "goals.duplicates=any"}) == 1);
  CHECK(status_since({}, {"goals.duplicates=at most 1"}) == 1);
  CHECK(status_since({}, {"goals.duplicates=< 1"}) == 0);
  CHECK(status_since({"goals.completion_time=< 40 s"}, {"goals.completion_time=<= 40 s"}) == 1);
  CHECK(status_since({"goals.completion_time=< 1 min"}, {"goals.completion_time=< 59 s"}) == 0);
  CHECK(status_since({}, {"goals.applied=at least 9"}) == 1);
  CHECK(status_since({}, {"goals.applied=10"}) == 0);
  CHECK(status_since({"goals.applied=at least 9"}, {}) == 0);
  CHECK(status_since({}, {"goals.settled=any"}) == 1);
  CHECK(status_since({"goals.settled=true"}, {}) == 0);
  CHECK(status_since({}, {"board.shop.jobs=12"}) == 0);
}

TEST_CASE("a removed fault and a lowered assumption are regressions") {
  CHECK(status_since({}, {kNoKey, "faults=[]"}) == 1);
  CHECK(status_since({}, {"faults.0.what=delivery", "faults.0.every=7"}) == 1);
  CHECK(status_since({"faults=[]"}, {}) == 0);
  CHECK(status_since({}, {"search.assume.retry_within=1 min"}) == 1);
  CHECK(status_since({}, {"search.assume.retry_within=1 h"}) == 0);
  // The default pause follows the lease.
  const auto leased = [](const std::string& lease) {
    return Words{R"(board.queue={"kind": "broker", "redelivery": "lease", "lease": ")" + lease + "\"}"};
  };
  CHECK(status_since(leased("30 s"), leased("10 s")) == 0);
}

TEST_CASE("an inconclusive baseline does not excuse a further reason") {
  const Words idle{"faults.0.every=50", R"(goals={"lost_writes": "none"})"};
  CHECK(status_since(idle, idle) == 0);
  const std::string more =
      R"(variants={"default": {"more_faults": [{"kind": "lose", "what": "acknowledgment", "job": 1}]}})";
  CHECK(status_since(idle, {idle[0], idle[1], more, kNoKey}) == 1);
}

TEST_CASE("a baseline applies to its file however the path is spelled") {
  const TemporaryFolder folder;
  REQUIRE(run_says("gate-baseline", {}, {"--report", "json=" + folder.file("main")}).status == 0);
  const Words compare{"--baseline", folder.file("main"), "--fail-on", "regression"};
  CHECK(run_says("./gate-baseline", {}, compare).status == 0);
  CHECK(run_says("./gate-baseline", {"goals.duplicates=any"}, compare).status == 1);
}

TEST_CASE("a baseline of 0.1.0 shows a weakened goal and a removed fault") {
  const auto status = [](const std::string& more) {
    return shell_says(
               "program=$(realpath $ACKBOARD) && cd " + source_path("tests/compat/in") +
               " && $program run twice.json --set board.bank.handler=id_check --baseline baseline.json "
               "--fail-on regression " +
               more)
        .status;
  };
  CHECK(status("") == 0);
  CHECK(status("--set goals.duplicates=any") == 1);
  CHECK(status("--set 'faults=[]'") == 1);
}

TEST_CASE("a failing run leaves its own baseline alone") {
  const TemporaryFolder folder;
  const std::string baseline = folder.file("main");
  REQUIRE(run_says("gate-baseline", {}, {"--report", "json=" + baseline}).status == 0);
  const std::string before = file_text(baseline);
  const Words update{"--baseline", baseline,   "--fail-on",
                     "regression", "--report", "json=" + folder.file("./main")};
  const Answer failed = run_says("gate-baseline", {kNoKey}, update);
  CHECK(failed.status == 1);
  CHECK(says(failed.error, "was not replaced"));
  CHECK(file_text(baseline) == before);
  CHECK(run_says("gate-baseline", {"board.shop.jobs=12"}, update).status == 0);
  CHECK(file_text(baseline) != before);
}

TEST_CASE(
    "run, search and check state that a hosted provider is a simplification, and the starter has none") {
  const TemporaryFolder folder;
  const std::string starter = folder.file("starter.json");
  REQUIRE(ackboard_says({"new", starter}).status == 0);
  for (const Words& command :
       {Words{"run"}, Words{"check"}, Words{"search", "--faults", "1", "--kinds", "lose"}}) {
    const auto states_it = [&command](const Words& more) {
      Words words = command;
      words.insert(words.end(), more.begin(), more.end());
      return says(ackboard_says(words).out, "a rollback undoes its charge");
    };
    INFO(command.front());
    CHECK(states_it({mini_board()}));
    CHECK(states_it({mini_board(), starter, "--format", "json"}));
    CHECK(!states_it({starter}));
  }
}

}  // namespace ackboard::testing::run_gate_test
