// A webhook sender retries on its own schedule, whether or not anybody listens.
#include "tests/support/catch.hpp"
#include "tests/support/endpoint_board.hpp"

namespace ackboard::testing::webhook_test {
namespace {

using Catch::Contains;

const std::string kAlwaysFails =
    R"({"kind": "fail", "part": "endpoint", "step": "effect", "job": 1, "delivery": "any"})";
const std::string kNeverUp =
    R"({"kind": "crash", "part": "endpoint", "at": "0 s", "restart_after": "never"})";
const std::string kLateJob = R"("events": {"arrivals": ["1 s"]})";

}  // namespace

TEST_CASE("a webhook is retried after each pause of its schedule, and then lost") {
  const Run run = run_board(kEndpointBoard, with("", kAlwaysFails));
  // Each attempt fails after its handling time of 1 s.
  CHECK(run.moments(What::sent) == Times{0s, 61s, 362s});
  CHECK(run.count("lost_writes") == 1);
  const Run kept = run_board(kEndpointBoard, with(R"("sender": {"dead_letter_queue": true})", kAlwaysFails));
  CHECK(kept.count("dead_lettered") == 1);
  CHECK(kept.count("lost_writes") == 0);
}

TEST_CASE("a webhook sender uses up its attempts while the endpoint is down") {
  const Run run = run_board(kEndpointBoard, with(kLateJob, kNeverUp));
  CHECK(run.moments(What::sent) == Times{1s, 61s, 361s});
  CHECK(run.count("deliveries") == 3);
  CHECK(run.count("lost_writes") == 1);
}

TEST_CASE("a webhook goes to a replica that is up") {
  const Run run =
      run_board(kEndpointBoard,
                with(kLateJob + R"(, "endpoint": {"replicas": 2})",
                     R"({"kind": "crash", "part": "endpoint 1", "at": "0 s", "restart_after": "never"})"));
  CHECK(run.count("deliveries") == 1);
  CHECK(run.count("applied") == 1);
}

TEST_CASE("a response after the sender's timeout does not count, and the handler finishes all the same") {
  const Run run = run_board(kEndpointBoard, with(R"("endpoint": {"handling_time": "11 s"})"));
  CHECK(run.moments(What::sent) == Times{0s, 70s, 380s});
  CHECK(run.count("effects") == 3);
  CHECK(run.times(What::settled) == 0);
}

TEST_CASE("a crash of the endpoint fails the request at once, and a 4xx is retried too") {
  CHECK(run_board(kEndpointBoard, with("", R"({"kind": "crash", "part": "endpoint", "at": "500 ms"})"))
            .moments(What::sent) == Times{0s, 60'500ms});
  CHECK(run_board(kEndpointBoard, with(R"("endpoint": {"on_failure": "refuse"})", kAlwaysFails))
            .count("deliveries") == 3);
}

TEST_CASE("an endpoint that responds first finishes its work when the sender's connection closes") {
  const Run run = run_board(kEndpointBoard,
                            with(handler(R"("ack", "effect")"),
                                 R"({"kind": "disconnect", "link": "sender->endpoint", "at": "500 ms"})"));
  CHECK(run.count("applied") == 1);
}

TEST_CASE("a sender that restarts wastes no attempt on an endpoint that is up") {
  const Run run = run_board(
      kEndpointBoard, with(R"("sender": {"retry_schedule": ["1 s"]})",
                           R"({"kind": "crash", "part": "sender", "at": "1500 ms", "restart_after": "1 min"},
         {"kind": "fail", "part": "endpoint", "step": "effect", "job": 1})"));
  CHECK(run.count("deliveries") == 2);
  CHECK(run.count("applied") == 1);
}

TEST_CASE("each webhook product retries for as long as its documentation says") {
  const auto attempts = [](const std::string& product) {
    return run_board(queue_board(product), with(kLateJob, kNeverUp)).moments(What::sent);
  };
  CHECK(attempts("github-webhooks") == Times{1s});
  CHECK(attempts("slack-events") == Times{1s, 1s, 61s, 361s});
  CHECK(attempts("shopify-webhooks").size() == 9);
  CHECK(attempts("shopify-webhooks").back() == 4h + 1s);
  CHECK(attempts("stripe-webhooks").at(1) == 61s);
  CHECK(attempts("stripe-webhooks").back() == 72h + 1s);
}

TEST_CASE("a scheduled redrive sends dead letters again at each multiple of its interval") {
  const Run run =
      run_board(queue_board("github-webhooks"),
                with(kLateJob + R"(, "sender": {"dead_letter_queue": true, "redrive_every": "5 min"})",
                     R"({"kind": "crash", "part": "endpoint", "at": "0 s", "restart_after": "7 min"})"));
  CHECK(run.moments(What::sent) == Times{1s, 5min, 10min});
  CHECK(run.count("dead_lettered") == 0);
  CHECK(run.count("settled") == 1);
}

TEST_CASE("a provider sends an event for each charge, and none for a replayed response") {
  const auto events = [](const std::string& key) {
    return run_board(checkout_board(),
                     R"({"board": {"checkout": {"handler":
        [{"step": "call", "key": ")" +
                         key + R"("}, {"step": "effect", "name": "order"}, "ack"]}},
        "faults": [{"kind": "lose", "what": "answer", "link": "checkout->bank", "job": 1}]})")
        .times(What::stored, 1, "hooks");
  };
  CHECK(events("business_id") == 1);
  CHECK(events("fresh") == 2);
}

TEST_CASE("settings that make no sense for webhooks are errors that say why") {
  const auto errors = [](const std::string& parts) { return errors_of(kEndpointBoard, with(parts)); };
  CHECK_THAT(errors(R"("sender": {"tries": 3})"), Contains("list its retries in \"retry_schedule\""));
  for (const std::string setting :
       {R"("batch": 2)", R"("prefetch": 2)", R"("ack_every": 2)", R"("auto_ack": true)"})
    CHECK_THAT(errors(R"("endpoint": {)" + setting + "}"), Contains("each event is a request of its own"));
  CHECK_THAT(errors(R"("sender": {"redrive_every": "1 min"})"), Contains("has no dead letters"));
  CHECK_THAT(errors(R"("bank": {"notifies": "db"})"), Contains("is not a broker"));
  CHECK_THAT(errors(R"("bank": {"notifies": "hooks"})"), Contains("is not a part of this board"));
  CHECK_THAT(
      errors_of(std::string(kBoard), R"({"board": {"broker": {"product": "stripe-webhooks"}}, "links": [
      {"from": "users", "to": "broker", "protocol": "amqp"}, {"from": "broker", "to": "payments", "protocol": "amqp"}]})"),
      Contains("a webhook needs http1 or http2"));
}

}  // namespace ackboard::testing::webhook_test
