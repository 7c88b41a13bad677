// Statuses and their guards. In the file, the payer writes at 0 s and commits at 5 s, and the closer starts
// at 1 s.
#include <string>

#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/searches.hpp"

namespace ackboard::testing::status_test {
namespace {

std::string order_with(const std::string& patch) {
  return patched(patched(finding("model/status"), R"({"variants": null})"), patch);
}

std::string with_closer(const std::string& steps) {
  return order_with(R"({"board": {"closer": {"handler": ["begin", )" + steps + R"(, "commit", "ack"]}}})");
}

const std::string kRestock = R"(, {"step": "effect", "name": "restock"})";

}  // namespace

TEST_CASE("a second writer waits for the row, and then tests the committed status") {
  const Run run = run_board(order_with(R"({"outcomes": null})"));
  CHECK(run.sequence({What::waiting_for_row, What::status_unmatched, What::conflict}) ==
        "waiting_for_row status_unmatched");
  CHECK(run.moments(What::status_unmatched).at(0) / 1s == 5);
  CHECK(run.count("applied") == 1);
  CHECK(run.count("lost_writes") == 0);
}

TEST_CASE("a serializable writer waits too, and fails if the first commits") {
  const Run run = run_board(order_with(R"({"board": {"db": {"isolation": "serializable"}}})"));
  CHECK(run.sequence({What::waiting_for_row, What::status_unmatched, What::conflict}) ==
        "waiting_for_row conflict status_unmatched");
  CHECK(run.count("wrong_outcomes") == 0);
}

TEST_CASE("a waiting writer wins if the first rolls back") {
  const Run run = run_board(
      order_with(R"({"faults": [{"kind": "slow", "part": "payer", "before": "commit", "by": "5 s", "job": 1},
    {"kind": "crash", "part": "payer", "at": "2 s"}]})"));
  CHECK(run.times(What::waiting_for_row) == 1);
  CHECK(run.moments(What::applied).at(0) / 1s == 2);
  CHECK(run.count("wrong_outcomes") == 0);
  CHECK(run.count("lost_writes") == 0);
}

TEST_CASE("a guard that does not match at first does not wait, and an early event is lost") {
  const Run run =
      run_board(with_closer(R"({"step": "status", "from": "paid", "becomes": "cancelled"})" + kRestock));
  CHECK(run.times(What::waiting_for_row) == 0);
  CHECK(run.count("lost_writes") == 2);
}

TEST_CASE("a check before an unguarded write overwrites the status, which is not lost") {
  const Run run =
      run_board(with_closer(R"({"step": "status", "if": "new", "becomes": "cancelled"})" + kRestock));
  CHECK(run.count("wrong_outcomes") == 1);
  CHECK(run.count("lost_writes") == 0);
}

TEST_CASE("a handler whose transition has committed owes its remaining effects") {
  const std::string split = order_with(
      R"({"faults": [{"kind": "crash", "part": "payer", "after": "status", "job": 1}], "board": {"payer": {"handler": [
    {"step": "status", "from": "new", "becomes": "paid"}, {"step": "effect", "name": "goods"}, "ack"]}}})");
  for (const char* patch : {"{}", R"({"outcomes": null})"}) {
    const Run run = run_board(patched(split, patch));
    CHECK(run.count("lost_writes") == 1);
    CHECK(run.count("partially_applied") == 1);
  }
}

TEST_CASE("a repeated status is no duplicate, but the effect that two handlers apply with it is") {
  const std::string both =
      with_closer(R"({"step": "status", "becomes": "paid"}, {"step": "effect", "name": "goods"})");
  CHECK(run_board(patched(both, R"({"outcomes": null})")).count("duplicates") == 1);
}

TEST_CASE("only a pending transition keeps a missing effect from being lost") {
  const auto lost = [](const std::string& step) {
    return run_board(order_with(R"({"outcomes": null, "until": "1 min", "faults": [
      {"kind": "crash", "part": "payer", "after": "status", "job": 1},
      {"kind": "slow", "part": "closer", "before": "begin", "by": "5 min", "job": 1}], "board": {
      "payer": {"handler": [{"step": "status", "from": "new", "becomes": "paid"}, {"step": "effect", "name": "goods"}, "ack"]},
      "closer": {"handler": ["begin", )" +
                                step + R"(, "commit", "ack"]}}})"))
        .count("lost_writes");
  };
  CHECK(lost(R"({"step": "effect", "name": "audit"})") == 1);
  CHECK(lost(R"({"step": "status", "becomes": "cancelled"})") == 0);
}

TEST_CASE("on_giving_up owes its own steps after a status that the handler writes too") {
  const std::string gives_up = order_with(R"({"outcomes": null, "board": {"events": {"max_attempts": 1},
    "closer": {"handler": [{"step": "effect", "name": "audit"}, "ack"]},
    "payer": {"handler": ["begin", {"step": "status", "from": "new", "becomes": "done"}, {"step": "effect", "name": "goods"}, "commit", "ack"],
              "on_giving_up": [{"step": "status", "from": "new", "becomes": "done"}, {"step": "effect", "name": "apology"}]}}})");
  const std::string fails = R"({"faults": [{"kind": "fail", "part": "payer", "step": "begin", "job": 1})";
  CHECK(run_board(gives_up, fails + "]}").count("partially_applied") == 0);
  CHECK(run_board(gives_up, fails + R"(, {"kind": "crash", "part": "payer", "after": "status", "job": 1}]})")
            .count("partially_applied") == 1);
}

TEST_CASE("a serializable guard tests the snapshot of its transaction's first statement") {
  const auto events = [](const std::string& from) {
    return run_board(
               patched(
                   with_closer(
                       R"({"step": "effect", "name": "restock"}, {"step": "status", "becomes": "cancelled", "from": ")" +
                       from + "\"}"),
                   R"({"board": {"db": {"isolation": "serializable"}}, "faults": [
      {"kind": "slow", "part": "payer", "before": "commit", "by": "5 s", "job": 1},
      {"kind": "slow", "part": "closer", "before": "status", "by": "7 s", "nth": 1}]})"))
        .sequence({What::status_unmatched, What::conflict});
  };
  CHECK(events("paid") == "status_unmatched");
  CHECK(events("new") == "conflict status_unmatched");
}

}  // namespace ackboard::testing::status_test
