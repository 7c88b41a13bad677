// The player reports an inconclusive run or search wherever the command exits with status 3.
#include <algorithm>
#include <string>

#include "gui/views/screen_text.hpp"
#include "tests/gui/driver.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::testing::inconclusive_test {
namespace {

std::string board_with(const std::string& members) {
  return R"({"version": 1, "name": "doubt",
    "board": {"shop": {"kind": "users", "jobs": 2, "arrivals": "every 1 s"}, "queue": {"kind": "broker"},
              "worker": {"kind": "worker", "handler": ["effect", "ack"]}},
    "links": [{"from": "shop", "to": "queue", "protocol": "amqp"},
              {"from": "queue", "to": "worker", "protocol": "amqp"}], )" +
         members + "}";
}

const FinishedSearch& searched(Driver& driver, const char* members) {
  driver.player.open_text(board_with(members), "doubt.json");
  driver.frames(2);
  driver.letter('F');
  driver.wait_for_search();
  driver.frames(2);
  REQUIRE(driver.player.found);
  return *driver.player.found;
}

}  // namespace

TEST_CASE("the player's search is inconclusive when no goal covers a possible duplicate", "[player]") {
  Driver driver;
  const FinishedSearch& found = searched(driver, R"("goals": {"lost_writes": "none"})");
  REQUIRE(found.doubts.size() == 1);
  CHECK(found.doubts[0].find("no goal on duplicates") != std::string::npos);
  CHECK(driver.sees("inconclusive"));
  CHECK_FALSE(driver.sees("holds"));
}

TEST_CASE("the player's search uses the goals of the search member", "[player]") {
  Driver driver;
  searched(driver, R"("goals": {"lost_writes": "none"}, "search": {"goals": {"duplicates": "any"}})");
  CHECK(driver.sees("holds"));
  CHECK_FALSE(driver.sees("inconclusive"));
}

TEST_CASE("the player reports a run as inconclusive when its fault was never triggered", "[player]") {
  Driver driver;
  driver.player.open_text(board_with(R"("goals": {"duplicates": "none"},
      "faults": [{"kind": "crash", "part": "worker", "after": "effect", "job": 2, "delivery": 9}])"),
                          "doubt.json");
  driver.frames(2);
  REQUIRE(driver.player.session.is_open());
  CHECK(conclusion_of(driver.player.session.board(0).judged) == Conclusion::inconclusive);
  CHECK(driver.sees("inconclusive"));
}

TEST_CASE("the title of a board says whether a run or a search passed it", "[player]") {
  Driver driver;
  searched(driver, R"("goals": {"duplicates": "none"})");
  CHECK(driver.shows("✗ fails under a fault"));
  searched(driver, R"("goals": {"duplicates": "any", "lost_writes": "none"})");
  CHECK(driver.shows("✓ passes the faults tried"));
  driver.player.open_text(board_with(R"("goals": {"duplicates": "none"})"), "doubt.json");
  driver.frames(2);
  CHECK(driver.shows("✓ passes this one run"));
}

}  // namespace ackboard::testing::inconclusive_test
