// The steps "claim" and "complete", the "cache" part, and the preset "powertools".
#include "tests/support/catch.hpp"
#include "tests/support/endpoint_board.hpp"

namespace ackboard::testing::claim_test {
namespace {

using Catch::Contains;

std::string guarded(const std::string& options, const std::string& rest = R"("effect", "complete", "ack")",
                    const std::string& more = "") {
  return handler(R"({"step": "claim", )" + options + "}, " + rest, more);
}

std::string repeat_after(const std::string& delay) {
  return R"({"kind": "repeat", "job": 1, "after": ")" + delay + R"("})";
}

std::string crash_of(const std::string& part, const std::string& at) {
  return R"({"kind": "crash", "part": ")" + part + R"(", "at": ")" + at + R"("})";
}

const std::string kFailsOnce = R"({"kind": "fail", "part": "endpoint", "step": "effect", "job": 1})";

// A claim behaves the same in each of these.
const std::string kPlaces[] = {R"("to": "redis")", R"("to": "db")", R"("to": "endpoint")"};

}  // namespace

TEST_CASE("a copy that finds the key claimed is skipped, failed or kept waiting") {
  for (const std::string& place : kPlaces) {
    INFO(place);
    const auto copy = [&](const std::string& on_busy) {
      const std::string options = std::string(place).append(R"(, "on_busy": ")").append(on_busy).append("\"");
      return run_board(kEndpointBoard, with(guarded(options), repeat_after("200 ms")));
    };
    CHECK(copy("ack").moments(What::settled) == Times{200ms, 1s});
    CHECK(copy("requeue").moments(What::settled) == Times{1s, 60'200ms});
    CHECK(copy("wait").moments(What::settled) == Times{1s, 1s});
    for (const char* on_busy : {"ack", "requeue", "wait"}) CHECK(copy(on_busy).count("effects") == 1);
  }
}

TEST_CASE("a waiting copy takes over a claim that is released or expires") {
  for (const std::string& place : kPlaces) {
    INFO(place);
    const std::string waits = place + R"(, "on_busy": "wait", )";
    const std::string faults = kFailsOnce + ", " + repeat_after("200 ms");
    CHECK(run_board(kEndpointBoard, with(guarded(waits + R"("release": "on_failure")"), faults))
              .moments(What::applied) == Times{2s});
    CHECK(
        run_board(kEndpointBoard, with(guarded(waits + R"("ttl": "5 s")"), faults)).moments(What::applied) ==
        Times{6s});
  }
}

TEST_CASE("a long TTL does not keep a run from settling") {
  const std::string patch = with(guarded(R"("ttl": "7 d", "on_busy": "wait")"), repeat_after("200 ms"));
  CHECK(run_board(kEndpointBoard, patch).tally().ended_at == kStart + 1s);
}

TEST_CASE("a finished record has its own TTL, counted from the completion") {
  const auto effects = [](const std::string& delay) {
    return run_board(kEndpointBoard, with(guarded(R"("ttl": "2 s")",
                                                  R"("effect", {"step": "complete", "ttl": "1 min"}, "ack")"),
                                          repeat_after(delay)))
        .count("effects");
  };
  CHECK(effects("60 s") == 1);
  CHECK(effects("61 s") == 2);
}

TEST_CASE("a plain DEL removes the key of a later delivery, and a release by the owner does not") {
  // The first delivery fails at 6 s. By then its claim has expired, and a copy has completed the job.
  const auto effects = [](const std::string& release) {
    return run_board(kEndpointBoard,
                     with(guarded(R"("ttl": "2 s", "release": ")" + release + '"'),
                          kFailsOnce + R"(, {"kind": "slow", "part": "endpoint", "job": 1, "by": "5 s"}, )" +
                              repeat_after("3 s")))
        .count("effects");
  };
  CHECK(effects("on_failure") == 2);
  CHECK(effects("on_failure_if_owner") == 1);
}

TEST_CASE("a failure after the completion releases nothing") {
  const Run run =
      run_board(kEndpointBoard, with(guarded(R"("release": "on_failure")"),
                                     R"({"kind": "fail", "part": "endpoint", "step": "ack", "job": 1})"));
  CHECK(run.count("deliveries") == 2);
  CHECK(run.count("effects") == 1);
}

TEST_CASE("a completion inside a transaction of its database counts at the commit") {
  const auto run = [](const std::string& place, const std::string& fault) {
    return run_board(kEndpointBoard,
                     with(guarded(place + R"(, "ttl": "30 s", "on_busy": "requeue", "release": "on_failure")",
                                  R"("begin", "effect", "complete", "commit", "ack")"),
                          fault));
  };
  const std::string before = R"({"kind": "crash", "part": "endpoint", "before": "commit", "job": 1})";
  const std::string after = R"({"kind": "crash", "part": "endpoint", "after": "commit", "job": 1})";
  CHECK(run(kPlaces[1], before).count("effects") == 1);
  CHECK(run(kPlaces[1], after).count("effects") == 1);
  CHECK(
      run(kPlaces[1], R"({"kind": "fail", "part": "endpoint", "step": "ack", "job": 1})").count("effects") ==
      1);
  // Redis does not take part in the transaction.
  CHECK(run(kPlaces[0], before).count("lost_writes") == 1);
}

TEST_CASE("a claim waits for the transaction that has completed its row") {
  // The commit takes until 6 s. The copy comes at 3 s, when the claim has expired.
  const auto run = [](const std::string& more_faults) {
    return run_board(
        kEndpointBoard,
        with(guarded(kPlaces[1] + R"(, "ttl": "2 s")",
                     R"("begin", "effect", "complete", {"step": "commit", "takes": "5 s"}, "ack")"),
             repeat_after("3 s") + more_faults));
  };
  CHECK(run("").moments(What::applied) == Times{6s});
  CHECK(run("").count("effects") == 1);
  // The first transaction rolls back at 6 s, so the copy goes on.
  const Run failed = run(R"(, {"kind": "fail", "part": "endpoint", "step": "commit", "job": 1})");
  CHECK(failed.moments(What::applied) == Times{12s});
}

TEST_CASE("a crash erases the keys of a cache or a worker without persistence") {
  const auto effects = [](const std::string& parts, const std::string& crashed) {
    return run_board(kEndpointBoard, with(parts, crash_of(crashed, "5 s") + ", " + repeat_after("20 s")))
        .count("effects");
  };
  const std::string recorded =
      handler(R"({"step": "check", "to": "redis"}, "effect", {"step": "record", "to": "redis"}, "ack")");
  for (const std::string& steps : {guarded(kPlaces[0]), recorded}) {
    CHECK(effects(steps, "redis") == 1);
    CHECK(effects(steps + R"(, "redis": {"outlives_crash": "nothing"})", "redis") == 2);
    CHECK(effects(steps + R"(, "redis": {"product": "redis"})", "redis") == 2);
    CHECK(effects(steps + R"(, "redis": {"product": "dynamodb"})", "redis") == 1);
  }
  CHECK(effects(guarded(kPlaces[2]), "endpoint") == 1);
  CHECK(effects(guarded(kPlaces[2], R"("effect", "ack")", R"("outlives_crash": "nothing")"), "endpoint") ==
        2);
}

TEST_CASE("a crash erases a worker's own deduplication table if nothing outlives it") {
  const auto effects = [](const std::string& survivors) {
    return run_board(kLeaseBoard,
                     with(R"("payments": {"kind": "worker", "handler": "id_check", "outlives_crash": ")" +
                              survivors + R"("})",
                          crash_once("before", "ack")))
        .count("effects");
  };
  CHECK(effects("everything") == 1);
  CHECK(effects("nothing") == 2);
}

TEST_CASE("a powertools claim ends with the invocation, and its work is the call") {
  // The first invocation is killed at 3 s. Its claim has expired when the lease ends at 4 s.
  const Run run = run_board(
      queue_board("sqs-standard"),
      with(R"("sender": {"lease": "4 s"}, "endpoint": {"product": "aws-lambda", "handler": "powertools"})",
           R"({"kind": "slow", "part": "bank", "job": 1, "by": "2500 ms"})"));
  CHECK(run.moments(What::timed_out) == Times{3s});
  CHECK(run.moments(What::work_begun) == Times{0s, 4s});
  CHECK(run.count("jobs_charged_twice") == 1);
}

TEST_CASE("a claim that is probably not what its author meant gets a note") {
  const auto notes = [](const std::string& parts) {
    const auto read = read_scenario(patched(queue_board("sqs-standard"), with(parts)), {});
    std::string text;
    for (const Problem& note : read.value().notes) text += note.message + "\n";
    return text;
  };
  CHECK_THAT(notes(handler(R"("begin", "claim", "effect", "commit", "ack")")),
             Contains("inside a transaction"));
  CHECK_THAT(notes(guarded(R"("key": "fresh")")), Contains("a new key each time"));
  CHECK_THAT(notes(R"("endpoint": {"handler": "powertools"})"), Contains("lasts for its whole TTL"));
  CHECK_THAT(notes(guarded(kPlaces[2], R"("effect", "ack")", R"("replicas": 2)")),
             Contains("no other process sees them"));
  CHECK_THAT(notes(handler(R"({"step": "effect", "to": "redis"}, "ack")")), Contains("stays counted"));
  CHECK_THAT(notes(R"("endpoint": {"product": "aws-lambda", "timeout": "1 h"}, "sender": {"lease": "2 h"})"),
             Contains("at most 30 min"));
  CHECK_THAT(notes(R"("endpoint": {"product": "aws-lambda", "timeout": "2 h"})"), Contains("at most 90 min"));
  CHECK_THAT(notes(R"("endpoint": {"product": "aws-lambda", "timeout": "1 min"})"),
             Contains("at most the queue's `lease`"));
  CHECK_THAT(notes(guarded(kPlaces[0])), !Contains("claim"));
}

TEST_CASE("a crash that erases a table without a unique key removes all its rows from the count") {
  const Run run = run_board(kLeaseBoard, with(R"("users": {"jobs": 2, "arrivals": "every 1 min"},
      "payments": {"kind": "worker", "handler": "id_check", "unique_record": false, "outlives_crash": "nothing"})",
                                              repeat_after("1 s") + ", " + crash_of("payments", "5 s")));
  CHECK(run.tally().counters.record_rows == 1);
}

TEST_CASE("claims and caches that make no sense are errors that say why") {
  CHECK_THAT(errors_of(kEndpointBoard, with(handler(R"("effect", "complete", "ack")"))),
             Contains("needs a `claim` step before it"));
  CHECK_THAT(errors_of(kEndpointBoard,
                       with(guarded(kPlaces[0], R"("effect", {"step": "complete", "to": "db"}, "ack")"))),
             Contains("remove its own"));
  CHECK_THAT(errors_of(kEndpointBoard, with(guarded(R"("to": "bank")"))), Contains("no suitable link"));
  CHECK_THAT(errors_of(kEndpointBoard, with(R"("db": {"kind": "cache"}, )" + guarded(R"("ttl": "1 s")"))),
             Contains("several possible destinations"));
  CHECK_THAT(
      errors_of(kEndpointBoard, with(R"("db": {"kind": "service"}, "endpoint": {"handler": "id_check"})")),
      Contains("the cache `redis` has none"));
}

}  // namespace ackboard::testing::claim_test
