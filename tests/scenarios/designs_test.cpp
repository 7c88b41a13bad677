// The designs that people copy, in scenarios/designs, and the parts that they need: replicas with one
// database, batches, several queues, a called "service".
#include <string>

#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/told.hpp"

namespace ackboard::designs_test {

using ackboard::testing::ackboard_says;

namespace {

Run run_design(const std::string& name, const std::string& variant) {
  return run_file("designs/" + name + ".json", variant);
}

// Ten payments, one a second, and two workers; the first dies after its commit of payment 4, before it
// acknowledges. `database`: of the second worker.
std::string two_workers(const std::string& database, const std::string& key) {
  const std::string handler = R"("handler": ["begin", "record", {"step": "call", "key": ")" + key +
                              R"("}, {"step": "effect", "name": "ledger"}, "commit", "ack"], "prefetch": 1)";
  return R"({"version": 1, "name": "two-workers", "board": {
      "shop": {"kind": "users", "jobs": 10, "arrivals": "every 1 s"}, "queue": {"kind": "broker"},
      "one": {"kind": "worker", )" +
         handler + R"(}, "two": {"kind": "worker", )" + handler + R"(},
      "bank": {"kind": "payment_provider"}, "shared": {"kind": "database"})" +
         (database == "own" ? R"(, "own": {"kind": "database"})" : "") + R"(},
    "links": [{"from": "shop", "to": "queue", "protocol": "amqp"},
      {"from": "queue", "to": "one", "protocol": "amqp"}, {"from": "queue", "to": "two", "protocol": "amqp"},
      {"from": "one", "to": "shared", "protocol": "sql"}, {"from": "two", "to": ")" +
         database + R"(", "protocol": "sql"},
      {"from": "one", "to": "bank", "protocol": "http1"}, {"from": "two", "to": "bank", "protocol": "http1"}],
    "faults": [{"kind": "crash", "part": "one", "after": "commit", "job": 4, "optional": true},
               {"kind": "crash", "part": "two", "after": "commit", "job": 4, "optional": true}]})";
}

}  // namespace

TEST_CASE("a function that is killed after 8 of a batch of 10 has done 8 of them for nothing") {
  const std::string name = "sqs-function-in-batches";
  const Run forgets = run_design(name, "effect-then-ack");
  CHECK(forgets.count("redeliveries") == 10);
  CHECK(forgets.count("duplicates") == 8);
  const Run records = run_design(name, "id-check");
  CHECK(records.count("redeliveries") == 10);
  CHECK(records.count("duplicates") == 0);
  const Run listed = run_design(name, "listed-failures");
  CHECK(listed.count("redeliveries") == 1);
  CHECK(listed.count("duplicates") == 0);
}

TEST_CASE("a key that leaves the subscriber out lets one service stop the other") {
  const std::string name = "fan-out-to-two-services";
  const Run named = run_design(name, "subscriber-in-the-key");
  CHECK(named.count("effects of invoice") == 10);
  CHECK(named.count("effects of parcel") == 10);
  const Run shared = run_design(name, "shared-key");
  CHECK(shared.count("effects") == 10);  // of 20
  CHECK(shared.count("partially_applied") == 10);
}

TEST_CASE("a call that outlives its lease is made again, unless the partner knows its key") {
  CHECK(run_design("sqs-workers", "visibility-30-s").count("duplicates") == 1);
  CHECK(run_design("sqs-workers", "visibility-2-min").count("duplicates") == 0);
  CHECK(run_design("sqs-workers", "key").count("duplicates") == 0);
}

TEST_CASE("a frozen worker renews no lease, so only a unique index stops the second worker") {
  const std::string file = "frozen-worker.json";
  const Run checks = run_file(file, "check-first");
  CHECK(checks.count("redeliveries") == 1);
  CHECK(checks.count("duplicates") == 1);
  const Run records = run_file(file, "inbox");
  CHECK(records.count("redeliveries") == 1);
  CHECK(records.count("duplicates") == 0);
  const auto search = ackboard_says({"search", testing::source_path("scenarios/" + file), "--variant",
                                     "check-first", "--kinds", "freeze", "--faults", "1"});
  CHECK(search.status == 1);
}

TEST_CASE("replicas share what their database recorded, and die one by one") {
  const std::string name = "rabbitmq-postgres-card";
  const Run no_key = run_design(name, "no-key");
  CHECK(no_key.count("duplicates of charge") == 1);
  CHECK(no_key.count("duplicates of ledger") == 0);
  CHECK(no_key.times(What::crashed) == 1);
  CHECK(run_design(name, "payment-id").count("duplicates") == 0);
}

TEST_CASE("two workers on one queue need one record: with a database each the ledger has a row too many") {
  struct Row {
    std::string database, key;
    std::int64_t charges, ledger;
  };
  for (const Row& row : {Row{"shared", "business_id", 10, 10}, Row{"own", "business_id", 10, 11},
                         Row{"own", "none", 11, 11}}) {
    INFO(row.database << ", " << row.key);
    const Run run = run_board(two_workers(row.database, row.key));
    CHECK(run.count("effects of charge") == row.charges);
    CHECK(run.count("effects of ledger") == row.ledger);
    const auto answer = ackboard_says({"check", "-"}, two_workers(row.database, row.key));
    const bool warns = answer.error.find("a duplicate delivered there is not detected") != std::string::npos;
    CHECK(warns == (row.database == "own"));
  }
}

// Published to SQS, a message is deleted by a request of its own: the worker is free a round trip later.
TEST_CASE("on sqs a worker waits for the answer to its acknowledgment") {
  const auto last = [](const std::string& protocol) {
    return run_board(kLeaseBoard, R"({"board": {"users": {"jobs": 2}}, "links": [
      {"from": "users", "to": "broker", "protocol": "amqp", "rtt": "0 s"},
      {"from": "broker", "to": "payments", "protocol": ")" +
                                      protocol + R"(", "rtt": "10 ms"}]})")
        .time("completion_time");
  };
  CHECK(last("http2") == 5ms + 150ms + 10ms + 150ms);
  CHECK(last("sqs") == 5ms + 150ms + 10ms + 10ms + 150ms);
}

TEST_CASE("what sets a value can be done again, what adds to one cannot") {
  const std::string patch = R"({"board": {"users": {"jobs": 1}, "payments": {"handler": [
      {"step": "effect", "does": "WAY"}, "ack"]}}, "faults": [{"kind": "repeat", "job": 1}]})";
  const auto duplicates = [&patch](const std::string& way) {
    std::string text = patch;
    return run_board(kBoard, text.replace(text.find("WAY"), 3, way)).count("duplicates");
  };
  CHECK(duplicates("add") == 1);
  CHECK(duplicates("set") == 0);
}

// `save_result` makes a record whole: without it a crash between record and call would lose the payment.
TEST_CASE("a repeat that finds the key without an answer calls again") {
  const auto with = [](const std::string& save) {
    return Run(patched(provider_board(), R"({"board": {"worker": {"handler": ["record", {"step": "call",
        "key": "business_id"}, )" + save + R"("ack"]}}, "faults": [
        {"kind": "crash", "part": "worker", "before": "call", "job": 4}]})"),
               {.keep = Keep::trace});
  };
  const Run saved = with(R"("save_result", )");
  CHECK(saved.count("applied") == 10);
  CHECK(saved.count("duplicates") == 0);
  CHECK(saved.times(What::key_taken_up) == 1);
  CHECK(with("").count("applied") == 9);
  const Run preset(patched(provider_board(), R"({"board": {"worker": {"handler": "provider_key"}}})"), {});
  CHECK(preset.count("applied") == 10);
}

TEST_CASE("a serializable transaction that looked and found nothing cannot commit after the other") {
  const auto effects = [](const std::string& isolation) {
    return run_board(kBoard, R"({"board": {"users": {"jobs": 1}, "payments": {"workers": 2, "isolation": ")" +
                                 isolation +
                                 R"(", "handler": ["begin", "check", "effect", "record", "commit", "ack"],
        "unique_record": false}}, "faults": [{"kind": "repeat", "job": 1, "after": "1 ms"}]})")
        .count("effects");
  };
  CHECK(effects("read_committed") == 2);
  CHECK(effects("serializable") == 1);
}

// The worker is stopped with its broker's connection while its database still writes.
TEST_CASE("what a database still writes when its transaction is rolled back comes to nothing") {
  const std::string handler =
      R"("kind": "worker", "requeue_after": "2 s", "handler": ["begin", "record", "effect", "commit", "ack"])";
  const Run run = run_board(R"({"version": 1, "name": "rolled-back", "board": {
      "shop": {"kind": "users", "jobs": 1}, "exchange": {"kind": "broker"}, "postgres": {"kind": "database"},
      "billing": {)" + handler +
                            R"(}, "shipping": {)" + handler + R"(}},
    "links": [{"from": "shop", "to": "exchange", "protocol": "amqp"},
      {"from": "exchange", "to": "billing", "protocol": "amqp", "queue": "billing"},
      {"from": "exchange", "to": "shipping", "protocol": "amqp", "queue": "shipping"},
      {"from": "billing", "to": "postgres", "protocol": "sql"},
      {"from": "shipping", "to": "postgres", "protocol": "sql"}],
    "faults": [{"kind": "crash", "part": "exchange", "at": "8 ms"}]})");
  CHECK(run.times(What::rolled_back) == 2);
  CHECK(run.count("duplicates") == 0);
  CHECK(run.count("applied") == 1);
}

namespace {

// Two services hear of each payment, and both charge the card. `call`: their step.
Run two_that_charge(const std::string& call) {
  const std::string worker =
      R"({"kind": "worker", "handler": ["begin", "record", )" + call + R"(, "commit", "ack"]})";
  return run_board(R"({"version": 1, "name": "two-that-charge", "board": {
      "shop": {"kind": "users", "jobs": 10, "arrivals": "every 1 s"}, "exchange": {"kind": "broker"},
      "bank": {"kind": "payment_provider"}, "orders": )" +
                   worker + R"(, "renewals": )" + worker + R"(},
    "links": [{"from": "shop", "to": "exchange", "protocol": "amqp"},
      {"from": "exchange", "to": "orders", "protocol": "amqp", "queue": "orders"},
      {"from": "exchange", "to": "renewals", "protocol": "amqp", "queue": "renewals"},
      {"from": "orders", "to": "bank", "protocol": "http1"}, {"from": "renewals", "to": "bank", "protocol": "http1"}]})");
}

}  // namespace

TEST_CASE(
    "two subscribers that each charge the card charge it twice, unless the provider knows the payment") {
  const Run forgets = two_that_charge(R"("call")");
  CHECK(forgets.count("jobs_charged_twice") == 10);
  const Run knows = two_that_charge(R"({"step": "call", "key": "business_id"})");
  CHECK(knows.count("jobs_charged_twice") == 0);
  CHECK(knows.count("applied") == 10);
}

TEST_CASE("an authorization and its capture have a key each, though both name the payment") {
  const Run run(patched(provider_board(), R"({"board": {"worker": {"handler": ["begin", "record",
      {"step": "call", "key": "business_id", "name": "authorize"},
      {"step": "call", "key": "business_id", "name": "capture"}, "commit", "ack"]}}})"),
                {.keep = Keep::trace});
  CHECK(run.count("applied") == 10);
  CHECK(run.count("duplicates") == 0);
}

TEST_CASE("a late statement of an attempt that is over touches no other transaction") {
  const Run run(patched(provider_board(), R"({"faults": [
      {"kind": "slow", "part": "database", "by": "3100 ms", "job": 4},
      {"kind": "disconnect", "link": "queue->worker", "at": "3.5 s"}]})"),
                {.keep = Keep::trace});
  CHECK(run.count("applied") == 10);
  CHECK(run.count("partially_applied") == 0);
}

// The file's five delivery attempts do not outlast a slow provider together with a crash, so the queue gets
// more.
TEST_CASE("a search takes on workers that share a connection to their database", "[large]") {
  const auto answer =
      ackboard_says({"search", testing::source_path("scenarios/charge-at-a-provider.json"), "--variant",
                     "dies-payment-id", "--set", "board.worker.workers=2", "--set", "board.worker.prefetch=2",
                     "--set", R"(board.shop.arrivals="at once")", "--set", "board.queue.tries=20"});
  INFO(answer.out << answer.error);
  CHECK(answer.status == 0);
}

TEST_CASE("a board of SQS without a lease is an error, for nothing else brings its messages back") {
  const auto answer = ackboard_says({"run", testing::source_path("scenarios/designs/sqs-workers.json"),
                                     "--set", R"(board.sqs={"kind": "broker"})"});
  CHECK(answer.status == 2);
  CHECK(answer.error.find("needs a lease broker; set it to `lease`") != std::string::npos);
}

TEST_CASE("only the wallet with a locked read declines the third debit") {
  CHECK(run_design("wallet", "read-then-write").count("wrong_totals") == 1);
  CHECK(run_design("wallet", "check-then-add").count("below_minimum") == 1);
  CHECK(run_design("wallet", "expiring-lock").count("wrong_totals") == 1);
  CHECK(run_design("wallet", "top-up").count("wrong_totals") == 1);
  const Run locked = run_design("wallet", "for-update");
  CHECK(locked.count("applied") == 2);
  CHECK(locked.count("declined") == 1);
}

TEST_CASE("the saga undoes a late order in full, and needs serializable to agree on one outcome", "[slow]") {
  CHECK(run_design("order-saga", "confirm-always").count("partially_applied") == 1);
  CHECK(run_design("order-saga", "one-outcome").count("undone") == 1);
  const auto search = ackboard_says({"search", testing::source_path("scenarios/designs/order-saga.json"),
                                     "--faults", "1", "--set", "board.postgres.isolation=read_committed"});
  CHECK(search.status == 1);
}

TEST_CASE("an offset in the database stops a redelivery, but not a client's retry") {
  const std::string file = "offsets-in-the-database.json";
  CHECK(run_file(file, "in-kafka").count("duplicates") == 1);
  const auto status_with = [&file](const std::string& kinds) {
    return ackboard_says({"search", testing::source_path("scenarios/" + file), "--variant", "in-the-database",
                          "--faults", "1", "--kinds", kinds})
        .status;
  };
  CHECK(status_with("lose,crash,rebalance") == 0);
  CHECK(status_with("repeat") == 1);
}

}  // namespace ackboard::designs_test
