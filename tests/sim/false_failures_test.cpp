// Correct designs that must not fail: requests after a restart, and polling after a lost connection.
#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/searches.hpp"

namespace ackboard::testing::false_failures_test {

TEST_CASE("a request waits for the connection that is being opened, until its timeout") {
  const std::string board = finding("model/call-times-out-at-once-after-a-restart");
  const auto with = [&](const std::string& steps) {
    return run_board(board, R"({"board": {"worker": {"handler": [)" + steps + R"(, "ack"]}}})");
  };
  CHECK(run_board(board).count("applied") == 1);
  CHECK(with(R"({"step": "call", "unless": "charge"})").count("applied") == 1);
  CHECK(with(R"({"step": "fetch", "requests": 1}, "call")").count("applied") == 1);
  const Run impatient = with(R"({"step": "call", "requests": 1, "timeout": "200 ms"})");
  CHECK(impatient.moments(What::failed).at(0) - impatient.moments(What::called).at(0) == 200ms);
  CHECK(impatient.count("provider_calls") == 0);
}

TEST_CASE("a worker polls again after it has lost its connection around an acknowledgment") {
  const std::string board = finding("model/worker-never-polls-again");
  CHECK(run_board(board).count("applied") == 2);
  // The handler still waits for the response to its delete when the new connection is there.
  CHECK(
      run_board(board, R"({"board": {"worker": {"reconnect_round_trips": 0, "on_connection_loss": "finish"}},
    "links": [{"from": "app", "to": "queue", "protocol": "sqs"}, {"from": "queue", "to": "worker", "protocol": "sqs"}],
    "faults": [{"kind": "disconnect", "link": "queue->worker", "with": "acknowledgment", "job": 1}]})")
          .count("applied") == 2);
}

TEST_CASE("replicas that crash at one instant cost one delivery attempt") {
  const Run run = run_board(finding("model/two-crashes-use-five-attempts"));
  CHECK(run.count("deliveries") == 3);
  CHECK(run.count("applied") == 1);
}

}  // namespace ackboard::testing::false_failures_test
