// Why a job was charged again: its acknowledgment was lost, or its lease had ended.
#include "tests/support/catch.hpp"
#include "tests/support/told.hpp"

namespace ackboard::story_redelivery_test {

TEST_CASE("a lost acknowledgment on a connection board is told as the model sentence") {
  CHECK(told_in_file("mini-board.json", "every-delivery") ==
        Sentences{"Job 4 was charged at 0.601 s and again at 0.758 s: its acknowledgment was lost with its "
                  "connection at 0.601 s, the broker delivered it again at 0.608 s, and nothing remembered "
                  "the first charge."});
  CHECK(told_in_file("mini-board.json", "id-check").empty());
}

TEST_CASE("a lost acknowledgment on a lease board ends the lease") {
  CHECK(told_patched(kLeaseBoard, R"({"faults": [)" + lose_acknowledgment(1) + "]}") ==
        Sentences{"Job 1 was charged at 0.151 s and again at 30.151 s: its acknowledgment was lost at 0.151 "
                  "s, so its lease expired at 30.0005 s, the broker delivered it again at 30.001 s, and "
                  "nothing remembered the first charge."});
}

TEST_CASE("a lost delivery between two effects is told in its place") {
  CHECK(
      told_patched(kLeaseBoard, R"({"faults": [)" + lose_acknowledgment(1) +
                                    R"(, {"kind": "lose", "what": "delivery", "job": 1, "delivery": 2}]})") ==
      Sentences{
          "Job 1 was charged at 0.151 s and again at 60.151 s: its acknowledgment was lost at 0.151 s, "
          "so its lease expired at 30.0005 s, the broker sent it again at 30.0005 s, and its delivery was "
          "lost at 30.0005 s, so its lease expired at 60.0005 s. Then the broker delivered it a third time "
          "at 60.001 s, and nothing remembered the first charge."});
}

TEST_CASE("a lease that is shorter than the work gives each copy away") {
  CHECK(told_in_file("incidents/lease-below-the-run-time.json", "no-key") ==
        Sentences{
            "Job 1 was charged at 50 s and again at 80 s: its lease expired at 30 s while its handler was "
            "still running, the broker delivered it again at 30 s, and nothing remembered the first charge.",
            "Job 1 was dead-lettered at 90 s after its third delivery attempt: each time its lease expired "
            "while its handler was still running (30 s, 60 s and 90 s), though it had been charged at 50 s.",
            "Job 1 was charged at 50 s and a third time at 110 s: its lease expired at 60 s while its "
            "handler was still running, the broker delivered it again at 60 s, and nothing remembered the "
            "charges before it."});
}

TEST_CASE("a delivery ages in the buffer, and its lease ends there or soon after") {
  CHECK(told_in_file("incidents/jobs-age-in-the-buffer.json", "no-key").front() ==
        "Job 7 was charged at 12 s and again at 16 s: it waited in the buffer of payments until 6 s, so its "
        "lease expired at 10 s while its handler was still running, the broker delivered it again at 10 s, "
        "and nothing remembered the first charge.");
  CHECK(
      told_patched(kLeaseBoard, R"({"board": {"users": {"jobs": 3}, "broker": {"lease": "140 ms", "tries": 2},
                             "payments": {"prefetch": 3, "handling_time": "100 ms"}}})")
          .back() ==
      "Job 3 was charged at 0.301 s and again at 0.502 s: its lease expired at 0.141 s while it waited in "
      "the buffer of payments, the broker delivered it again at 0.302 s, and nothing remembered the first "
      "charge.");
}

TEST_CASE("an acknowledgment arrives after the lease has ended") {
  CHECK(told_patched(kLeaseBoard, R"({"board": {"broker": {"lease": "151 ms"}}})") ==
        Sentences{"Job 1 was charged at 0.151 s and again at 0.302 s: its lease expired at 0.1515 s before "
                  "its acknowledgment arrived, the broker delivered it again at 0.152 s, and nothing "
                  "remembered the first charge.",
                  "Job 1 was charged at 0.151 s and a third time at 0.453 s: its lease expired at 0.3025 s "
                  "before its acknowledgment arrived, the broker delivered it again at 0.303 s, and nothing "
                  "remembered the charges before it.",
                  "Job 1 was charged at 0.151 s and a fourth time at 0.604 s: its lease expired at 0.4535 s "
                  "before its acknowledgment arrived, the broker delivered it again at 0.454 s, and nothing "
                  "remembered the charges before it.",
                  "Job 1 was charged at 0.151 s and a fifth time at 0.755 s: its lease expired at 0.6045 s "
                  "before its acknowledgment arrived, the broker delivered it again at 0.605 s, and nothing "
                  "remembered the charges before it."});
}

TEST_CASE("a partition is told to move from who read it, whatever led its next reader there") {
  const Sentences all = told_patched(R"({"version": 1, "name": "late-polls", "board": {
      "users": {"kind": "users", "jobs": 4},
      "broker": {"kind": "broker", "product": "kafka", "begins_at": "earliest", "partitions": 1},
      "w": {"kind": "worker", "handler": ["effect", "ack"], "replicas": 2, "batch": 4, "handling_time": "40 s",
            "poll_timeout": "1 min"},
      "pg": {"kind": "database"}},
    "links": [{"from": "users", "to": "broker", "protocol": "kafka"},
              {"from": "broker", "to": "w", "protocol": "kafka"},
              {"from": "w", "to": "pg", "protocol": "sql"}], "until": "201 s"})",
                                     "{}");
  REQUIRE(!all.empty());
  CHECK(
      all.back().starts_with("Job 1 was applied at 40.0015 s and a third time at 200.0065 s: w 2 exceeded "
                             "its max.poll.interval.ms at "
                             "120.002 s, a rebalance moved the partition to w 1 at 160.0055 s"));
}

}  // namespace ackboard::story_redelivery_test
