// The levels of the chapter "Ink", where the money is in somebody else's books, and the counts by which each
// shows what it shows.
#include <algorithm>
#include <string_view>

#include "tests/levels/level_samples.hpp"

namespace ackboard::levels_ink_test {

TEST_CASE(
    "somebody-elses-books: a rollback leaves the charge at the bank, and a number there makes notes "
    "needless") {
  const LevelRuns runs("somebody-elses-books");
  CHECK(runs.count(kUntouched, "jobs_charged_twice") == 1);
  CHECK(runs.count("a-new-number-each-time", "jobs_charged_twice") == 1);
  CHECK(runs.count("number-and-notes", "provider_calls") == 8);
  CHECK(runs.count(kSolution, "provider_calls") == 8);
  CHECK(runs.count(kSolution, "redeliveries") == 1);
  CHECK(runs.count(kSolution, "record_peak") == 0);
  // What the way to the notebook costs.
  CHECK(runs.count("number-and-notes", "completion_time") > 5 * kSecond);
  CHECK(runs.count(kSolution, "completion_time") < 4 * kSecond);
}

TEST_CASE("which-number: the message's number lets two customers pay twice, the payment's number none") {
  const LevelRuns runs("which-number");
  CHECK(runs.count(kUntouched, "redeliveries") == 0);  // other messages, not the same one again
  CHECK(runs.count(kUntouched, "deliveries") == 10);
  CHECK(runs.count(kUntouched, "jobs_charged_twice") == 2);
  CHECK(runs.count("payment-number-for-the-bank", "jobs_charged_twice") == 1);
  CHECK(runs.count("no-notes", "jobs_charged_twice") == 1);
  CHECK(runs.count("payment-number-for-the-notebook", "jobs_charged_twice") == 0);
  CHECK(runs.count(kSolution, "jobs_charged_twice") == 0);
  CHECK(runs.count(kSolution, "latency_max") < runs.count("payment-number-for-both", "latency_max"));
}

TEST_CASE(
    "the-lost-answer: asked without a number the bank charges each time, asked too soon it is still busy") {
  const LevelRuns runs("the-lost-answer");
  CHECK(runs.count(kUntouched, "duplicates") == 6);
  CHECK(runs.count(kUntouched, "jobs_charged_twice") == 2);
  CHECK(runs.count("number-only", "duplicates") == 0);
  CHECK(runs.count("number-only", "dead_lettered") == 1);
  CHECK(runs.count("number-only", "applied") == 8);  // set aside, and charged
  CHECK(runs.count("more-tries", "redeliveries") == 6);
  CHECK(runs.count("a-second", "redeliveries") == 3);
  CHECK(runs.count("five-seconds", "redeliveries") == 0);
  CHECK(runs.count("five-seconds", "completion_time") > 16 * kSecond);  // all others wait behind
  CHECK(runs.count("much-later", "completion_time") > 30 * kSecond);
  CHECK(runs.count(kSolution, "redeliveries") == 1);
  CHECK(runs.count(kSolution, "completion_time") < 15 * kSecond);
  CHECK(runs.count(kSolution, "provider_calls") == 8);
}

TEST_CASE(
    "two-notebooks: a second click that reaches the other worker charges again, in one notebook it is "
    "stopped") {
  const LevelRuns runs("two-notebooks");
  CHECK(runs.count(kUntouched, "jobs_charged_twice") == 2);
  CHECK(runs.count("three-workers", "jobs_charged_twice") == 2);
  CHECK(runs.count("more-hands", "jobs_charged_twice") == 2);
  CHECK(runs.count("one-worker", "jobs_charged_twice") == 0);
  CHECK(runs.count("one-worker", "latency_max") > 3 * kSecond);
  CHECK(runs.count(kSolution, "suppressed") == 2);
  CHECK(runs.count(kSolution, "applied") == 8);
}

TEST_CASE("half-done: noted before the charge, a payment is booked and never paid") {
  const LevelRuns runs("half-done");
  CHECK(runs.count(kUntouched, "partially_applied") == 1);
  CHECK(runs.count("charge-first", "jobs_charged_twice") == 1);
  CHECK(runs.count("added-without-notes", "jobs_charged_twice") == 0);
  CHECK(runs.count("added-without-notes", "duplicates") == 1);  // booked twice
  CHECK(runs.count(kSolution, "partially_applied") == 0);
  CHECK(runs.count(kSolution, "duplicates") == 0);
  CHECK(runs.count(kSolution, "record_peak") == 0);
}

TEST_CASE(
    "set-aside-but-charged: who is set aside has paid, and pays again when the payment is sent by hand") {
  const LevelRuns runs("set-aside-but-charged");
  CHECK(runs.count(kUntouched, "dead_lettered") == 1);
  CHECK(runs.count(kUntouched, "applied") == 8);
  CHECK(runs.count(kUntouched, "jobs_charged_twice") == 1);
  CHECK(runs.count("more-tries", "dead_lettered") == 0);
  CHECK(runs.count("more-tries", "jobs_charged_twice") == 1);        // the note is gone on Monday
  CHECK(runs.count("notes-for-a-week", "jobs_charged_twice") == 1);  // there never was one
  CHECK(runs.met("two-tries-are-enough"));
  CHECK(runs.count("at-once", "redeliveries") == 3);
  CHECK(runs.count("ten-seconds", "redeliveries") == 1);
  CHECK(runs.count("ten-seconds", "latency_max") > 11 * kSecond);
  CHECK(runs.count(kSolution, "redeliveries") == 2);
  CHECK(runs.count(kSolution, "latency_max") < 9 * kSecond);
  CHECK(runs.count(kSolution, "suppressed") == 1);
}

TEST_CASE(
    "the-out-tray: a note that is not committed with the payment is lost when the worker dies between") {
  const LevelRuns runs("the-out-tray");
  CHECK(runs.count(kUntouched, "partially_applied") == 1);
  CHECK(runs.count("note-last", "partially_applied") == 1);
  CHECK(runs.count("note-after-the-ink", "partially_applied") == 0);  // this time
  CHECK(runs.count("note-first", "suppressed") == 1);
  CHECK(runs.count(kSolution, "deliveries") == 13);
  CHECK(runs.count(kSolution, "effects of parcel") == 6);
}

TEST_CASE("the-queue-that-forgets: a late click comes through, and a lost answer brings a payment back") {
  const LevelRuns runs("the-queue-that-forgets");
  CHECK(runs.count(kUntouched, "duplicates") == 2);
  CHECK(runs.count("longer", "duplicates") == 1);
  CHECK(runs.count("own-book", "suppressed") == 2);
  CHECK(runs.count(kSolution, "suppressed") == 1);
  CHECK(runs.count(kSolution, "deliveries") == 7);
}

}  // namespace ackboard::levels_ink_test
