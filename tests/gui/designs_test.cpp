// The player shows caches, claims, webhook senders and entities, and edits their steps without losing
// options.
#include <string>

#include "gui/logic/handler_edit.hpp"
#include "gui/logic/part_counts.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/views/board_canvas.hpp"
#include "io/document/patch.hpp"
#include "tests/gui/driver.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::designs_test {
namespace {

void open_incident(Driver& driver, const std::string& name, const std::string& variant) {
  driver.player.open_file(std::string(ACKBOARD_SOURCE_DIR) + "/scenarios/incidents/" + name + ".json");
  REQUIRE(driver.player.session.take_in_hand(variant));
  driver.frames(3);
}

PartBooks books_at(Driver& driver, std::string_view part, Duration when) {
  BoardRun& run = driver.player.session.board(0);
  const std::size_t at = index(run.playback.board().find_part(part).value());
  return part_counts(run, run.playback.position_at(kStart + when))[at].books;
}

std::string words_of_handler(const Node& handler) {
  std::string words;
  for (const Node& step : handler_steps(handler)) words += (words.empty() ? "" : "; ") + step_words(step);
  return words;
}

}  // namespace

TEST_CASE("a step's words name its options, conditions and percentiles", "[player][designs]") {
  CHECK(words_of_handler(string_node("powertools")) ==
        "claim · ttl 1 h · on busy requeue · release on_failure · until timeout true; effect; "
        "complete · ttl 1 h; ack");
  CHECK(
      words_of_handler(value_from_text(
          R"([{"step": "effect", "only_if": "newer", "requires": "order", "takes": {"p50": "1 s", "p99": "2 s"}}])")) ==
      "effect · only if newer · requires order · p50 1 s, p99 2 s");
}

TEST_CASE("an edit of the powertools preset keeps what the worker runs", "[player][designs]") {
  const Node document = value_from_text(R"({
    "board": {"calls": {"kind": "worker", "handler": "powertools"}, "writes": {"kind": "worker", "handler": "powertools"},
              "bank": {"kind": "payment_provider"}, "table": {"kind": "cache"}},
    "links": [{"from": "calls", "to": "bank"}, {"from": "writes", "to": "table"}]})");
  CHECK(step_name(handler_steps(handler_in(document, "calls"))[1]) == "call");
  const Node edited = without_step(handler_in(document, "writes"), 2);
  CHECK(words_of_handler(edited) ==
        "claim · ttl 1 h · on busy requeue · release on_failure · until timeout true; effect; ack");
}

TEST_CASE("the options of a claim can be set in the handler view", "[player][designs]") {
  Driver driver;
  open_incident(driver, "marker-released-on-error", "kept");
  CHECK(driver.sees("ID check"));
  CHECK_FALSE(driver.player.session.board(0).playback.report().met);
  driver.click("part endpoint");
  driver.click("tab handler");
  driver.click("step 1 claim");
  driver.type_into("option ttl", "30 s");
  driver.frames(2);
  CHECK(step_words(handler_steps(handler_in(driver.player.session.seen(), "endpoint"))[0]) ==
        "claim · redis · on busy ack · ttl 30 s");
  CHECK(driver.player.session.board(0).playback.report().met);  // the claim expires before the retry
}

TEST_CASE("a store's card counts claims, completed claims and overwritten versions", "[player][designs]") {
  Driver driver;
  open_incident(driver, "marker-released-on-error", "kept");
  CHECK(books_at(driver, "redis", 30s).claims == 1);
  BoardRun& run = driver.player.session.board(0);
  const PartCounts sender = part_counts(run, run.playback.position_at(kStart + 30s))[1];
  CHECK(sender.to_retry == 1);
  CHECK(sender.unsettled == 0);
  REQUIRE(driver.player.session.take_in_hand("released"));
  CHECK(books_at(driver, "redis", 30s).claims == 0);
  open_incident(driver, "claim-in-progress", "busy-500");
  CHECK(books_at(driver, "db", 2min).claims == 1);
  CHECK(books_at(driver, "db", 1h).claims == 0);
  CHECK(books_at(driver, "db", 1h).records == 1);
  open_incident(driver, "older-event-overwrites", "blind");
  CHECK(books_at(driver, "db", 1h).overwritten == 1);
}

TEST_CASE("the player runs boards with shared entities, their locks and fetches", "[player][designs]") {
  Driver driver;
  const auto open = [&driver](const std::string& file, const std::string& variant) {
    driver.player.open_file(std::string(ACKBOARD_SOURCE_DIR) + "/scenarios/" + file + ".json");
    REQUIRE(driver.player.session.take_in_hand(variant));
    driver.frames(3);
  };
  open("designs/wallet", "top-up");
  CHECK(books_at(driver, "postgres", 1h).overwritten == 1);
  open("designs/wallet", "expiring-lock");
  CHECK(books_at(driver, "postgres", 10s).claims == 1);
  CHECK(books_at(driver, "postgres", 1h).claims == 0);
  open("fetch-the-current-state", "fetch");
  CHECK(books_at(driver, "postgres", 1h).overwritten == 1);
  CHECK(books_at(driver, "api", 1h).effects == 0);
}

TEST_CASE("the player judges outcomes, and keeps them through an edit", "[player][designs]") {
  Driver driver;
  Session& session = driver.player.session;
  driver.player.open_file(std::string(ACKBOARD_SOURCE_DIR) + "/tests/data/findings/outcomes/outcomes.json");
  driver.frames(3);
  CHECK_FALSE(session.board(0).playback.report().met);
  session.remove_fault(1, "without the slow call");
  session.change_variant(session.scenario(), "stored again");
  driver.frames(3);
  const RunReport& report = session.board(0).playback.report();
  CHECK(report.met);
  CHECK(report.outcomes.at(0).jobs == 2);
  CHECK(report.outcomes.at(1).jobs == 1);
}

TEST_CASE("a provider's events flow on to their sender", "[player][designs]") {
  Driver driver;
  open_incident(driver, "webhook-before-the-order", "answers-200");
  CHECK(driver.widget("part bank").to.x < driver.widget("part hooks").from.x);
  CHECK(driver.widget("part endpoint").to.x < driver.widget("part db").from.x);
  CHECK(driver.shows("events"));
}

}  // namespace ackboard::designs_test
