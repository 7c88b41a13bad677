// Failures that people met in production, each with the counts that follow from the rules. The boards are in
// scenarios/incidents/, where the source of each is named.
#include <filesystem>
#include <string>

#include "sim/report.hpp"
#include "tests/sim/fidelity/fidelity.hpp"
#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::incidents_test {
namespace {

Run run_incident(const std::string& name, const std::string& variant) {
  return run_file("incidents/" + name + ".json", variant);
}

void check_counts(const Run& run, std::int64_t deliveries, std::int64_t effects) {
  CHECK(run.count("deliveries") == deliveries);
  CHECK(run.count("effects") == effects);
}

}  // namespace

TEST_CASE("jobs age in the buffer of a client, whose lease began at the read") {
  const std::string name = "jobs-age-in-the-buffer";
  const Run no_key = run_incident(name, "no-key");
  check_counts(no_key, 10, 10);
  CHECK(no_key.charged_twice() == "p7 p8");
  CHECK(no_key.sent() == "p1 p2 p3 p4 p5 p6 p7 p8 p7* p8*");
  check_counts(run_incident(name, "key"), 10, 8);
}

TEST_CASE("a job that is held for longer than its lease is read again at the end of each lease") {
  const std::string name = "job-scheduled-far-ahead";
  const Run no_key = run_incident(name, "no-key");
  check_counts(no_key, 6, 6);
  CHECK(no_key.moments(What::sent).back() == 300min);
  CHECK(no_key.time("drain_time") == 330min);
  CHECK(run_incident(name, "key").count("effects") == 1);
  check_counts(run_incident(name, "long-lease"), 1, 1);
}

TEST_CASE("a lease below the run time applies a job three times and dead-letters it as well") {
  const std::string name = "lease-below-the-run-time";
  const Run no_key = run_incident(name, "no-key");
  check_counts(no_key, 3, 3);
  CHECK(no_key.count("dead_lettered") == 1);
  CHECK(no_key.moments(What::dead_lettered) == std::vector<Duration>{90s});
  CHECK(no_key.count("lost_writes") == 0);

  const Run key = run_incident(name, "key");
  check_counts(key, 2, 1);
  CHECK(key.count("dead_lettered") == 0);
  CHECK(key.time("completion_time") == 50s);
  CHECK(key.time("drain_time") == 50s);
}

TEST_CASE("an ended lease is noticed at the next sweep, and not before") {
  const std::string name = "expiry-noticed-at-a-sweep";
  const Run swept = run_incident(name, "swept");
  check_counts(swept, 2, 1);
  CHECK(swept.moments(What::sent).back() == 100s);  // not 34.5 s, when the lease ended
  CHECK(swept.time("completion_time") == 101s);
  CHECK(run_incident(name, "at-once").moments(What::sent).back() == 34'500ms);
}

TEST_CASE("a position that is stored before the work passes over what was never done") {
  const std::string name = "position-stored-before-the-work";
  const Run before = run_incident(name, "stored-at-handover");
  check_counts(before, 10, 9);
  CHECK(before.count("lost_writes") == 1);
  const Run after = run_incident(name, "stored-after-the-work");
  check_counts(after, 11, 10);
  CHECK(after.count("lost_writes") == 0);
}

TEST_CASE("four workers end up with the same long job") {
  const std::string name = "long-job-under-a-short-lease";
  check_counts(run_incident(name, "no-key"), 4, 4);
  CHECK(run_incident(name, "key").count("effects") == 1);
}

TEST_CASE(
    "after a client died a lease keeps its job until it ends and a closed connection gives it back at once") {
  const std::string name = "dead-client-under-a-raised-lease";
  const Run lease = run_incident(name, "lease");
  CHECK(lease.moments(What::sent).at(1) == 600s);
  check_counts(lease, 2, 1);
  const Run connection = run_incident(name, "connection");
  CHECK(connection.moments(What::sent).at(1) == 500ms);
  check_counts(connection, 2, 1);
}

TEST_CASE("a lease that always ends before its job gives one more effect with each run, without end") {
  const std::string name = "exactly-once-subscription";
  const Run no_key = run_incident(name, "no-key");
  CHECK(no_key.count("settled") == 0);
  check_counts(no_key, 10, 9);
  CHECK(no_key.moments(What::applied) == std::vector<Duration>{90s});
  CHECK(no_key.moments(What::applied_again).back() == 810s);

  const Run key = run_incident(name, "key");
  check_counts(key, 2, 1);
  CHECK(key.time("drain_time") == 90s);
  CHECK(key.count("settled") == 1);
}

TEST_CASE("a crash between two jobs brings back what was prefetched and doubles nothing") {
  const std::string name = "crash-before-the-eighth";
  const Run prefetch_10 = run_incident(name, "prefetch-10");
  check_counts(prefetch_10, 13, 10);
  CHECK(prefetch_10.sent() == "p1 p2 p3 p4 p5 p6 p7 p8 p9 p10 p8* p9* p10*");
  const Run prefetch_1 = run_incident(name, "prefetch-1");
  check_counts(prefetch_1, 11, 10);
  CHECK(prefetch_1.sent() == "p1 p2 p3 p4 p5 p6 p7 p8 p8* p9 p10");
  check_counts(run_incident(name, "one-ack-for-ten"), 20, 17);
  check_counts(run_incident(name, "one-ack-for-ten-and-a-key"), 20, 10);
}

TEST_CASE("a delivery limit that comes with a new version drops what was tried until it worked") {
  const std::string name = "new-limit-drops-messages";
  const Run limit = run_incident(name, "limit-20");
  check_counts(limit, 21, 0);
  CHECK(limit.count("lost_writes") == 1);
  const Run dead_letters = run_incident(name, "limit-20-dead-letters");
  CHECK(dead_letters.count("dead_lettered") == 1);
  CHECK(dead_letters.count("lost_writes") == 0);
  check_counts(run_incident(name, "no-limit"), 26, 1);
}

TEST_CASE("a handler that fails each time and gives its message back is delivered to a thousand times") {
  const Run requeued = run_incident("endless-requeue", "requeued");
  check_counts(requeued, 1000, 0);
  CHECK(requeued.count("settled") == 0);
  const Run refused = run_incident("endless-requeue", "refused");
  check_counts(refused, 1, 0);
  CHECK(refused.count("dead_lettered") == 1);
}

TEST_CASE("a key that each click makes anew charges for each click") {
  const std::string name = "new-key-for-every-click";
  CHECK(run_incident(name, "no-key").count("effects") == 3);
  CHECK(run_incident(name, "key-for-each-request").count("effects") == 3);
  const Run purchase = run_incident(name, "key-for-the-purchase");
  CHECK(purchase.count("effects") == 1);
  CHECK(purchase.times(What::still_busy) == 2);  // answered with 409
}

TEST_CASE("a key in which something changes names another payment") {
  const std::string name = "something-in-the-key-changes";
  CHECK(run_incident(name, "fresh-key").count("effects") == 2);
  CHECK(run_incident(name, "tag-in-one-attempt").count("effects") == 1);
  CHECK(run_incident(name, "tag-on-a-new-channel").count("effects") == 1);
  CHECK(run_incident(name, "tag-after-a-requeue").count("effects") == 2);
  CHECK(run_incident(name, "business-id").count("effects") == 1);
}

TEST_CASE("a known key with another amount is refused and charges nothing") {
  const Run compared = run_incident("same-key-other-amount", "compared");
  CHECK(compared.count("effects") == 1);
  CHECK(compared.times(What::error_answered) == 1);  // with 422
  const Run not_compared = run_incident("same-key-other-amount", "not-compared");
  CHECK(not_compared.count("effects") == 1);
  CHECK(not_compared.times(What::error_answered) == 0);
}

TEST_CASE("a client library that asks again charges again unless it keeps its key") {
  for (const std::string variant : {"no-key", "key"}) {
    const Run run = run_incident("library-asks-again", variant);
    CHECK(run.times(What::called) == 2);
    CHECK(run.count("effects") == (variant == "key" ? 1 : 2));
  }
}

TEST_CASE("what was recorded, and what a provider knew, is forgotten before the repeat comes") {
  CHECK(run_incident("record-younger-than-the-retry", "kept-for-7-days").count("effects") == 2);
  CHECK(run_incident("record-younger-than-the-retry", "kept-for-14-days").count("effects") == 1);
  CHECK(run_incident("key-younger-than-the-replay", "known-for-24-hours").count("effects") == 2);
  CHECK(run_incident("key-younger-than-the-replay", "known-for-30-days").count("effects") == 1);
}

TEST_CASE("what is published into a dead connection is lost unless confirms are awaited") {
  const std::string name = "publishing-into-a-dead-connection";
  CHECK(run_incident(name, "no-confirms").count("lost_writes") == 120);
  const Run confirms = run_incident(name, "confirms");
  CHECK(confirms.count("lost_writes") == 0);
  CHECK(confirms.count("applied") == 600);
}

TEST_CASE("a job that kills its worker each time is lost, tried for ever or dead-lettered") {
  const std::string name = "job-that-kills-its-worker";
  const Run ack_first = run_incident(name, "ack-first");
  check_counts(ack_first, 1, 0);
  CHECK(ack_first.count("lost_writes") == 1);

  const Run ack_last = run_incident(name, "ack-last");
  CHECK(ack_last.count("settled") == 0);
  CHECK(ack_last.count("lost_writes") == 0);
  check_counts(ack_last, 60, 0);  // at 0 s, 1 s and so on to 59 s

  const Run four_tries = run_incident(name, "ack-last-4-tries");
  check_counts(four_tries, 4, 0);
  CHECK(four_tries.count("dead_lettered") == 1);
  CHECK(four_tries.count("lost_writes") == 0);
  CHECK(four_tries.time("completion_time") == 3s);  // set aside with the crash of the fourth delivery
}

TEST_CASE(
    "a crash between effect and acknowledgment doubles the effect unless the key was recorded with it") {
  check_counts(run_incident("crash-between-effect-and-ack", "no-key"), 2, 2);
  check_counts(run_incident("crash-between-effect-and-ack", "key"), 2, 1);
}

TEST_CASE("a lost confirm puts a job into the queue twice and neither message is marked as redelivered") {
  const Run no_key = run_incident("confirm-lost", "no-key");
  check_counts(no_key, 2, 2);
  CHECK(no_key.sent() == "p1 p1");
  CHECK(no_key.count("redeliveries") == 0);
  const Run key = run_incident("confirm-lost", "key");
  check_counts(key, 2, 1);
  CHECK(key.count("redeliveries") == 0);
}

TEST_CASE(
    "checking before acting lets a second copy through that comes within 20 ms, recording first does not") {
  const std::string name = "check-then-insert";
  const Run check_then_act = run_incident(name, "check-then-act");
  CHECK(check_then_act.moments(What::received) == std::vector<Duration>{1ms, 6ms});  // 5 ms apart
  CHECK(check_then_act.count("effects") == 2);
  CHECK(run_incident(name, "id-check").count("effects") == 1);

  const Run far_apart = run_incident(name, "check-then-act-100-ms-apart");
  CHECK(far_apart.moments(What::received) == std::vector<Duration>{20ms, 120ms});
  CHECK(far_apart.count("effects") == 1);
  CHECK(run_incident(name, "id-check-100-ms-apart").count("effects") == 1);
}

TEST_CASE(
    "a crash between the commits of effect and record doubles or loses, in one transaction it does neither") {
  const std::string name = "two-transactions";
  check_counts(run_incident(name, "effect-then-record"), 2, 2);
  const Run record_then_effect = run_incident(name, "record-then-effect");
  check_counts(record_then_effect, 2, 0);
  CHECK(record_then_effect.count("lost_writes") == 1);
  check_counts(run_incident(name, "crash-before-the-commit"), 2, 1);
  check_counts(run_incident(name, "crash-after-the-commit"), 2, 1);
}

TEST_CASE("a retried older event overwrites a newer one unless the write is conditional") {
  const std::string name = "late-event-restores-a-plan";
  CHECK(run_incident(name, "payload").count("stale") == 1);
  CHECK(run_incident(name, "if-newer").count("stale") == 0);
}

namespace {

// Expected counts, derived from each system's rules. They are not measurements.
struct RightCounts {
  const char* incident;
  const char* variant;
  std::int64_t deliveries, effects, dead_lettered, lost_writes;
};

constexpr RightCounts kRightCounts[] = {
    {"acknowledgment-timeout", "no-key", 3, 3, 1, 0},
    {"acknowledgment-timeout", "key", 2, 1, 0, 0},
    {"check-then-insert", "check-then-act", 2, 2, 0, 0},
    {"check-then-insert", "id-check", 2, 1, 0, 0},
    {"check-then-insert", "check-then-act-100-ms-apart", 2, 1, 0, 0},
    {"check-then-insert", "id-check-100-ms-apart", 2, 1, 0, 0},
    {"claim-expires-before-the-last-retry", "5-min", 4, 2, 0, 0},
    {"claim-expires-before-the-last-retry", "10-min", 4, 1, 0, 0},
    {"cold-start-outlasts-the-sender", "no-key", 2, 2, 0, 0},
    {"cold-start-outlasts-the-sender", "insert-first", 2, 1, 0, 0},
    {"compensation-forgets-a-step", "debit-only", 1, 2, 0, 2},
    {"compensation-forgets-a-step", "both", 1, 2, 0, 0},
    {"confirm-lost", "no-key", 2, 2, 0, 0},
    {"confirm-lost", "key", 2, 1, 0, 0},
    {"crash-before-the-eighth", "prefetch-10", 13, 10, 0, 0},
    {"crash-before-the-eighth", "prefetch-1", 11, 10, 0, 0},
    {"crash-before-the-eighth", "one-ack-for-ten", 20, 17, 0, 0},
    {"crash-before-the-eighth", "one-ack-for-ten-and-a-key", 20, 10, 0, 0},
    {"crash-between-effect-and-ack", "no-key", 2, 2, 0, 0},
    {"crash-between-effect-and-ack", "key", 2, 1, 0, 0},
    {"dead-client-under-a-raised-lease", "lease", 2, 1, 0, 0},
    {"dead-client-under-a-raised-lease", "connection", 2, 1, 0, 0},
    {"endless-requeue", "requeued", 1000, 0, 0, 0},
    {"endless-requeue", "refused", 1, 0, 1, 0},
    {"exactly-once-subscription", "no-key", 10, 9, 0, 0},
    {"exactly-once-subscription", "key", 2, 1, 0, 0},
    {"get-then-set-in-redis", "get-then-set", 2, 2, 0, 0},
    {"get-then-set-in-redis", "set-nx", 2, 1, 0, 0},
    {"heartbeats-blocked-by-the-handler", "no-key", 21, 21, 1, 0},
    {"heartbeats-blocked-by-the-handler", "key", 2, 1, 0, 0},
    {"heartbeats-blocked-by-the-handler", "own-thread", 1, 1, 0, 0},
    {"job-scheduled-far-ahead", "no-key", 6, 6, 0, 0},
    {"job-scheduled-far-ahead", "key", 6, 1, 0, 0},
    {"job-scheduled-far-ahead", "long-lease", 1, 1, 0, 0},
    {"job-that-kills-its-worker", "ack-first", 1, 0, 0, 1},
    {"job-that-kills-its-worker", "ack-last", 60, 0, 0, 0},
    {"job-that-kills-its-worker", "ack-last-4-tries", 4, 0, 1, 0},
    {"jobs-age-in-the-buffer", "no-key", 10, 10, 0, 0},
    {"jobs-age-in-the-buffer", "key", 10, 8, 0, 0},
    {"expiry-noticed-at-a-sweep", "swept", 2, 1, 0, 0},
    {"expiry-noticed-at-a-sweep", "at-once", 2, 1, 0, 0},
    {"key-younger-than-the-replay", "known-for-24-hours", 2, 2, 0, 0},
    {"key-younger-than-the-replay", "known-for-30-days", 2, 1, 0, 0},
    {"late-event-restores-a-plan", "payload", 3, 2, 0, 0},
    {"late-event-restores-a-plan", "if-newer", 3, 2, 0, 0},
    {"lease-below-the-run-time", "no-key", 3, 3, 1, 0},
    {"lease-below-the-run-time", "key", 2, 1, 0, 0},
    {"library-asks-again", "no-key", 1, 2, 0, 0},
    {"library-asks-again", "key", 1, 1, 0, 0},
    {"long-job-under-a-short-lease", "no-key", 4, 4, 0, 0},
    {"long-job-under-a-short-lease", "key", 4, 1, 0, 0},
    {"new-key-for-every-click", "no-key", 3, 3, 0, 0},
    {"new-key-for-every-click", "key-for-each-request", 3, 3, 0, 0},
    {"new-key-for-every-click", "key-for-the-purchase", 3, 1, 0, 0},
    {"new-limit-drops-messages", "limit-20", 21, 0, 0, 1},
    {"new-limit-drops-messages", "limit-20-dead-letters", 21, 0, 1, 0},
    {"new-limit-drops-messages", "no-limit", 26, 1, 0, 0},
    {"payment-after-the-cancellation", "pay-always", 2, 2, 0, 1},
    {"payment-after-the-cancellation", "check-first", 2, 1, 0, 0},
    {"position-committed-after-a-rollback", "given-up", 10, 0, 0, 1},
    {"position-committed-after-a-rollback", "dead-letter-topic", 10, 0, 1, 0},
    {"position-stored-before-the-work", "stored-at-handover", 10, 9, 0, 1},
    {"position-stored-before-the-work", "stored-after-the-work", 11, 10, 0, 0},
    {"publishing-into-a-dead-connection", "no-confirms", 480, 480, 0, 120},
    {"publishing-into-a-dead-connection", "confirms", 600, 600, 0, 0},
    {"record-younger-than-the-retry", "kept-for-7-days", 2, 2, 0, 0},
    {"record-younger-than-the-retry", "kept-for-14-days", 2, 1, 0, 0},
    {"refund-with-a-new-key", "new-key", 1, 1, 0, 0},
    {"refund-with-a-new-key", "same-key", 1, 1, 0, 0},
    {"relay-repeats", "no-key", 23, 13, 0, 0},  // 10 orders and 13 events
    {"relay-repeats", "key", 23, 10, 0, 0},
    {"same-key-other-amount", "compared", 2, 1, 0, 0},
    {"same-key-other-amount", "not-compared", 2, 1, 0, 0},
    {"same-key-other-amount", "no-key", 2, 2, 0, 0},
    {"scheduler-floods-a-stopped-queue", "send-always", 11, 12, 0, 0},
    {"scheduler-floods-a-stopped-queue", "check-again", 11, 2, 0, 0},
    {"seen-ids-in-memory", "in-memory", 3, 2, 0, 0},  // the immediate retry finds the bot down
    {"seen-ids-in-memory", "stored", 3, 1, 0, 0},
    {"something-in-the-key-changes", "fresh-key", 1, 2, 0, 0},
    {"something-in-the-key-changes", "tag-in-one-attempt", 1, 1, 0, 0},
    {"something-in-the-key-changes", "tag-on-a-new-channel", 2, 1, 0, 0},
    {"something-in-the-key-changes", "tag-after-a-requeue", 2, 2, 0, 0},
    {"something-in-the-key-changes", "business-id", 1, 1, 0, 0},
    {"timeout-ends-the-claim", "powertools", 2, 2, 0, 0},
    {"timeout-ends-the-claim", "key", 2, 1, 0, 0},
    {"top-ups-overwrite-each-other", "no-lock", 3, 3, 0, 0},
    {"top-ups-overwrite-each-other", "one-retry", 5, 2, 0, 1},
    {"top-ups-overwrite-each-other", "more-retries", 6, 3, 0, 0},
    {"two-orders-that-look-alike", "a-minute-apart", 1, 1, 0, 1},
    {"two-orders-that-look-alike", "301-s-apart", 2, 2, 0, 0},
    {"two-orders-that-look-alike", "business-id", 2, 2, 0, 0},
    {"two-transactions", "effect-then-record", 2, 2, 0, 0},
    {"two-transactions", "record-then-effect", 2, 0, 0, 1},
    {"two-transactions", "crash-before-the-commit", 2, 1, 0, 0},
    {"two-transactions", "crash-after-the-commit", 2, 1, 0, 0},
};

}  // namespace

COMPARISON("each incident has the counts that follow from the rules") {
  for (const RightCounts& right : kRightCounts) {
    fidelity::begin_derived(std::string(right.incident) + ", " + right.variant);
    const Run run = run_incident(right.incident, right.variant);
    fidelity::agree("deliveries", run.count("deliveries"), right.deliveries);
    fidelity::agree("effects", run.count("effects"), right.effects);
    fidelity::agree("dead-lettered", run.count("dead_lettered"), right.dead_lettered);
    fidelity::agree("lost writes", run.count("lost_writes"), right.lost_writes);
  }
}

TEST_CASE("each variant of an incident misses its goals exactly if it is there to fail") {
  std::size_t files = 0;
  for (const auto& entry : std::filesystem::directory_iterator(ACKBOARD_SOURCE_DIR "/scenarios/incidents")) {
    const std::string path = "scenarios/incidents/" + entry.path().filename().string();
    const auto result = read_scenario(text_of_file(path), {});
    INFO(path);
    REQUIRE(result.has_value());
    for (const Variant& variant : result->variants) {
      INFO(variant.name);
      CHECK(run_and_judge(variant.board, result->seed, variant.goals).met != variant.expect_miss);
    }
    ++files;
  }
  CHECK(files >= 34);
}

}  // namespace ackboard::incidents_test
