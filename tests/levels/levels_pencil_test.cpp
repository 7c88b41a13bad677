// The levels of the chapter "Pencil", where the money is in our own books, and the counts by which each shows
// what it shows.
#include <algorithm>
#include <string_view>

#include "tests/levels/level_samples.hpp"

namespace ackboard::levels_pencil_test {
namespace {

// Whole seconds: the ways between the parts take some milliseconds.
std::int64_t seconds(std::int64_t nanoseconds) { return nanoseconds / 1'000'000'000; }

}  // namespace

TEST_CASE("delivered-twice: one lost answer, one payment that comes again, one customer who pays twice") {
  const LevelRuns count("delivered-twice");
  CHECK(count.count(kUntouched, "deliveries") == 11);
  CHECK(count.count(kUntouched, "duplicates") == 1);
  CHECK(count.count("look-only", "suppressed") == 0);
  CHECK(count.count(kSolution, "deliveries") == 11);
  CHECK(count.count(kSolution, "duplicates") == 0);
  CHECK(count.count(kSolution, "suppressed") == 1);
}

TEST_CASE("charged-once: a note behind the money comes too late, and costs time even where it is erased") {
  const LevelRuns count("charged-once");
  CHECK(count.count("written-down-last", "record_peak") == 8);
  CHECK(count.count("written-down-last", "duplicates") == 2);
  CHECK(count.count(kUntouched, "duplicates") == 0);
  CHECK(count.count("money-first", "duplicates") == 0);
  CHECK(seconds(count.count("money-first", "completion_time")) == 10);
  CHECK(count.count(kSolution, "effects") == 8);
  CHECK(seconds(count.count(kSolution, "completion_time")) == 8);
}

TEST_CASE("poison: limited tries free the line, a dead-letter queue keeps what failed, prefetch 1 the rest") {
  const LevelRuns count("poison");
  CHECK(count.count(kUntouched, "applied") == 2);
  CHECK(count.count(kUntouched, "settled") == 0);
  CHECK(count.count("tries-only", "lost_writes") == 3);
  CHECK(count.count("tries-and-queue", "dead_lettered") == 3);
  CHECK(count.count("tries-and-alone", "lost_writes") == 1);
  CHECK(count.count(kSolution, "applied") == 7);
  CHECK(count.count(kSolution, "dead_lettered") == 1);
  CHECK(count.count(kSolution, "lost_writes") == 0);
  // Each try costs everybody two seconds.
  CHECK(seconds(count.count(kSolution, "completion_time")) == 7);
  CHECK(seconds(count.count("three-tries", "completion_time")) == 9);
  CHECK(seconds(count.count("five-tries", "completion_time")) == 13);
}

TEST_CASE("two-hands: a note in pencil stops the second worker and keeps it waiting, so it takes a third") {
  const LevelRuns count("two-hands");
  CHECK(count.count(kUntouched, "redeliveries") == 0);  // two messages, not one twice
  CHECK(count.count(kUntouched, "duplicates") == 7);
  CHECK(count.count("three-workers", "duplicates") == 7);
  CHECK(seconds(count.count("one-transaction", "completion_time")) == 8);
  CHECK(seconds(count.count("look-and-write-first", "completion_time")) == 4);
  CHECK(seconds(count.count(kSolution, "completion_time")) == 4);
  CHECK(seconds(count.count("one-transaction", "latency_max")) == 4);
  CHECK(seconds(count.count(kSolution, "latency_max")) == 1);
  CHECK(count.count(kSolution, "suppressed") == 7);
}

TEST_CASE("the-handler-throws: a pause between tries outlasts the error that passes, and holds nobody up") {
  const LevelRuns count("the-handler-throws");
  CHECK(count.count(kUntouched, "dead_lettered") == 5);
  CHECK(count.count("again-at-once", "dead_lettered") == 5);
  CHECK(count.count("ten-tries-at-once", "dead_lettered") == 5);
  CHECK(count.count("swallowed", "lost_writes") == 5);
  CHECK(count.count(kSolution, "dead_lettered") == 1);
  CHECK(seconds(count.count("one-at-a-time", "latency_max")) == 4);
  CHECK(seconds(count.count("long-pause", "latency_max")) == 7);
  CHECK(seconds(count.count(kSolution, "latency_max")) == 2);
}

TEST_CASE("the-note-said-done: a payment is forgotten by the queue, then taken for done, then late") {
  const LevelRuns count("the-note-said-done");
  CHECK(count.count(kUntouched, "lost_writes") == 1);
  CHECK(count.count(kUntouched, "suppressed") == 0);
  CHECK(count.count("answer-last", "lost_writes") == 1);
  CHECK(count.count("answer-last", "suppressed") == 1);
  CHECK(seconds(count.count("right-and-slow", "completion_time")) == 14);
  CHECK(seconds(count.count("two-at-hand", "completion_time")) == 9);
  CHECK(seconds(count.count(kSolution, "completion_time")) == 7);
  CHECK(seconds(count.count("eight-at-hand", "completion_time")) == 7);
  CHECK(count.count(kSolution, "redeliveries") == 3);
  CHECK(count.count("eight-at-hand", "redeliveries") == 5);
}

TEST_CASE("the-wrong-fix: who waits longer sends again when the note is gone") {
  const LevelRuns count("the-wrong-fix");
  CHECK(count.count(kUntouched, "duplicates") == 2);
  CHECK(count.count(kUntouched, "latency_max") > 20 * kSecond);  // Hana's payment never reached the queue
  CHECK(count.count("notes-kept-longer", "duplicates") == 1);
  CHECK(count.count("shorter-wait", "duplicates") == 1);
  CHECK(count.met("notes-just-long-enough"));
  CHECK(count.count("no-patience", "deliveries") == 24);  // each payment is sent twice, and some three times
  CHECK(count.count(kSolution, "effects") == 10);
  CHECK(count.count(kSolution, "deliveries") == 12);
}

}  // namespace ackboard::levels_pencil_test
