// Faults that neither lose nor crash: something fails, is slow, is cut off or is asked for again.
#include <string>

#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/told.hpp"

namespace ackboard::faults_test {
namespace {

// The payment board with these faults; payment 4 is the one that they hit.
Run provider_with(const std::string& faults, const std::string& board = "") {
  return Run(patched(provider_board(), R"({"faults": [)" + faults + "]" +
                                           (board.empty() ? "" : R"(, "board": )" + board) + "}"),
             {.keep = Keep::trace});
}

Run after_failure(const std::string& on_failure, const std::string& more = "") {
  return run_board(kBoard,
                   R"({"board": {"users": {"jobs": 3}, "broker": {"dead_letter_queue": true}, "payments":
    {"on_failure": ")" +
                       on_failure + R"("}}, "faults": [
    {"kind": "fail", "part": "payments", "step": "effect", "job": 2}]})" +
                       more);
}

}  // namespace

TEST_CASE("what becomes of a delivery whose handler failed is up to its consumer") {
  const Run requeue = after_failure("requeue");
  CHECK(requeue.sent() == "p1 p2 p3 p2*");
  CHECK(requeue.count("applied") == 3);
  const Run refuse = after_failure("refuse");
  CHECK(refuse.order(What::dead_lettered) == "p2");
  const Run ack = after_failure("ack");
  CHECK(ack.count("lost_writes") == 1);
  const Run leave = after_failure("leave");
  CHECK(leave.sent() == "p1 p2 p3 p2*");
  CHECK(leave.times(What::given_up_on) == 1);  // after 30 min without an acknowledgment
  const Run crash = after_failure("crash");
  CHECK(crash.times(What::crashed) == 1);
  CHECK(crash.count("applied") == 3);
}

TEST_CASE("a provider that answers with an error is asked again") {
  const Run once = provider_with(R"({"kind": "fail", "part": "bank", "job": 4})");
  CHECK(once.count("effects of charge") == 10);
  CHECK(once.times(What::called, 4) == 2);
  // It charged before it failed: the key tells it that it did.
  const Run after_work = provider_with(R"({"kind": "fail", "part": "bank", "job": 4, "after_work": true})");
  CHECK(after_work.count("duplicates") == 0);
  CHECK(after_work.count("applied") == 10);
}

// Stripe gives a repeat the answer that it gave first, also a 500.
TEST_CASE("a provider that remembers errors never makes a charge that failed once") {
  const Run run = provider_with(R"({"kind": "fail", "part": "bank", "job": 4})",
                                R"({"bank": {"product": "stripe"}, "queue": {"dead_letter_queue": true}})");
  CHECK(run.count("applied") == 9);
  CHECK(run.count("dead_lettered") == 1);
}

TEST_CASE("a provider that is slower than a call waits is asked twice and charges once") {
  const std::string slow = R"({"kind": "slow", "part": "bank", "by": "15 s", "job": 4})";
  const Run key = provider_with(slow);
  CHECK(key.times(What::called, 4) > 1);
  CHECK(key.count("duplicates") == 0);
  const Run none = provider_with(slow, R"({"worker": {"handler": ["call", "ack"]}})");
  CHECK(none.count("duplicates of charge") == 1);
}

TEST_CASE("a slow link delays what crosses it, and what comes after that on the same connection") {
  const Run run =
      run_board(kBoard, R"({"board": {"users": {"jobs": 3, "arrivals": "every 10 ms"}}, "faults": [
    {"kind": "slow", "link": "users->broker", "what": "publish", "by": "1 s", "job": 1}]})");
  CHECK(run.moments(What::stored) == std::vector<Duration>{1000500us, 1000500us, 1000500us});
}

TEST_CASE("a link that is cut for a while takes its connection and comes back") {
  const Run run = run_board(kBoard, R"({"faults": [
    {"kind": "disconnect", "link": "broker->payments", "at": "0.2 s", "for": "5 s"}]})");
  CHECK(run.count("applied") == 10);
  CHECK(run.count("redeliveries") > 0);
  CHECK(run.moments(What::reconnected).front() == 200ms + 5s + 6ms);
}

TEST_CASE("a user who asks twice has one job with two messages") {
  const std::string repeat = R"("faults": [{"kind": "repeat", "job": 1, "after": "2 s")";
  const Run same = run_board(kBoard, R"({"board": {"payments": {"handler": "id_check"}}, )" + repeat + "}]}");
  CHECK(same.count("deliveries") == 11);
  CHECK(same.count("suppressed") == 1);
  const Run new_id = run_board(
      kBoard, R"({"board": {"payments": {"handler": "id_check"}}, )" + repeat + R"(, "new_id": true}]})");
  CHECK(new_id.charged_twice() == "p1");
}

}  // namespace ackboard::faults_test
