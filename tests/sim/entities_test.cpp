// Entities, conditional writes, the measure "stale", and steps that require another effect.
#include "tests/support/catch.hpp"
#include "tests/support/endpoint_board.hpp"

namespace ackboard::testing::entities_test {
namespace {

using Catch::Contains;

const std::string kSets = handler(R"({"step": "effect", "does": "set"}, "ack")");
const std::string kGuarded = handler(R"({"step": "effect", "does": "set", "only_if": "newer"}, "ack")");
const std::string kFourEvents = R"("events": {"jobs": 4, "arrivals": "every 2 s", "entities": 2}, )";

std::string fails(int job) {
  return R"({"kind": "fail", "part": "endpoint", "step": "effect", "job": )" + std::to_string(job) + "}";
}

}  // namespace

TEST_CASE("an entity is stale only if an older event of that entity is written last") {
  CHECK(run_board(kEndpointBoard, with(kFourEvents + kSets)).count("stale") == 0);
  CHECK(run_board(kEndpointBoard, with(kFourEvents + kSets, fails(1))).count("stale") == 1);
  CHECK(run_board(kEndpointBoard, with(kFourEvents + kSets, fails(1) + ", " + fails(2))).count("stale") == 2);
  CHECK(run_board(kEndpointBoard, with(kFourEvents + kSets, fails(3))).count("stale") == 0);
  // The retry of the newer event comes last, and repairs the value.
  CHECK(run_board(
            kEndpointBoard,
            with(kFourEvents + kSets, fails(1) + R"(, {"kind": "lose", "what": "acknowledgment", "job": 3})"))
            .count("stale") == 0);
}

TEST_CASE("a skipped conditional write counts as applied") {
  const Run run = run_board(kEndpointBoard, with(kFourEvents + kGuarded, fails(1)));
  CHECK(run.order(What::kept_newer) == "p1*");
  CHECK(run.count("stale") == 0);
  CHECK(run.count("applied") == 4);
}

TEST_CASE("an entity is stale if its newest event is lost") {
  CHECK(run_board(queue_board("github-webhooks"), with(kFourEvents + kGuarded, fails(4))).count("stale") ==
        1);
}

TEST_CASE("stale is an implied goal exactly where entities are stated") {
  const auto is_implied = [](const std::string& parts) {
    const std::vector<Goal> goals = searched(patched(kEndpointBoard, with(parts))).goals;
    return std::any_of(goals.begin(), goals.end(),
                       [](const Goal& goal) { return goal.measure->name == "stale"; });
  };
  CHECK(is_implied(kFourEvents + kSets));
  CHECK_FALSE(is_implied(kSets));
  CHECK_FALSE(run_board(kEndpointBoard, with(kSets)).exists("stale"));
}

TEST_CASE("the events of an entity share a partition or a message group") {
  const std::string slow = R"({"kind": "slow", "part": "db", "job": 1, "by": "20 s"})";
  const std::string sets =
      handler(R"({"step": "effect", "does": "set"}, "ack")", R"("workers": 1, "replicas": 7)");
  const std::string events = R"("events": {"jobs": 6, "entities": 1}, )";
  CHECK(run_board(queue_board("kafka"), with(events + R"("sender": {"partitions": 7}, )" + sets, slow))
            .count("stale") == 0);
  CHECK(run_board(queue_board("kafka"),
                  with(events + R"("sender": {"partitions": 7, "partition_by": "turn"}, )" + sets, slow))
            .count("stale") == 1);
  CHECK(run_board(queue_board("sqs-fifo"), with(events + R"("sender": {"message_groups": 7}, )" + sets, slow))
            .count("stale") == 0);
}

TEST_CASE("a step whose required effect is missing does what if_missing says") {
  const auto run = [](const std::string& if_missing) {
    return run_board(checkout_board(),
                     R"({"board": {"hooks": {"product": "rabbitmq-3.13-classic", "dead_letter_queue": true},
            "endpoint": {"requeue_after": "1 s", "handler": [{"step": "effect", "name": "paid", "requires": "order")" +
                         if_missing + R"(}, "ack"]}}})");
  };
  CHECK(run(R"(, "if_missing": "ack")").count("lost_writes") == 1);
  CHECK(run(R"(, "if_missing": "refuse")").count("dead_lettered") == 1);
  CHECK(run(R"(, "if_missing": "requeue")").count("applied") == 1);
  CHECK(run("").times(What::effect_missing) == 1);
}

TEST_CASE("a handler sees its own earlier write, even before the commit") {
  CHECK(run_board(kEndpointBoard, with(handler(R"("begin", {"step": "effect", "name": "order"},
      {"step": "effect", "name": "paid", "requires": "order"}, "commit", "ack")")))
            .count("applied") == 1);
}

TEST_CASE("words on order that make no sense are errors that say why") {
  const auto errors = [](const std::string& parts) { return errors_of(kEndpointBoard, with(parts)); };
  CHECK_THAT(errors(kGuarded), Contains("the jobs have no versions"));
  CHECK_THAT(errors(R"("events": {"entities": 1})"), Contains("no step writes an entity's value"));
  CHECK_THAT(errors(kFourEvents + handler(R"({"step": "effect", "only_if": "newer"})")),
             Contains(R"(needs "does": "set")"));
  CHECK_THAT(errors(handler(R"({"step": "effect", "if_missing": "ack"})")), Contains(R"(no "requires")"));
  CHECK_THAT(errors(handler(R"({"step": "effect", "requires": "order"})")),
             Contains("no step applies an effect of that name"));
  CHECK_THAT(errors(handler(R"({"step": "effect", "requires": "charge"}, "call")")),
             Contains("only this step or a later one"));
  CHECK_THAT(errors_of(kEndpointBoard, R"({"goals": {"stale": "none"}})"),
             Contains("Nothing on this board can be stale"));
}

}  // namespace ackboard::testing::entities_test
