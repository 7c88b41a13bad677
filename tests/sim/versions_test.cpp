// The step `fetch`, calls that set a value, and the condition `newer`.
#include <nlohmann/json.hpp>

#include "explain/story/story.hpp"
#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/entity_designs.hpp"

namespace ackboard::testing::versions_test {
namespace {

const std::string kFetch = R"({"step": "fetch", "to": "source"}, )";
const std::string kPut = R"({"step": "call", "to": "market", "name": "listing", "does": "set"})";
const std::string kUpsert = R"({"step": "effect", "name": "status", "does": "set", "only_if": "newer"})";
const std::string kMail = R"(, {"step": "call", "to": "market", "name": "mail", "if": "newer"})";

std::string pause_before(const std::string& step, const std::string& more_faults = "") {
  return R"({"faults": [{"kind": "slow", "part": "app", "by": "5 s", "job": 1, "before": ")" + step + "\"}" +
         more_faults + "]}";
}

// The endpoint's outbox goes to a mailer.
std::string with_outbox(const std::string& steps) {
  auto scenario = nlohmann::json::parse(
      event_endpoint(steps, R"({"board": {"relay": {"kind": "relay"}, "mails": {"kind": "broker"},
    "mailer": {"kind": "worker", "handler": [{"step": "effect", "name": "mail"}, "ack"]}}})"));
  for (const auto& link : nlohmann::json::parse(R"([{"from": "relay", "to": "db", "protocol": "sql"},
    {"from": "relay", "to": "mails", "protocol": "amqp"}, {"from": "mails", "to": "mailer", "protocol": "amqp"}])"))
    scenario["links"].push_back(link);
  return scenario.dump();
}

}  // namespace

TEST_CASE("a fetch makes a late event harmless, but not a late write") {
  const Run event = run_board(event_endpoint(kFetch + kPut), pause_before("fetch"));
  CHECK(event.moments(What::applied, 2).at(0) == 1102ms);
  CHECK(event.moments(What::fetched, 1).at(0) == 5051ms);
  CHECK(event.count("stale") == 0);
  CHECK(event.count("effects") == 2);
  const Run write = run_board(event_endpoint(kFetch + kPut), pause_before("call"));
  CHECK(write.moments(What::fetched, 1).at(0) == 51ms);
  CHECK(write.moments(What::overwrote, 1).at(0) == 5102ms);
  CHECK(write.count("stale") == 1);
}

TEST_CASE("a fetch returns a job that arrived while the service worked, even if its event is lost") {
  const auto stale_with = [](const std::string& second) {
    return run_board(event_endpoint(kFetch + kPut),
                     R"({"faults": [{"kind": "lose", "what": "publish", "job": 2}],
      "board": {"events": {"confirms": false, "arrivals": ["0 s", ")" +
                         second + "\"]}}}")
        .count("stale");
  };
  CHECK(stale_with("50 ms") == 0);
  CHECK(stale_with("51.2 ms") == 1);
}

TEST_CASE("only the fetch that a handler waited for, and only an earlier one, gives a write its version") {
  CHECK(run_board(event_endpoint(R"({"step": "fetch", "to": "source", "timeout": "100 ms"}, )" + kPut),
                  pause_before("call", R"(, {"kind": "slow", "part": "source", "by": "2 s", "job": 1})"))
            .count("stale") == 1);
  CHECK(run_board(event_endpoint(R"("begin", {"step": "effect", "does": "set"}, )" + kFetch + R"("commit")"),
                  pause_before("begin"))
            .count("stale") == 1);
}

TEST_CASE("a conditional write compares the fetched version") {
  CHECK(run_board(event_endpoint(kFetch + kUpsert), pause_before("fetch")).times(What::kept_newer) == 0);
  CHECK(run_board(event_endpoint(kFetch + kUpsert), pause_before("effect")).times(What::kept_newer) == 1);
}

TEST_CASE("a repeated call that sets is no duplicate, but it can restore an old version") {
  const Run run =
      run_board(event_endpoint(kPut), R"({"faults": [{"kind": "repeat", "after": "5 s", "job": 1}]})");
  CHECK(run.count("duplicates") == 0);
  CHECK(run.count("stale") == 1);
}

TEST_CASE("a step that `newer` skips counts as applied, in a transaction or after it") {
  const std::vector<std::string> handlers{kUpsert + kMail, R"("begin", )" + kUpsert + kMail + R"(, "commit")",
                                          R"("begin", )" + kUpsert + R"(, "commit")" + kMail};
  for (const std::string& steps : handlers) {
    INFO(steps);
    CHECK(run_board(event_endpoint(steps)).order(What::called) == "p1 p2");
    const Run late = run_board(event_endpoint(steps), pause_before("effect"));
    CHECK(late.order(What::called) == "p2");
    CHECK(late.count("applied") == 2);
  }
}

TEST_CASE("a conditional write keeps its row until the commit, so `newer` stays true") {
  const Run run =
      run_board(event_endpoint(R"("begin", )" + kUpsert + kMail + R"(, "commit")"), pause_before("call"));
  CHECK(run.order(What::waiting_for_row) == "p2");
  CHECK(run.order(What::called) == "p1 p2");
}

TEST_CASE("an effect that one copy skipped and another applied is no duplicate") {
  const Run run = run_board(event_endpoint(kUpsert + kMail),
                            pause_before("call", R"(, {"kind": "repeat", "after": "2 s", "job": 1})"));
  CHECK(run.sequence({What::waived, What::applied_late}) == "waived applied_late");
  CHECK(run.count("duplicates") == 0);
}

TEST_CASE("a publish that `newer` skips owes nothing downstream, once its transaction commits") {
  const std::string board =
      with_outbox(R"("begin", )" + kUpsert + R"(, {"step": "publish", "if": "newer"}, "commit")");
  const Run run = run_board(board, pause_before("begin"));
  CHECK(run.order(What::applied, "mailer") == "p2");
  CHECK(run.count("applied") == 2);
  const Run fails = run_board(
      board,
      pause_before("begin",
                   R"(, {"kind": "fail", "part": "app", "step": "commit", "job": 1, "delivery": "any"})"));
  CHECK(fails.times(What::waived) == 0);
}

TEST_CASE("outcomes do not excuse the loss of a step that `newer` allowed") {
  const std::string board = event_endpoint(
      kUpsert + kMail, R"({"outcomes": {"done": ["status"]}, "board": {"app": {"on_failure": "ack"}}})");
  CHECK(run_board(board, pause_before("effect")).count("lost_writes") == 0);
  CHECK(run_board(board, R"({"faults": [{"kind": "fail", "part": "app", "step": "call", "job": 1}]})")
            .count("lost_writes") == 1);
}

TEST_CASE("an outcome may leave out an effect that `newer` skipped") {
  const std::string board = event_endpoint(
      R"("record", )" + kUpsert + kMail +
          R"(, "effect", {"step": "effect", "name": "ignored", "unless": "newer"})",
      R"({"outcomes": {"used": ["mail"], "old": ["ignored"]}, "board": {"events": {"amount": 5}}})");
  for (const Run& run : {run_board(board), run_board(board, pause_before("record"))}) {
    CHECK(run.count("wrong_outcomes") == 0);
    CHECK(run.count("wrong_totals") == 0);
    CHECK(run.count("applied") == 2);
  }
}

TEST_CASE("neither a lookup nor an undo finds an effect that `newer` skipped") {
  const std::string ships = R"(, {"step": "call", "to": "source", "name": "parcel", "if": "mail"})";
  const std::vector<std::string> handlers{
      kUpsert + kMail + ships, R"("begin", )" + kUpsert +
                                   R"(, {"step": "effect", "name": "mail", "if": "newer"})" + ships +
                                   R"(, "commit")"};
  for (const std::string& steps : handlers) {
    const Run run = run_board(event_endpoint(steps), pause_before("effect"));
    CHECK(run.order(What::work_begun, "source") == "p2");
    CHECK(run.count("applied") == 2);
  }
  const std::string undo = R"(, {"step": "call", "to": "market", "undoes": "mail"})";
  CHECK(run_board(event_endpoint(kUpsert + kMail + undo), pause_before("effect")).order(What::undone_again) ==
        "p1");
}

TEST_CASE("an amount that `newer` skips is missing from its total") {
  const std::string board =
      event_endpoint(kUpsert + R"(, {"step": "effect", "name": "balance", "if": "newer"})",
                     R"({"board": {"events": {"amount": 5}}})");
  CHECK(run_board(board, pause_before("effect")).count("wrong_totals") == 1);
}

TEST_CASE("a condition still means an effect that is named newer") {
  const Run run = run_board(event_endpoint(R"({"step": "effect", "name": "newer", "does": "set"})" + kMail));
  CHECK(run.times(What::condition_met, 0, "db") == 2);
}

TEST_CASE("a relay without confirms loses a message that a relay with confirms publishes again") {
  const std::string board = with_outbox(R"("begin", )" + kUpsert + R"(, "publish", "commit")");
  for (
      const std::string fault :
      {R"({"kind": "lose", "what": "publish", "link": "relay->mails", "job": 1})",
       R"({"kind": "crash", "part": "mailer", "at": "900 ms"}, {"kind": "crash", "part": "mails", "at": "1.1 s"})"}) {
    const std::string faults = R"({"faults": [)" + fault + "]";
    CHECK(run_board(board, faults + "}").count("lost_writes") == 0);
    const Run run = run_board(board, faults + R"(, "board": {"relay": {"confirms": false}}})");
    CHECK(run.count("lost_writes") == 1);
    CHECK(tell_stories(run.board(), run.trace()).at(0).sentence.find("confirm") != std::string::npos);
  }
}

}  // namespace ackboard::testing::versions_test
