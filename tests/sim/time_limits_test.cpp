// A worker's timeout, the end of lease renewal, and commits of the lowest open offset.
#include "tests/support/catch.hpp"
#include "tests/support/endpoint_board.hpp"

namespace ackboard::testing::time_limits_test {
namespace {

using Catch::Contains;

const std::string kSlowOnce = R"({"kind": "slow", "part": "db", "job": 1, "by": "10 s"})";

}  // namespace

TEST_CASE("a killed invocation rolls back, and its message returns as its broker has it") {
  const auto run = [](const std::string& product) {
    return run_board(
        queue_board(product),
        with(R"("endpoint": {"timeout": "3 s", "workers": 1,
                             "handler": ["begin", "record", "effect", "commit", "ack"]})",
             R"({"kind": "slow", "part": "endpoint", "before": "commit", "job": 1, "by": "10 s"})"));
  };
  CHECK(run("sqs-standard").moments(What::sent) == Times{0s, 30s});
  CHECK(run("rabbitmq-3.13-classic").moments(What::sent) == Times{0s, 3s});
  CHECK(run("kafka").moments(What::sent) == Times{0s, 3s});
  CHECK(run("stripe-webhooks").moments(What::sent) == Times{0s, 63s});
  CHECK(run("sqs-standard").count("effects") == 1);
}

TEST_CASE("a write that was sent before the timeout still lands") {
  const Run run =
      run_board(queue_board("sqs-standard"), with(R"("endpoint": {"timeout": "3 s"})", kSlowOnce));
  CHECK(run.moments(What::applied) == Times{11s});
  CHECK(run.count("duplicates") == 1);
}

TEST_CASE("a timeout counts from the start of the batch, and acknowledges none of it") {
  const Run run = run_board(queue_board("sqs-standard"),
                            with(R"("events": {"jobs": 10}, "sender": {"tries": 2, "dead_letter_queue": true},
              "endpoint": {"product": "aws-lambda", "handling_time": "400 ms"})"));
  CHECK(run.moments(What::timed_out) == Times{3s, 33s});
  CHECK(run.count("dead_lettered") == 10);
  CHECK(run.count("effects") == 16);  // twice 7 finished writes and the one in flight
}

TEST_CASE("a timeout also kills a frozen process") {
  const Run run = run_board(queue_board("sqs-standard"),
                            with(R"("endpoint": {"timeout": "3 s"})",
                                 R"({"kind": "freeze", "part": "endpoint", "at": "500 ms", "for": "10 s"})"));
  CHECK(run.moments(What::timed_out) == Times{3s});
}

TEST_CASE("a failed Lambda invocation waits for the visibility timeout, and a webhook has no batch") {
  const std::string lambda = with(R"("endpoint": {"product": "aws-lambda"})",
                                  R"({"kind": "fail", "part": "endpoint", "step": "effect", "job": 1})");
  CHECK(run_board(queue_board("sqs-standard"), lambda).moments(What::sent) == Times{0s, 30s});
  CHECK(run_board(kEndpointBoard, lambda).moments(What::sent) == Times{0s, 61s});
}

TEST_CASE("lease renewal ends at max_renewal, which a product sets") {
  const auto first_end = [](const std::string& product, const std::string& more) {
    const Times ends = run_board(queue_board(product),
                                 with(R"("sender": {"lease": "1 min", "tries": 1, "dead_letter_queue": true},
                "endpoint": {"handling_time": "2 h", "renew_every": "30 s")" +
                                      more + "}"))
                           .moments(What::lease_ended);
    return ends.empty() ? kEndless : ends.front();
  };
  // The last renewal is the one 30 s before the limit.
  CHECK(first_end("service-bus", "") == 5min + 30s);
  CHECK(first_end("pubsub", "") == 1h + 30s);
  CHECK(first_end("sqs-standard", R"(, "max_renewal": "10 min")") == 10min + 30s);
  CHECK(first_end("sqs-standard", "") == kEndless);
  CHECK(first_end("service-bus", R"(, "max_renewal": "never")") == kEndless);
}

TEST_CASE("the lowest open offset is committed when the slow message finishes") {
  const std::string watermark = R"("events": {"jobs": 6}, "endpoint": {"commits": "lowest_open")";
  const Run run =
      run_board(queue_board("kafka"),
                with(watermark + "}", R"({"kind": "slow", "part": "db", "job": 2, "by": "10 s"})"));
  CHECK(run.moments(What::settled) == Times{1s, 11s, 11s, 11s, 11s, 11s});
  // A message that is given up no longer holds the offset back.
  const Run skipped =
      run_board(queue_board("kafka"), with(watermark + R"(, "on_failure": "refuse"})",
                                           R"({"kind": "slow", "part": "endpoint", "job": 1, "by": "10 s"},
           {"kind": "fail", "part": "endpoint", "step": "effect", "job": 1})"));
  CHECK(skipped.moments(What::settled) == Times(5, 11s));
}

TEST_CASE("commits of the lowest open offset need offsets and a handler that acknowledges") {
  CHECK_THAT(errors_of(kEndpointBoard, with(R"("endpoint": {"commits": "lowest_open"})")),
             Contains("needs offsets to commit"));
  CHECK_THAT(
      errors_of(queue_board("kafka"), with(R"("endpoint": {"commits": "lowest_open", "auto_ack": true})")),
      Contains("stores each offset on delivery"));
}

}  // namespace ackboard::testing::time_limits_test
