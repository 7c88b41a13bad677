// Every step that reads sees the uncommitted writes of its own transaction, as in SQL.
#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/searches.hpp"

namespace ackboard::testing::own_writes_test {
namespace {

Run run_transaction(const std::string& steps, const std::string& producer = "{}") {
  return run_board(finding("model/transaction-misses-its-own-write"),
                   R"({"board": {"app": )" + producer + R"(, "worker": {"handler": ["begin", )" + steps +
                       R"(, "commit", "ack"]}}})");
}

Run run_worker(const std::string& worker, const std::string& fault = {}, const std::string& producer = "{}") {
  return run_board(
      finding("model/transaction-misses-its-own-write"),
      R"({"board": {"app": )" + producer + R"(, "worker": {)" + worker + R"(}}, "faults": [)" + fault + "]}");
}

}  // namespace

TEST_CASE("a condition sees the writes and undos of its own transaction") {
  CHECK(run_board(finding("model/transaction-misses-its-own-write")).count("applied") == 1);
  CHECK(run_transaction(R"("effect", {"step": "effect", "unless": "effect"})").count("effects") == 1);
  const Run redone = run_transaction(
      R"("effect", {"step": "effect", "undoes": "effect"}, {"step": "effect", "unless": "effect"})");
  CHECK(redone.count("applied") == 1);
}

TEST_CASE("a read sees the total that its own transaction has written") {
  const std::string wallet = R"({"entities": 1, "amount": -60, "opening": 100, "minimum": 0})";
  const std::string warns =
      R"(, "read", {"step": "effect", "name": "warning", "does": "set", "unless": "enough"})";
  for (const std::string debit : {R"("effect")", R"("read", {"step": "effect", "does": "add_to_read"})"}) {
    const Run run = run_transaction(debit + warns, wallet);
    CHECK(run.count("effects of warning") == 1);
    CHECK(run.count("wrong_totals") == 0);
  }
}

TEST_CASE("a check finds the key that its own transaction has recorded") {
  CHECK(run_transaction(R"("record", "check", "effect")").count("lost_writes") == 1);
  CHECK(run_transaction(R"("record", "effect", "check")").count("lost_writes") == 1);
  CHECK(run_transaction(R"("check", "record", "effect")").count("applied") == 1);
  CHECK(run_transaction(R"("record", {"step": "check", "key": "message_id"}, "effect")").count("applied") ==
        1);
  // A key counts only with its result, if the handler saves one.
  CHECK(run_transaction(R"("record", "check", "effect", "save_result")").count("applied") == 1);
  CHECK(run_transaction(R"("record", "save_result", "check", "effect")").count("lost_writes") == 1);
}

TEST_CASE("only its own transaction sees a saved result before the commit") {
  const std::string start = R"("handler": ["record", "begin", "save_result", )",
                    end = R"("effect", "commit", "ack"])";
  CHECK(run_worker(start + R"("check", )" + end).count("effects") == 0);
  for (const std::string step : {"commit", "ack"}) {
    const Run run = run_worker(start + end,
                               R"({"kind": "crash", "part": "worker", "job": 1, "before": ")" + step + "\"}");
    CHECK(run.count("deliveries") == 2);
    CHECK(run.count("effects") == 1);
  }
}

TEST_CASE("a saved result locks its row, and does not bring back an expired one") {
  const std::string board = finding("model/transaction-misses-its-own-write");
  const std::string worker = R"({"board": {"worker": {"workers": 2, "prefetch": 2,
      "handler": ["record", "begin", "save_result", "effect", "commit", "ack"]}, )";
  const std::string pause = R"(}, "faults": [
      {"kind": "slow", "part": "worker", "before": "commit", "job": 1, "delivery": 1, "by": "3 s"})";
  const Run overlap = run_board(
      board, worker + R"("queue": {"product": null, "redelivery": "lease", "lease": "2 s"})" + pause + "]}");
  CHECK(overlap.count("deliveries") == 2);
  CHECK(overlap.count("effects") == 1);
  const Run expiry =
      run_board(board, worker + R"("app": {"jobs": 2}, "db": {"record_kept_for": "2 s"})" + pause + R"(,
      {"kind": "slow", "part": "worker", "before": "record", "job": 2, "by": "2.5 s"},
      {"kind": "crash", "part": "worker", "job": 1, "before": "ack", "restart_after": "60 s"}]})");
  CHECK(expiry.count("duplicates") == 1);
}

TEST_CASE("a wait for a key can end in a deadlock or a serialization failure") {
  const auto run_two = [](const std::string& steps, const std::string& database) {
    return run_board(finding("model/transaction-misses-its-own-write"),
                     R"({"board": {"queue": {"product": null, "redelivery": "lease", "lease": "2 s"},
        "worker": {"workers": 2, "prefetch": 2, "handler": [)" +
                         steps + R"(, "commit", "ack"]}, "db": )" + database + R"(}, "faults": [
        {"kind": "slow", "part": "worker", "before": "save_result", "job": 1, "delivery": 1, "by": "3 s"},
        {"kind": "slow", "part": "worker", "before": "commit", "job": 1, "delivery": 2, "by": "1.5 s"}]})");
  };
  const Run cycle =
      run_two(R"("record", "begin", {"step": "status", "becomes": "begun", "unless": "redelivered"},
      "save_result", {"step": "status", "becomes": "paid"}, "effect")",
              "{}");
  CHECK(cycle.moments(What::deadlock).size() == 1);
  CHECK(cycle.moments(What::transaction_committed).size() == 1);
  const std::string unguarded = R"("record", "begin", "save_result", "effect")";
  CHECK(run_two(unguarded, "{}").count("duplicates") == 1);
  CHECK(run_two(unguarded, R"({"isolation": "serializable"})").count("duplicates") == 0);
}

TEST_CASE("a requirement sees what its own transaction has written, skipped and undone") {
  const std::string needs = R"(, {"step": "effect", "name": "mail", "requires": "order"})";
  const auto mails = [&](const std::string& steps) {
    return run_transaction(steps + needs).count("effects of mail");
  };
  const std::string order = R"({"step": "effect", "name": "order")";
  CHECK(mails(order + "}") == 1);
  CHECK(mails(order + R"(, "unless": "order"})") == 1);
  CHECK(mails(order + R"(, "if": "mail"})") == 0);
  CHECK(mails(order + R"(}, {"step": "effect", "undoes": "order"})") == 0);
  CHECK(mails(R"({"step": "status", "becomes": "order"}, {"step": "status", "becomes": "void"})") == 0);
  const Run given_up =
      run_worker(R"("handler": ["check", "record", "effect", "ack"], "on_giving_up": ["begin", )" + order +
                     "}" + needs + R"(, "commit"])",
                 R"({"kind": "fail", "part": "worker", "step": "check", "job": 1, "delivery": "any"})");
  CHECK(given_up.count("effects of mail") == 1);
}

TEST_CASE("a version check sees the version that its own transaction has written") {
  const auto skips_after = [](const std::string& first) {
    return run_worker(R"("workers": 2, "prefetch": 2, "handler": ["begin", )" + first + R"(
        {"step": "effect", "does": "set", "only_if": "newer"},
        {"step": "effect", "name": "mail", "if": "newer"}, "commit", "ack"])",
                      R"({"kind": "slow", "part": "worker", "before": "begin", "job": 1, "by": "5 s"})",
                      R"({"jobs": 2, "entities": 1})")
        .moments(What::step_skipped)
        .size();
  };
  CHECK(skips_after("") == 1);
  CHECK(skips_after(R"({"step": "effect", "does": "set"},)") == 0);
}

}  // namespace ackboard::testing::own_writes_test
