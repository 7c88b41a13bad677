// The explanations of webhooks, claims, timeouts, event order and load.
#include "explain/story/story.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/told.hpp"

namespace ackboard::story_designs_test {
namespace {

Board incident(const std::string& name, const std::string& patch = "{}") {
  const std::string text = text_of_file("scenarios/incidents/" + name + ".json");
  const std::string base = text.substr(0, text.rfind(',', text.find("\"variants\""))) + "}";
  return patched(base, patch);
}

Sentences all_told(const Board& board) {
  Sentences told = told_of(board);
  REQUIRE_FALSE(told.empty());
  return told;
}

std::string first_told(const Board& board) { return all_told(board).front(); }
std::string last_told(const Board& board) { return all_told(board).back(); }

std::string first_in(const std::string& name, const std::string& wanted) {
  for (const Variant& variant : variants_of(text_of_file("scenarios/incidents/" + name + ".json"))) {
    if (variant.name == wanted) return first_told(variant.board);
  }
  return "there is no variant " + wanted;
}

std::string cause_on(const Board& board, ToldBy told_by) {
  Simulation simulation(board);
  simulation.run({.keep = Keep::trace});
  return tell_cause(board, simulation.trace(), told_by).sentence;
}

}  // namespace

TEST_CASE("a webhook sender gets a 2xx or retries") {
  CHECK(first_in("sender-never-retries", "deploy") ==
        "Job 4 was lost: endpoint had crashed at 25 s and was unreachable at 30.001 s, and the sender gave "
        "up at 30.001 s after its only attempt.");
  CHECK(first_told(
            incident("sender-never-retries",
                     R"({"board": {"events": {"jobs": 1}, "github": {"retry_schedule": ["1 s"]}, "endpoint":)"
                     R"( {"handler": ["effect", "ack"]}}, "faults": [{"kind": "lose", "what": )"
                     R"("acknowledgment", "job": 1}]})")) ==
        "Job 1 was applied at 0.011 s and again at 11.011 s: its 2xx response was lost at 0.012 s, so the "
        "sender timed out at 10 s, the sender retried it at 11.001 s, and nothing remembered the first "
        "effect.");
  CHECK(first_told(
            incident("sender-never-retries",
                     R"({"board": {"events": {"jobs": 1}, "github": {"retry_schedule": ["1 s"]}, "endpoint":)"
                     R"( {"handler": ["effect", "ack"]}}, "faults": [{"kind": "slow", "part": "endpoint", )"
                     R"("before": "effect", "job": 1, "by": "20 s"}]})")) ==
        "Job 1 was applied at 11.011 s and again at 20.011 s: the sender timed out at 10 s while its handler "
        "was still running, because endpoint was slow at 0.001 s, the sender retried it at 11.001 s, "
        "endpoint kept working on its first delivery, and nothing remembered the first effect.");
  CHECK(first_told(
            incident("sender-never-retries",
                     R"({"board": {"events": {"jobs": 1}}, "faults": [{"kind": "fail", "part": "endpoint", )"
                     R"("step": "effect", "job": 1}]})")) ==
        "Job 1 was lost: endpoint raised an error at 0.0125 s, so the sender got a 5xx at 0.013 s, and the "
        "sender gave up at 0.013 s after its only attempt.");
  CHECK(first_told(
            incident("sender-never-retries",
                     R"({"board": {"events": {"jobs": 1}, "github": {"retry_schedule": ["1 s"]}, "endpoint":)"
                     R"( {"handler": ["effect", "ack"]}}, "faults": [{"kind": "disconnect", "link": )"
                     R"("github->endpoint", "at": "2 ms"}]})")) ==
        "Job 1 was applied at 0.011 s and again at 1.014 s: its connection was reset at 0.002 s before a "
        "response arrived, the sender retried it at 1.003 s, and nothing remembered the first effect.");
  CHECK(first_told(incident(
            "sender-never-retries",
            R"({"board": {"events": {"jobs": 1}, "endpoint": {"handler": ["ack", "effect"]}}, )"
            R"("faults": [{"kind": "crash", "part": "endpoint", "before": "effect", "job": 1}]})")) ==
        "Job 1 was lost: the handler returned 2xx at 0.001 s before step `effect`, endpoint crashed at 0.001 "
        "s after step `ack` and before step `effect`, and the sender had no reason to retry.");
  CHECK(first_told(
            incident("sender-never-retries",
                     R"({"board": {"events": {"jobs": 1}, "github": {"dead_letter_queue": true, )"
                     R"("redrive_every": "5 min"}, "endpoint": {"handler": ["effect", "ack"]}}, "faults": )"
                     R"([{"kind": "lose", "what": "acknowledgment", "job": 1}]})")) ==
        "Job 1 was applied at 0.011 s and again at 300.011 s: its 2xx response was lost at 0.012 s, so the "
        "sender timed out at 10 s, its redelivery was requested at 300 s, the sender retried it at 300.001 "
        "s, and nothing remembered the first effect.");
  CHECK(first_told(
            incident("sender-never-retries",
                     R"({"board": {"events": {"jobs": 1}, "github": {"retry_schedule": ["1 s"]}, "endpoint":)"
                     R"( {"handler": ["effect", "ack"]}}, "faults": [{"kind": "crash", "part": "github", )"
                     R"("at": "5 ms"}]})")) ==
        "Job 1 was applied at 0.011 s and again at 11.011 s: the sender crashed at 0.005 s before it had "
        "saved a response, the sender retried it at 11.001 s, and nothing remembered the first effect.");
}

TEST_CASE("a claim that outlives its handler loses the job") {
  CHECK(first_in("claim-in-progress", "for-ever") ==
        "Job 1 was lost: the first time endpoint 1 crashed at 0.002 s after step `claim` and before step "
        "`effect`, 7 times the key was still claimed in db, so the sender got a 5xx (60.004 s, 120.006 s, "
        "... and 420.016 s), the crash left its claim in db without an expiry, and the sender gave up at "
        "420.016 s after its eighth attempt.");
  CHECK(
      first_in("claim-in-progress", "busy-200") ==
      "Job 1 was lost: endpoint 1 crashed at 0.002 s after step `claim` and before step `effect`, the crash "
      "left its claim in db for 5 min, and endpoint 2 returned 2xx to a copy at 60.004 s and skipped it.");
  CHECK(first_in("marker-released-on-error", "kept") ==
        "Job 1 was lost: endpoint raised an error at 0.0115 s, so the sender got a 5xx at 0.012 s, the "
        "failed handler left its claim in redis for 7 d, and endpoint returned 2xx to a copy at 60.0135 s "
        "and skipped it.");
  CHECK(first_in("marker-released-on-error", "released-crash") ==
        "Job 1 was lost: endpoint crashed at 0.002 s after step `claim` and before step `effect`, the crash "
        "left its claim in redis for 7 d, and endpoint returned 2xx to a copy at 60.004 s and skipped it.");
  CHECK(first_told(incident(
            "marker-released-on-error",
            R"({"board": {"endpoint": {"workers": 2, "handler": [{"step": "claim", "release": )"
            R"("on_failure"}, {"step": "effect", "name": "credit", "takes": "2 min"}, "ack"]}}})")) ==
        "Job 1 was lost: the sender timed out at 10 s while its handler was still running, a handler in "
        "endpoint still held the claim, endpoint returned 2xx to a copy at 70.002 s and skipped it, and "
        "endpoint raised an error at 120.002 s.");
  CHECK(first_told(incident("marker-released-on-error",
                            R"({"board": {"endpoint": {"handler": [{"step": "claim"}, "complete", {"step": )"
                            R"("effect", "name": "credit", "takes": "200 ms"}, "ack"]}}})")) ==
        "Job 1 was lost: endpoint raised an error at 0.2025 s, so the sender got a 5xx at 0.203 s, its key "
        "was marked as completed in redis before the work was done, and endpoint returned 2xx to a copy at "
        "60.2045 s and skipped it.");
  CHECK(first_told(
            incident("marker-released-on-error",
                     R"({"board": {"endpoint": {"handler": [{"step": "record", "to": "redis"}, {"step": )"
                     R"("effect", "name": "credit", "takes": "200 ms"}, "ack"]}}})")) ==
        "Job 1 was lost: endpoint raised an error at 0.202 s, the sender retried it at 60.203 s, and that "
        "redelivery was skipped, because its key was recorded although it was never applied.");
}

TEST_CASE("a key that is gone lets a duplicate through") {
  CHECK(
      first_told(incident("marker-released-on-error",
                          R"({"board": {"endpoint": {"handler": [{"step": "claim", "ttl": "5 s"}, {"step": )"
                          R"("effect", "name": "credit", "takes": "200 ms"}, "ack"]}}, "faults": [{"kind": )"
                          R"("lose", "what": "acknowledgment", "job": 1}]})")) ==
      "Job 1 was applied (`credit`) at 0.202 s and again at 70.202 s: its 2xx response was lost at 0.203 s, "
      "so the sender timed out at 10 s, the sender retried it at 70.001 s, and the claim, which redis kept "
      "for 5 s, had expired.");
  CHECK(first_told(
            incident("marker-released-on-error",
                     R"({"board": {"endpoint": {"handler": [{"step": "claim"}, {"step": "effect", "name": )"
                     R"("credit", "takes": "200 ms"}, {"step": "complete", "ttl": "30 s"}, "ack"]}}, )"
                     R"("faults": [{"kind": "lose", "what": "acknowledgment", "job": 1}]})")) ==
        "Job 1 was applied (`credit`) at 0.202 s and again at 70.202 s: its 2xx response was lost at 0.204 "
        "s, so the sender timed out at 10 s, the sender retried it at 70.001 s, and the finished record, "
        "which redis kept for 30 s, had expired.");
  CHECK(first_told(
            incident("marker-released-on-error",
                     R"({"faults": [{"kind": "lose", "what": "acknowledgment", "job": 1}, {"kind": "crash", )"
                     R"("part": "redis", "at": "30 s"}]})")) ==
        "Job 1 was applied (`credit`) at 0.012 s and again at 70.012 s: its 2xx response was lost at 0.013 "
        "s, so the sender timed out at 10 s, the sender retried it at 70.001 s, and the crash of redis at 30 "
        "s had erased its key.");
  CHECK(first_told(
            incident("marker-released-on-error",
                     R"({"board": {"endpoint": {"handler": [{"step": "record", "to": "redis"}, {"step": )"
                     R"("effect", "name": "credit", "takes": "200 ms"}, "ack"]}}, "faults": [{"kind": )"
                     R"("lose", "what": "acknowledgment", "job": 1}, {"kind": "crash", "part": "redis", )"
                     R"("at": "30 s"}]})")) ==
        "Job 1 was applied (`credit`) at 0.202 s and again at 70.202 s: its 2xx response was lost at 0.203 "
        "s, so the sender timed out at 10 s, the sender retried it at 70.001 s, and the crash of redis at 30 "
        "s had erased its key.");
  CHECK(first_told(
            incident("marker-released-on-error",
                     R"({"board": {"endpoint": {"handler": [{"step": "claim", "release": "on_failure"}, )"
                     R"({"step": "effect", "name": "credit", "takes": "200 ms"}, "ack"]}}, "faults": )"
                     R"([{"kind": "fail", "part": "endpoint", "step": "ack", "job": 1}]})")) ==
        "Job 1 was applied (`credit`) at 0.202 s and again at 60.406 s: endpoint raised an error at 0.203 s, "
        "so the sender got a 5xx at 0.204 s, the sender retried it at 60.205 s, and the failed handler had "
        "released its claim in redis.");
  CHECK(first_told(
            incident("claim-in-progress",
                     R"({"board": {"endpoint": {"replicas": 1, "outlives_crash": "nothing", "handler": )"
                     R"([{"step": "claim", "to": "endpoint"}, {"step": "effect", "name": "credit", "takes": )"
                     R"("200 ms"}, "ack"]}}, "faults": [{"kind": "crash", "part": "endpoint", "before": )"
                     R"("ack", "job": 1}]})")) ==
        "Job 1 was applied (`credit`) at 0.201 s and again at 60.403 s: endpoint crashed at 0.202 s after "
        "step `effect` and before step `ack`, the sender retried it at 60.203 s, and the crash of endpoint "
        "at 0.202 s had erased its key.");
  CHECK(first_told(
            incident("claim-in-progress",
                     R"({"board": {"endpoint": {"handler": [{"step": "claim", "to": "endpoint"}, {"step": )"
                     R"("effect", "name": "credit", "takes": "200 ms"}, "ack"]}}, "faults": [{"kind": )"
                     R"("lose", "what": "acknowledgment", "job": 1}]})")) ==
        "Job 1 was applied (`credit`) at 0.201 s and again at 70.201 s: its 2xx response was lost at 0.202 "
        "s, so the sender timed out at 10 s, the sender retried it at 70.001 s, and the claim in endpoint 1 "
        "was unknown to endpoint 2.");
  CHECK(first_told(
            incident("claim-in-progress",
                     R"({"board": {"events": {"jobs": 1}, "endpoint": {"replicas": 1, "workers": 3, )"
                     R"("handler": [{"step": "claim", "ttl": "1 s", "release": "on_failure"}, {"step": )"
                     R"("effect", "name": "credit", "takes": "2 s"}, "complete", "ack"]}}, "faults": )"
                     R"([{"kind": "fail", "part": "endpoint", "step": "effect", "job": 1}, {"kind": "slow", )"
                     R"("part": "endpoint", "before": "effect", "job": 1, "by": "5 s"}, {"kind": "repeat", )"
                     R"("job": 1, "after": "1.5 s"}]})")) ==
        "Job 1 was applied (`credit`) at 3.502 s and again at 69.005 s: its client retried it at 1.5 s, the "
        "sender delivered the second copy at 1.501 s, endpoint raised an error at 7.002 s, and a failed "
        "handler that no longer held the claim had deleted the key in db.");
  CHECK(first_told(
            incident("marker-released-on-error",
                     R"({"board": {"endpoint": {"workers": 2, "handler": [{"step": "check", "to": "redis"}, )"
                     R"({"step": "effect", "name": "credit", "takes": "200 ms"}, {"step": "record", "to": )"
                     R"("redis"}, "ack"]}}, "faults": [{"kind": "repeat", "job": 1, "after": "50 ms"}]})")) ==
        "Job 1 was applied (`credit`) at 0.202 s and again at 0.252 s: its client retried it at 0.05 s, the "
        "sender delivered the second copy at 0.051 s, and its check found nothing, because the first attempt "
        "had not recorded it yet.");
}

TEST_CASE("time limits are named as the cause") {
  CHECK(
      first_in("function-times-out-in-its-batch", "as-deployed") ==
      "Job 1 was applied (`start`) at 1.0015 s and again at 61.0015 s: endpoint reached its timeout of 30.5 "
      "s at 30.501 s on job 31, which failed the whole batch, so its visibility timeout expired at 60.0005 "
      "s, the broker delivered it again at 60.001 s, and the request to workflows had no idempotency key.");
  CHECK(
      first_in("renewal-has-an-end", "default-limit") ==
      "Job 1 was applied at 900.001 s and again at 1,230.002 s: worker stopped renewing at 300.001 s, after "
      "its `max_renewal` of 5 min, so its message lock expired at 330.0015 s while its handler was still "
      "running, the broker delivered it again at 330.002 s, and nothing remembered the first effect.");
  CHECK(first_in("offset-passes-work-in-flight", "own-offset") ==
        "Job 1 was lost: the offset commit of job 2 at 0.101 s covered it too while its handler was still "
        "running, and endpoint crashed at 5 s during step `effect`.");
  CHECK(first_told(incident("function-times-out-in-its-batch",
                            R"({"board": {"events": {"jobs": 1}, "endpoint": {"timeout": "3 s"}}, "faults": )"
                            R"([{"kind": "lose", "what": "answer", "job": 1}]})")) ==
        "Job 1 was applied (`start`) at 1.0015 s and again at 61.0015 s: endpoint reached its timeout of 3 s "
        "at 3.001 s during step `call`, because the response of workflows was lost at 1.0015 s, so its "
        "visibility timeout expired at 60.0005 s, the broker delivered it again at 60.001 s, and the request "
        "to workflows had no idempotency key.");
  CHECK(last_told(
            incident("function-times-out-in-its-batch",
                     R"({"board": {"events": {"jobs": 2}, "endpoint": {"timeout": "0.5 s"}, "sqs": {"tries":)"
                     R"( 1}}})")) ==
        "Job 2 was dead-lettered at 60.001 s after its only receive: endpoint reached its timeout of 500 ms "
        "at 0.501 s on job 1, before its turn in the batch, so its visibility timeout expired at 60.001 s.");
  CHECK(
      first_told(incident("function-times-out-in-its-batch",
                          R"({"board": {"events": {"jobs": 1}, "endpoint": {"timeout": "0.5 s"}}})")) ==
      "Job 1 was applied (`start`) at 1.0015 s and again at 61.0015 s: endpoint reached its timeout of 500 "
      "ms at 0.501 s during step `call`, whose request went on, so its visibility timeout expired at 60.0005 "
      "s, the broker delivered it again at 60.001 s, and the request to workflows had no idempotency key.");
  CHECK(first_told(incident(
            "function-times-out-in-its-batch",
            R"({"board": {"events": {"jobs": 4}, "endpoint": {"batch": 2, "workers": 2, "timeout": )"
            R"("3 s"}}, "faults": [{"kind": "slow", "part": "workflows", "job": 4, "by": "5 s"}]})")) ==
        "Job 3 was applied (`start`) at 1.0015 s and again at 61.0015 s: endpoint reached its timeout of 3 s "
        "at 3.001 s on job 4, which failed the whole batch, because workflows was slow at 1.0025 s, so its "
        "visibility timeout expired at 60.0005 s, the broker delivered it again at 60.001 s, and the request "
        "to workflows had no idempotency key.");
}

TEST_CASE("a stale value names the older event and why it came late") {
  CHECK(cause_on(incident("older-event-overwrites", R"({})"), ToldBy::stale) ==
        "Job 2 set `status` at 1.011 s, and the older job 1 overwrote it at 60.022 s: endpoint raised an "
        "error at 0.0105 s, so the sender got a 5xx at 0.011 s, the sender retried it at 60.0115 s, and the "
        "write does not compare versions.");
  CHECK(cause_on(incident("older-event-overwrites",
                          R"({"faults": [{"kind": "lose", "what": "acknowledgment", "job": 1}]})"),
                 ToldBy::stale) ==
        "Job 2 set `status` at 1.011 s, and the older job 1 overwrote it at 70.011 s: its 2xx response was "
        "lost at 0.012 s, so the sender timed out at 10 s, the sender retried it at 70.001 s, and the write "
        "does not compare versions.");
  CHECK(cause_on(
            incident("older-event-overwrites",
                     R"({"faults": [{"kind": "slow", "part": "endpoint", "before": "effect", "job": 1, "by":)"
                     R"( "2 s"}]})"),
            ToldBy::stale) ==
        "Job 2 set `status` at 1.011 s, and the older job 1 overwrote it at 2.011 s: endpoint was slow at "
        "0.001 s, and the write does not compare versions.");
  CHECK(cause_on(
            incident("older-event-overwrites",
                     R"({"faults": [{"kind": "slow", "link": "stripe->endpoint", "what": "delivery", "job": )"
                     R"(1, "by": "2 s"}]})"),
            ToldBy::stale) ==
        "Job 2 set `status` at 1.011 s, and the older job 1 overwrote it at 2.011 s: it reached endpoint "
        "only at 2.001 s, and the write does not compare versions.");
  CHECK(cause_on(
            incident("older-event-overwrites",
                     R"({"board": {"stripe": {"product": "github-webhooks"}}, "faults": [{"kind": "fail", )"
                     R"("part": "endpoint", "step": "effect", "job": 2}]})"),
            ToldBy::stale) ==
        "Job 2, the newest event of its entity, never set `status`. Job 2 was lost: endpoint raised an error "
        "at 1.0105 s, so the sender got a 5xx at 1.011 s, and the sender gave up at 1.011 s after its only "
        "attempt.");
  CHECK(
      cause_on(incident("older-event-overwrites",
                        R"({"board": {"endpoint": {"handler": [{"step": "effect", "name": "status", "does": )"
                        R"("set", "only_if": "newer"}, "ack"]}}})"),
               ToldBy::stale)
          .empty());
}

TEST_CASE("a provider's event can come early, twice or never") {
  CHECK(
      first_in("webhook-before-the-order", "answers-200") ==
      "Job 1 was charged at 0.151 s, but its effect `paid` is lost: endpoint required `order` at 0.152 s "
      "before it was committed, the handler returned 2xx anyway at 0.152 s, because `if_missing` is `ack`, "
      "and hooks had no reason to retry; in the end it was charged and applied (`order`), but lacks `paid`.");
  CHECK(first_told(
            incident("webhook-before-the-order",
                     R"({"board": {"endpoint": {"handler": [{"step": "effect", "name": "paid", "does": )"
                     R"("set", "requires": "order", "if_missing": "requeue"}, "ack"]}, "hooks": {"product": )"
                     R"("github-webhooks"}}})")) ==
        "Job 1 was charged at 0.151 s, but its effect `paid` is lost: endpoint required `order` at 0.1515 s "
        "before it was committed, so hooks got a 5xx at 0.152 s, and hooks gave up at 0.152 s after its only "
        "delivery attempt; in the end it was charged and applied (`order`), but lacks `paid`.");
  CHECK(first_told(
            incident("webhook-before-the-order",
                     R"({"board": {"endpoint": {"handler": [{"step": "effect", "name": "paid", "does": )"
                     R"("set", "requires": "order", "if_missing": "requeue"}, "ack"]}, "hooks": {"product": )"
                     R"("github-webhooks", "dead_letter_queue": true}}})")) ==
        "Job 1 was given up at 0.152 s after its only delivery attempt: endpoint required `order` at "
        "0.1515 s before it was committed, so hooks got a 5xx at 0.152 s, though it had been charged at "
        "0.151 s; in the end it was charged and applied (`order`), but lacks `paid`.");
  CHECK(
      last_told(
          incident("webhook-before-the-order",
                   R"({"board": {"endpoint": {"handler": [{"step": "effect", "name": "paid"}, "ack"]}, )"
                   R"("checkout": {"handler": ["call", {"step": "effect", "name": "order"}, "ack"]}}, )"
                   R"("faults": [{"kind": "crash", "part": "checkout", "after": "call", "job": 1}]})")) ==
      "Job 1 was applied (`paid`) at 0.162 s and again at 1.32 s: bank charged it again at 1.309 s and sent "
      "another event, hooks delivered the second copy at 1.31 s, and nothing remembered the first effect.");
  CHECK(
      last_told(incident("webhook-before-the-order",
                         R"({"board": {"checkout": {"handler": ["ack", "call", {"step": "effect", "name": )"
                         R"("order"}]}}, "faults": [{"kind": "crash", "part": "checkout", "before": "call", )"
                         R"("job": 1}]})")) ==
      "Job 1 lost its effect `paid`: bank never charged it, so it sent no event to hooks.");
}

TEST_CASE("a rate limit or a full service is named as the cause") {
  CHECK(first_told(
            incident("function-times-out-in-its-batch",
                     R"({"board": {"events": {"jobs": 3}, "sqs": {"tries": 1}, "endpoint": {"batch": 1, )"
                     R"("on_failure": "requeue", )"
                     R"("workers": 3, "handler": [{"step": "call", "requests": 1}, "ack"]}, "workflows": )"
                     R"({"rate_limit": "2/s"}}})")) ==
        "Job 3 was dead-lettered at 0.0025 s after its only receive: workflows returned 429 at 0.0015 s, so "
        "endpoint made it visible again at 0.002 s.");
  CHECK(first_told(incident(
            "function-times-out-in-its-batch",
            R"({"board": {"events": {"jobs": 3}, "endpoint": {"batch": 1, "workers": 3, "handler": )"
            R"([{"step": "call", "timeout": "2.5 s"}, "ack"]}, "workflows": {"concurrency": 1}}})")) ==
        "Job 3 was sent at 3.002 s and again at 4.002 s: workflows did not respond in time, because "
        "workflows was at its concurrency limit at 0.002 s, endpoint retried, and the request to workflows "
        "had no idempotency key.");
}

}  // namespace ackboard::story_designs_test
