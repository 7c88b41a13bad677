// The levels of the chapter "Webhooks and serverless", and the counts that show each lesson.
#include <optional>
#include <string>
#include <vector>

#include "levels/level/proof.hpp"
#include "tests/levels/level_samples.hpp"

namespace ackboard::levels_webhooks_test {

TEST_CASE("the-redis-guard: a claim that outlives its worker loses the payment") {
  const LevelRuns level("the-redis-guard");
  CHECK(level.count(kUntouched, "lost_writes") == 1);
  CHECK(level.count(kUntouched, "duplicates") == 0);
  CHECK(level.count("no-guard", "duplicates") == 1);  // the retry after two days
  CHECK(level.count("short-claim", "lost_writes") == 1);
  CHECK(level.count(kSolution, "redeliveries") == 3);  // after 1, 21 and 41 s; the claim lasts 30 s
  CHECK(level.count("long-claim", "latency_max") > 120 * kSecond);
}

TEST_CASE("the-older-event-wins: deduplication and a version check fix different faults") {
  const LevelRuns level("the-older-event-wins");
  CHECK(level.count(kUntouched, "stale") == 1);
  CHECK(level.count(kUntouched, "duplicates") == 1);
  CHECK(level.count("deduplicated", "stale") == 1);
  CHECK(level.count("deduplicated", "duplicates") == 0);
  CHECK(level.count("version-only", "stale") == 0);
  CHECK(level.count("version-only", "duplicates") == 1);
  CHECK(level.count(kSolution, "applied") == 6);  // the late event is still booked
}

TEST_CASE("the-function-times-out: smaller batches avoid the timeout, but need more instances") {
  const LevelRuns level("the-function-times-out");
  // Each of the four instances sends five charges before its timeout, and never reaches the rest.
  CHECK(level.count(kUntouched, "applied") == 20);
  CHECK(level.count(kUntouched, "dead_lettered") == 30);
  CHECK(level.count(kUntouched, "monthly_cost") == 20'000'000);
  CHECK(level.count("no-key", "duplicates") == 2);  // the crashed instance had charged jobs 2 and 4
  CHECK(level.count("three-instances", "monthly_cost") == 15'000'000);
  CHECK(level.count(kSolution, "monthly_cost") == 10'000'000);
  CHECK(level.count(kSolution, "redeliveries") == 5);
}

TEST_CASE("nobody-retries: a redrive recovers the failed webhooks, and repeats one that succeeded") {
  const LevelRuns level("nobody-retries");
  CHECK(level.count(kUntouched, "applied") == 5);  // the orders at 20, 30 and 40 s find no endpoint
  CHECK(level.count("key-only", "applied") == 5);
  CHECK(level.count("redrive-only", "applied") == 8);
  CHECK(level.count("redrive-only", "duplicates") == 1);
  CHECK(level.count(kSolution, "duplicates") == 0);
  CHECK(level.count(kSolution, "redeliveries") == 4);
}

TEST_CASE("the answer of level 2 wins no star in this chapter") {
  const Level second = level_named("2");
  const Value inbox = changes_between(second, second.solution.board).front().value;
  for (const char* name : {"24", "25", "26", "27"}) {
    const Level level = level_named(name);
    INFO(level.name);
    REQUIRE(level.lesson.may_change.front().spec->name == "handler");
    // These changes bypass the level's rules, so the result does not depend on which cards it offers.
    std::vector<Problem> problems;
    const std::optional<Variant> board = variant_with(level, {{0, inbox}}, problems);
    if (board) CHECK(judge(level, *board, {}).stars.count() == 0);
  }
  // Level 25 cannot run without its write to the plan. With that write added, the answer still fails.
  CHECK_FALSE(LevelRuns("25").met("deduplicated"));
}

// The player runs the board after every click, so an unfinished handler must not be redelivered without end.
TEST_CASE("a handler that never acknowledges has a short run in this chapter") {
  for (const char* name : {"24", "25", "26", "27"}) {
    const Level level = level_named(name);
    INFO(level.name);
    Changes changes = changes_between(level, level.solution.board);
    std::vector<HandlerStep>& steps = std::get<Handler>(changes.front().value).steps;
    // Removes the ack, and the steps before it one by one.
    for (steps.pop_back(); !steps.empty(); steps.pop_back()) {
      std::vector<Problem> problems;
      const std::optional<Variant> changed = variant_with(level, changes, problems);
      if (!changed) continue;
      Simulation simulation(changed->board);
      CHECK(simulation.run({.seed = level.seed, .event_limit = 20'000}).ending != Ending::event_limit);
    }
  }
}

TEST_CASE("a level can offer to leave a parameter unset") {
  const Level level = level_named("nobody-retries");
  const ChangeRule& rule = level.lesson.may_change.back();
  CHECK(check_allowed(rule, Value{}));
  CHECK(check_allowed(rule, Duration{2s}).error_or({}) ==
        "This level allows never, 10 s, 1 min, 5 min or 1 h.");
  // The lease has a default, so it cannot be unset.
  CHECK_FALSE(read_level(sound_level_with(R"(["1 s", "5 s")", R"([null, "1 s", "5 s")")));
}

TEST_CASE("a level that asks the player to break it must pass without faults") {
  const auto objection = [](const Level& level) -> std::string {
    for (const Claim& claim : prove(level, {}).claims) {
      if (claim.words.starts_with("without its faults")) return claim.objection;
    }
    return "not checked";
  };
  CHECK(objection(level_named("the-redis-guard")).empty());
  CHECK(objection(sound_level()) == "not checked");
  const std::string text = sound_level_with(R"("debrief")", R"("break_first": "Break it.", "debrief")");
  CHECK(objection(*read_level(text)) == "It misses a goal without any fault.");
}

}  // namespace ackboard::levels_webhooks_test
