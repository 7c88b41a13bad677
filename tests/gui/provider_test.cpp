// A worker that calls a payment provider: what moves over its links, what a rollback leaves behind, and the
// switches that mend it.
#include <algorithm>
#include <string>

#include "gui/logic/fault_by_hand.hpp"
#include "gui/logic/handler_edit.hpp"
#include "gui/logic/part_counts.hpp"
#include "io/document/patch.hpp"
#include "tests/gui/driver.hpp"
#include "tests/gui/open_board.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::provider_test {
namespace {

constexpr const char* kFile = "charge-at-a-provider";

void open_variant(Session& session, const std::string& variant) {
  open(session, kFile);
  REQUIRE(session.take_in_hand(variant));
}

const Lane& lane(const BoardRun& run, std::string_view link, Crossing kind) {
  const auto id = run.playback.board().find_link(link);
  REQUIRE(id);
  return run.flights.lanes()[index(*id) * kCrossings + static_cast<std::size_t>(kind)];
}

PartCounts counts(Session& session, std::string_view part, Time when) {
  BoardRun& run = session.board(0);
  return part_counts(run, run.playback.position_at(when))[index(*run.playback.board().find_part(part))];
}

std::int64_t duplicates(const Session& session, std::size_t board = 0) {
  for (const MeasureResult& result : session.board(board).playback.report().measures) {
    if (result.measure->name == "duplicates") return result.value.value_or(-1);
  }
  return -1;
}

void open_in_player(Driver& driver, const std::string& variant) {
  driver.player.open_file(std::string(ACKBOARD_SOURCE_DIR) + "/scenarios/" + kFile + ".json");
  REQUIRE(driver.player.session.take_in_hand(variant));
  driver.frames(3);
}

std::vector<std::string> steps_in_hand(const Driver& driver) {
  std::vector<std::string> words;
  const Node* worker = driver.player.session.seen().find("board")->find("worker");
  for (const Node& step : handler_steps(*worker->find("handler"))) words.push_back(step_words(step));
  return words;
}

}  // namespace

TEST_CASE("requests and answers are on their way like messages", "[player][provider]") {
  Session session;
  open_variant(session, "dies-payment-id");
  const BoardRun& run = session.board(0);
  // Ten payments, and the fourth again after the worker died.
  CHECK(lane(run, "worker->bank", Crossing::request).flights.size() == 11);
  CHECK(lane(run, "worker->bank", Crossing::answer).flights.size() == 11);
  // begin, record, effect and commit of ten, begin and record of the one that was cut off.
  CHECK(lane(run, "worker->database", Crossing::request).flights.size() == 42);
  CHECK(lane(run, "worker->database", Crossing::answer).flights.size() == 42);
  const Flight& first = lane(run, "worker->bank", Crossing::request).flights.front();
  CHECK(first.start == kStart + 3ms);
  CHECK(first.end == FlightEnd::arrived);
  CHECK(lane(run, "worker->bank", Crossing::answer).flights.front().start == kStart + 153'500us);
}

TEST_CASE("a lost answer comes to its end on the way, one for a dead worker at its card",
          "[player][provider]") {
  Session session;
  open_variant(session, "answer-lost-no-key");
  const Lane& lost = lane(session.board(0), "worker->bank", Crossing::answer);
  REQUIRE(lost.bad.size() == 1);
  CHECK(lost.flights[lost.bad[0]].end == FlightEnd::lost);
  CHECK(job_number(lost.flights[lost.bad[0]].job) == 4);
  const std::vector<Mark>& marks = session.board(0).marks;
  CHECK(std::count_if(marks.begin(), marks.end(),
                      [](const Mark& mark) { return mark.kind == MarkKind::fault; }) == 1);

  session.set_value({"faults"}, value_from_text(R"([{"kind": "crash", "part": "worker", "at": "3.1537 s"}])"),
                    "crash");
  REQUIRE(session.problems().empty());
  const Lane& undelivered = lane(session.board(0), "worker->bank", Crossing::answer);
  REQUIRE(undelivered.bad.size() == 1);
  CHECK(undelivered.flights[undelivered.bad[0]].end == FlightEnd::undelivered);
}

TEST_CASE("the first request on a new connection arrives", "[player][provider]") {
  Session session;
  open_variant(session, "dies-payment-id");
  session.set_value({"board", "worker", "requeue_after"}, value_from_text("0 s"), "requeue");
  session.set_value(
      {"faults"},
      value_from_text(
          R"([{"kind": "lose", "what": "request", "link": "worker->database", "job": 1, "delivery": 1}])"),
      "lose");
  REQUIRE(session.problems().empty());
  const Lane& requests = lane(session.board(0), "worker->database", Crossing::request);
  REQUIRE(requests.bad.size() == 1);
  CHECK(requests.flights[requests.bad[0]].end == FlightEnd::lost);
}

TEST_CASE("any request or answer that is lost by hand is lost in the run that follows",
          "[player][provider]") {
  Session session;
  open_variant(session, "confirm-lost-payment-id");
  for (const char* link : {"worker->bank", "worker->database"}) {
    for (const Crossing kind : {Crossing::request, Crossing::answer}) {
      const BoardRun& run = session.board(0);
      const Flight chosen = lane(run, link, kind).flights[1];
      session.add_fault(loss_of(run.playback, lane(run, link, kind), chosen), "lose");
      REQUIRE(session.problems().empty());
      const Flight& after = lane(session.board(0), link, kind).flights[1];
      CHECK(after.start == chosen.start);
      CHECK(after.end == FlightEnd::lost);
      session.undo();
    }
  }
}

TEST_CASE("a rollback undoes what the database has, and not the charge", "[player][provider]") {
  Session session;
  open_variant(session, "dies-no-key");
  const Time before = kStart + 3'100ms;  // the provider is at work
  CHECK(counts(session, "database", before).books.records == 3);
  CHECK(counts(session, "bank", before).unbooked == 0);
  const Time dead = kStart + 3'600ms;
  CHECK(counts(session, "database", dead).books.effects == 3);
  CHECK(counts(session, "database", dead).books.undone == 1);
  CHECK(counts(session, "bank", dead).books.effects == 4);
  CHECK(counts(session, "bank", dead).unbooked == 1);
  const Time end = session.cursor().end();
  CHECK(counts(session, "database", end).books.effects == 10);
  CHECK(counts(session, "bank", end).books.effects == 11);
  CHECK(counts(session, "bank", end).books.duplicates == 1);
  CHECK(counts(session, "bank", end).unbooked == 0);
}

TEST_CASE("a charge whose row is never written stays unbooked", "[player][provider]") {
  Session session;
  open_variant(session, "acknowledged-between");
  CHECK(counts(session, "bank", session.cursor().end()).unbooked == 1);
}

TEST_CASE("the key of the call is a switch, with both outcomes side by side", "[player][provider]") {
  Driver driver;
  open_in_player(driver, "dies-no-key");
  CHECK(duplicates(driver.player.session) == 1);
  driver.click("Idempotency key");
  CHECK(duplicates(driver.player.session) == 0);
  driver.click("both ways Idempotency key");
  REQUIRE(driver.player.session.boards() == 2);
  CHECK(driver.player.session.board(0).playback.variant().label == "Idempotency key on");
  CHECK(driver.player.session.board(1).playback.variant().label == "Idempotency key off");
  CHECK(duplicates(driver.player.session, 1) == 1);
  driver.letter('U');
  CHECK(duplicates(driver.player.session, 0) == 1);
  CHECK(duplicates(driver.player.session, 1) == 0);
  driver.click("both ways Idempotency key");
  CHECK(driver.player.session.boards() == 1);
}

TEST_CASE("the ID check takes out and puts in what it is about, and leaves the call alone",
          "[player][provider]") {
  Driver driver;
  open_in_player(driver, "confirm-lost-payment-id");
  const std::vector<std::string> before = steps_in_hand(driver);
  driver.click("ID check");
  CHECK(steps_in_hand(driver) == std::vector<std::string>{"call · business_id", "effect · ledger", "ack"});
  CHECK(duplicates(driver.player.session) == 1);  // of the ledger row; the provider knows the key
  driver.click("both ways ID check");
  CHECK(driver.player.session.board(1).playback.variant().label == "ID check on");
  CHECK(duplicates(driver.player.session, 1) == 0);
  driver.click("ID check");
  CHECK(steps_in_hand(driver) == before);
}

TEST_CASE("a click on a call offers its key", "[player][provider]") {
  Driver driver;
  open_in_player(driver, "dies-no-key");
  driver.click("part worker");
  driver.click("tab handler");
  driver.click("step 3 call");
  driver.click("key business_id");
  CHECK(steps_in_hand(driver)[2] == "call · business_id");
  CHECK(duplicates(driver.player.session) == 0);
  driver.click("step 3 call");
  driver.click("key none");
  CHECK(steps_in_hand(driver)[2] == "call");
  driver.click("step 2 record");
  driver.frames(2);
  CHECK_FALSE(driver.sees("key none"));
}

TEST_CASE("in a small upright window one of two large boards is shown at a time", "[player][provider]") {
  Driver driver(390, 844);
  open_in_player(driver, "dies-no-key");
  driver.click("both ways Idempotency key");
  CHECK(driver.sees("part bank"));
  CHECK_FALSE(driver.sees("part bank 2"));
  driver.click("show board 2");
  driver.frames(2);
  CHECK(driver.sees("part bank 2"));
  CHECK_FALSE(driver.sees("part bank"));
}

}  // namespace ackboard::provider_test
