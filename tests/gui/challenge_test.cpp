// The last chapter in the player: the level that opens with a design to break, an unset setting, and the
// ending.
#include <string>

#include "tests/gui/driver.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::challenge_test {

TEST_CASE("the player breaks the Redis guard by hand, and only one crash does it", "[player][stage][slow]") {
  const bool is_phone = GENERATE(false, true);
  Driver driver(is_phone ? 360 : 1280, is_phone ? 740 : 800);
  const Stage& stage = driver.player.stage;
  driver.player.open("the-redis-guard");
  driver.frames(3);
  REQUIRE(stage.is_challenge());
  REQUIRE(stage.act() == Act::run);
  CHECK_FALSE(stage.is_playing());
  CHECK(stage.run().playback.board().faults.empty());

  // The design survives a crash after the charge or after the ack, and a run without any fault.
  for (const std::string harmless : {"crash after 2", "crash after 3", "next"}) {
    INFO(harmless);
    driver.click(harmless);
    driver.pass(80s);
    REQUIRE(stage.act() == Act::verdict);
    CHECK(stage.run().playback.report().met);
    CHECK(driver.player.levels.stars().count() == 0);
    driver.click("next");
    REQUIRE(stage.is_challenge());
  }

  driver.click("crash after 1");
  driver.key(Key::end);
  CHECK_FALSE(stage.run().playback.report().met);
  driver.click("next");
  REQUIRE(stage.act() == Act::build);
  CHECK_FALSE(stage.is_challenge());
  driver.build_solution();
  driver.run_to_verdict();
  CHECK(driver.player.levels.stars().count() == kStars);

  driver.player.open("the-redis-guard");
  CHECK_FALSE(stage.is_challenge());
}

TEST_CASE("a setting that starts unset can be turned back", "[player][stage]") {
  Driver driver;
  driver.open_to_build("nobody-retries");
  const std::string untouched = driver.player.levels.code();
  driver.click("sender redrive_every more");
  CHECK(driver.player.levels.code() != untouched);
  driver.click("sender redrive_every less");
  CHECK(driver.player.levels.code() == untouched);
}

TEST_CASE("the blue button follows the path, which ends at an exercise", "[player][stage]") {
  Driver driver;
  const auto win = [&](std::size_t number) {
    driver.open_to_build(std::to_string(number));
    driver.build_solution();
    driver.click("next");
    driver.key(Key::end);  // the first star is enough, so the test does not wait for the search
    driver.click("next");
  };
  win(4);
  CHECK(driver.player.levels.level()->name == "somebody-elses-books");
  CHECK(driver.player.overlay == Overlay::none);
  win(23);
  CHECK(driver.player.overlay == Overlay::ending);
  driver.click("copy exercise");
  CHECK(std::string(ImGui::GetClipboardText()) == "ackboard levels exercise charged-once");
}

}  // namespace ackboard::challenge_test
