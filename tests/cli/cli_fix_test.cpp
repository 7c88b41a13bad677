// A suggested fix is true for its cause: applying it makes the violated goal pass.
#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/texts.hpp"
#include "verdict/repair/advice.hpp"

namespace ackboard::testing::cli_fix_test {
namespace {

std::string worker_board(const std::string& handler, const std::string& fault) {
  return R"({"version": 1, "name": "shop", "board": {
      "shop": {"kind": "users", "jobs": 2, "arrivals": "every 1 s"}, "queue": {"kind": "broker"},
      "worker": {"kind": "worker", "prefetch": 1, "requeue_after": "2 s", "handler": )" +
         handler + R"(}, "database": {"kind": "database"}, "bank": {"kind": "payment_provider"}},
    "links": [{"from": "shop", "to": "queue", "protocol": "amqp"},
              {"from": "queue", "to": "worker", "protocol": "amqp"},
              {"from": "worker", "to": "database", "protocol": "sql"},
              {"from": "worker", "to": "bank", "protocol": "http1"}],
    "faults": [)" +
         fault + R"(], "goals": {"duplicates": "none", "lost_writes": "none"}})";
}

std::string crash_after(const std::string& step) {
  return R"({"kind": "crash", "part": "worker", "job": 1, "after": ")" + step + "\"}";
}

// The advice for a failing board, after checking that its settings make `ackboard run` pass.
std::string working_advice(const std::string& board) {
  const auto read = read_scenario(board, {});
  REQUIRE(read);
  CHECK(ackboard_says({"run", "-"}, board).status == 1);
  const FixAdvice fix = fix_for_run(read.value().variants.front(), 1, {}).value_or(FixAdvice{});
  std::vector<std::string> words{"run", "-"};
  for (const FixSetting& setting : fix.settings)
    words.insert(words.end(), {"--set", setting.path + "=" + setting.value});
  CHECK(ackboard_says(words, board).status == 0);
  std::string advice;
  for (const std::string& sentence : fix.advice) advice += sentence + " ";
  return advice;
}

}  // namespace

TEST_CASE("a duplicate charge at a provider gets an idempotency key, not a deduplication table", "[slow]") {
  const std::string advice = working_advice(
      worker_board(R"(["begin", "record", "call", "effect", "commit", "ack"])", crash_after("call")));
  CHECK(contains(advice, "idempotency key"));
  CHECK_FALSE(contains(advice, "deduplication table"));
}

TEST_CASE("a duplicate database write gets a deduplication table, not an idempotency key", "[slow]") {
  const std::string advice = working_advice(
      worker_board(R"([{"step": "call", "key": "business_id"}, "effect", "ack"])", crash_after("effect")));
  CHECK(contains(advice, "deduplication table"));
  CHECK_FALSE(contains(advice, "idempotency key"));
}

TEST_CASE("a write lost after an early acknowledgment gets a late acknowledgment", "[slow]") {
  const std::string advice = working_advice(
      worker_board(R"([{"step": "call", "key": "business_id"}, "ack", "effect"])", crash_after("ack")));
  CHECK(contains(advice, "send the acknowledgment after the commit"));
  CHECK(contains(advice, "deduplication table"));  // a crash before the late acknowledgment repeats the write
}

TEST_CASE("a fix has only the settings that the run needs", "[slow]") {
  const std::string board = R"(
      {"version": 1, "name": "lease", "board": {"shop": {"kind": "producer",
      "jobs": 20, "arrivals": "every 200 ms"}, "queue": {"kind": "broker", "redelivery": "lease",
      "lease": "30 s"}, "worker": {"kind": "worker", "handler": [{"step": "call",
      "key": "business_id"}, "begin", "record", "effect", "commit", "ack"]},
      "bank": {"kind": "payment_provider"}, "db": {"kind": "database"}}, "links": [{"from": "shop",
      "to": "queue", "protocol": "amqp"}, {"from": "queue", "to": "worker", "protocol": "amqp"},
      {"from": "worker", "to": "bank", "protocol": "http1"}, {"from": "worker", "to": "db",
      "protocol": "sql"}], "faults": [{"kind": "lose", "what": "delivery", "job": 3},
      {"kind": "lose", "what": "acknowledgment", "job": 1}], "goals": {"duplicates": "none",
      "lost_writes": "none", "completion_time": "< 10 s"}})";
  const auto read = read_scenario(board, {});
  const FixAdvice fix = fix_for_run(read.value().variants.front(), 1, {}).value_or(FixAdvice{});
  REQUIRE(fix.settings.size() == 1);
  CHECK(fix.settings.front().path == "board.queue.lease");
  CHECK(ackboard_says({"run", "-", "--set", "board.queue.lease=2s"}, board).status == 0);
}

TEST_CASE("a suggested fix never trades a duplicate for a loss, or a loss for a duplicate", "[slow]") {
  for (std::string board :
       {worker_board(R"(["call", "ack"])", crash_after("call")),
        worker_board(R"(["record", {"step": "call", "requests": 1}, "ack"])", crash_after("record"))}) {
    const std::string provider = R"("kind": "payment_provider")";
    board.replace(board.find(provider), provider.size(), R"("kind": "service")");
    const Answer answer = ackboard_says({"run", "-"}, board);
    CHECK(answer.status == 1);
    CHECK_FALSE(contains(answer.out, "Fix:"));
  }
}

TEST_CASE("the fix for a run also survives a crash elsewhere, or there is none", "[slow]") {
  const auto explained = [](const std::string& file, const std::string& variant) {
    return ackboard_says({"explain", source_path(file), "--variant", variant}).out;
  };
  CHECK_FALSE(contains(explained("levels/data/nobody-retries.json", "untouched"), "Fix:"));
  CHECK_FALSE(contains(explained("scenarios/designs/sqs-workers.json", "visibility-30-s"), "Fix:"));
}

TEST_CASE("the advice of a run claims the search only if that has passed", "[large]") {
  const std::string large =
      ackboard_says({"explain", idempotent_consumer(), "--variant", "every-delivery"}).out;
  CHECK(says(large, "This run passes with the change."));
  CHECK_FALSE(says(large, "The search passes"));
  CHECK(
      says(ackboard_says({"explain", mini_board(), "--variant", "every-delivery"}).out, "The search passes"));
}

TEST_CASE("a repair that moves a call before the commit says so") {
  const TemporaryFolder folder;
  const std::string out =
      ackboard_says({"fix", source_path("tests/data/findings/first-use/mail-after-the-commit.json"),
                     "--faults", "1", "--out", folder.file("fixed.json")})
          .out;
  CHECK(says(out, "send `mail` before the commit. It can then be repeated"));
  CHECK_FALSE(says(out, "finds both or neither"));
  CHECK(contains(out, "\nWrote " + folder.file("fixed.json") + ".\n"));
}

TEST_CASE("no fix is suggested for a violation that no known change removes", "[slow]") {
  const Answer answer =
      ackboard_says({"run", mini_board(), "--variant", "id-check", "--set", "goals.monthly_cost=< 1 USD"});
  CHECK(answer.status == 1);
  CHECK_FALSE(contains(answer.out, "Fix:"));
}

TEST_CASE("a search gives the verdict, then the cause, the fix and the limits") {
  const std::string out =
      ackboard_says({"search", mini_board(), "--variant", "every-delivery", "--faults", "1", "--verbose"})
          .out;
  CHECK(
      out.starts_with("FAIL: mini-board, variant every-delivery: 86 of 141 single faults violate a goal.\n"));
  CHECK(out.find("\nCounterexample: ") < out.find("\nFix: "));
  CHECK(out.find("\nFix: ") < out.find("\nLimits:\n"));
  CHECK(says(out, "The search passes with this change: no violation in all 201 single faults."));
  CHECK(says(out, "Another 50 single faults, in 5 groups, caused no violation."));
  CHECK_FALSE(contains(out, "crash before ack"));
}

TEST_CASE("webhooks, claims, time limits and event order get the fix of their cause", "[slow]") {
  const auto advice = [](const std::string& name, const std::string& variant,
                         const std::string& setting = "") {
    ReadOptions options;
    if (!setting.empty()) options.set.emplace_back(setting, "false");
    const auto read = read_scenario(file_text(source_path("scenarios/incidents/" + name + ".json")), options);
    REQUIRE(read);
    for (const Variant& each : read.value().variants) {
      if (each.name != variant) continue;
      const FixAdvice fix = fix_for_run(each, 1, {}).value_or(FixAdvice{});
      std::string settings;
      for (const FixSetting& change : fix.settings)
        settings += (settings.empty() ? "" : " ") + change.path + "=" + change.value;
      return settings;
    }
    return std::string();
  };
  CHECK(contains(advice("older-event-overwrites", "blind"), R"("only_if": "newer")"));
  CHECK(contains(advice("webhook-before-the-order", "answers-200"), R"("if_missing": "requeue")"));
  CHECK(advice("offset-passes-work-in-flight", "own-offset") == R"(board.endpoint.commits="lowest_open")");
  CHECK(advice("sender-never-retries", "deploy") ==
        R"(board.github.dead_letter_queue=true board.github.redrive_every="5 min")");
  // A longer renewal or a smaller batch would pass these runs, but other faults would still make duplicates.
  CHECK(advice("renewal-has-an-end", "default-limit").empty());
  CHECK(advice("function-times-out-in-its-batch", "as-deployed", "board.workflows.idempotency_keys").empty());
  // An idempotency key alone would pass too, but each full batch would still be killed once.
  CHECK(advice("function-times-out-in-its-batch", "as-deployed") == "board.endpoint.batch=15");
  CHECK(advice("marker-released-on-error", "released-crash") ==
        R"(board.endpoint.handler=["begin", "record", {"step": "effect", "name": "credit", "to": "db"}, )"
        R"("commit", "ack"])");
}

}  // namespace ackboard::testing::cli_fix_test
