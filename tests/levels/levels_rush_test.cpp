// The levels of the third chapter, "Rush hour", and the counts by which each shows what it shows.
#include <algorithm>
#include <string>
#include <vector>

#include "levels/level/changes.hpp"
#include "tests/levels/level_samples.hpp"

namespace ackboard::levels_rush_test {

TEST_CASE("slow-hands: a lease below the work charges everybody as often as there are tries") {
  const LevelRuns level("slow-hands");
  CHECK(level.count(kUntouched, "deliveries") == 24);
  CHECK(level.count(kUntouched, "duplicates") == 18);
  CHECK(level.count("key-only", "duplicates") == 0);
  CHECK(level.count("key-only", "dead_lettered") == 1);         // the slow one
  CHECK(level.count("longest-lease-only", "duplicates") == 1);  // the one whose worker died
  CHECK(level.count("key-and-4-s", "redeliveries") == 3);
  CHECK(level.count(kSolution, "redeliveries") == 1);
}

TEST_CASE("the-waiting-room: what waits in a worker's hands ages, what waits in the queue does not") {
  const LevelRuns level("the-waiting-room");
  CHECK(level.count(kUntouched, "redeliveries") == 10);
  CHECK(level.count("more-workers", "redeliveries") == 6);
  CHECK(level.count("prefetch-1-only", "redeliveries") == 0);
  CHECK(level.count("prefetch-1-only", "completion_time") > 20 * kSecond);
  CHECK(level.count(kSolution, "redeliveries") == 0);
  CHECK(level.count("nothing-at-hand", "completion_time") > 14 * kSecond);
  CHECK(level.count(kSolution, "completion_time") < 14 * kSecond);
}

TEST_CASE("a-batch-comes-back: one payment that fails takes along all that travel with it") {
  const LevelRuns level("a-batch-comes-back");
  CHECK(level.count(kUntouched, "duplicates") == 21);  // seven, three times more each
  CHECK(level.count("record-only", "duplicates") == 0);
  CHECK(level.count("record-only", "applied") == 7);  // two were never tried
  CHECK(level.count("record-only", "dead_lettered") == 10);
  CHECK(level.count("record-and-list", "redeliveries") == 12);  // ten payments take as long as the lease
  CHECK(level.count(kSolution, "applied") == 9);
  CHECK(level.count(kSolution, "dead_lettered") == 1);
  CHECK(level.count(kSolution, "redeliveries") == 4);
  CHECK(level.count(kSolution, "latency_max") < level.count("record-and-one-by-one", "latency_max"));
}

TEST_CASE("a-job-of-four-hours: who does not wait, but asks again with its key, needs one worker") {
  const LevelRuns level("a-job-of-four-hours");
  CHECK(level.count(kUntouched, "duplicates") == 24);
  CHECK(level.count("key-only", "duplicates") == 0);
  CHECK(level.count("key-only", "completion_time") > 12 * kHour);
  CHECK(level.count("no-wait-without-key", "duplicates") == 24);
  CHECK(level.count(kSolution, "effects") == 6);
  CHECK(level.count(kSolution, "redeliveries") == 24);  // four times "still busy" or "done" for each
  CHECK(level.count(kSolution, "completion_time") < 5 * kHour);
}

TEST_CASE("still-alive: who asks for more time in time can borrow for a short while") {
  const LevelRuns level("still-alive");
  CHECK(level.count(kUntouched, "completion_time") > 6 * 60 * kSecond);  // a dead worker's lease of 3 min
  // Three hands wait for one payment, and all others wait for a hand.
  CHECK(level.count("short-lease-only", "latency_p95") > 90 * kSecond);
  CHECK(level.count("asks-too-late", "latency_p95") > 80 * kSecond);
  CHECK(level.count("more-hands", "redeliveries") == 7);
  CHECK(level.count(kSolution, "redeliveries") == 1);  // what the dead worker held
  CHECK(level.count(kSolution, "latency_p95") < 3 * kSecond);
  CHECK(level.met("lease-20-s"));
  CHECK_FALSE(level.met_when_hit("lease-20-s"));
}

TEST_CASE("twelve-dollars: a lease of 30 s meets the goals, and one more lost delivery breaks it") {
  const LevelRuns level("twelve-dollars");
  CHECK(level.count(kUntouched, "completion_time") > 80 * kSecond);
  CHECK(level.count("more-workers-only", "completion_time") >
        60 * kSecond);  // one payment waits for its lease
  CHECK(level.met("lease-30-s"));
  CHECK_FALSE(level.met_when_hit("lease-30-s"));
  CHECK(level.count("shortest-lease", "redeliveries") == 79);
  CHECK(level.count("one-machine", "applied") == 239);  // until it died
  CHECK(level.count(kSolution, "redeliveries") == 66);
  CHECK(level.count(kSolution, "monthly_cost") == 8'000'000);
  CHECK(level.count(kSolution, "completion_time") < 20 * kSecond);
}

// All choices that the level offers, but for what breaks only under one more fault.
TEST_CASE(
    "twelve-dollars: the third star needs two machines, ten hands on each, and a lease above the slowest "
    "charge") {
  const Level level = level_named("twelve-dollars");
  const std::vector<ChangeRule>& rules = level.lesson.may_change;
  REQUIRE(rules.size() == 3);
  int all = 0, at_par = 0;
  for (const Value& replicas : rules[0].one_of) {
    for (const Value& workers : rules[1].one_of) {
      for (const Value& lease : rules[2].one_of) {
        std::vector<Problem> problems;
        const std::optional<Variant> answer =
            variant_with(level, {{0, replicas}, {1, workers}, {2, lease}}, problems);
        REQUIRE(answer);
        ++all;
        if (!judge_without_search(level, *answer, {}).at_par) continue;
        ++at_par;
        CHECK(amount_of(replicas) == 2);
        CHECK(amount_of(workers) == 10);
        CHECK(amount_of(lease).value_or(0) >= 5 * kSecond);
      }
    }
  }
  CHECK(all == 72);
  CHECK(at_par == 2);
}

TEST_CASE("opening-day: each trouble has its own answer, and one board holds them all") {
  const LevelRuns level("opening-day");
  CHECK(level.count(kUntouched, "duplicates") == 3);
  CHECK(level.count(kUntouched, "lost_writes") == 2);  // the charge and the ledger of the refused card
  CHECK(level.count("key-only", "duplicates") == 1);   // booked twice
  CHECK(level.count("handler-only", "duplicates") == 0);
  CHECK(level.count("settings-only", "lost_writes") == 0);
  CHECK(level.count("checked-and-recorded", "duplicates") == 1);
  CHECK(level.count(kSolution, "applied") == 29);
  CHECK(level.count(kSolution, "effects") == 58);
  CHECK(level.count(kSolution, "dead_lettered") == 1);
  CHECK(level.count(kSolution, "monthly_cost") == 16'000'000);
  CHECK(level.count("lease-10-s", "latency_max") > 10 * kSecond);
  CHECK(level.count(kSolution, "latency_max") < 7 * kSecond);
}

TEST_CASE("the-pile-that-moved: who takes a pile over begins where the last one said that he was") {
  const LevelRuns runs("the-pile-that-moved");
  CHECK(runs.count(kUntouched, "duplicates") == 7);
  CHECK(runs.count("every-payment", "duplicates") == 1);
  CHECK(runs.count("in-the-book", "suppressed") == 7);
  CHECK(runs.count(kSolution, "suppressed") == 1);
}

}  // namespace ackboard::levels_rush_test
