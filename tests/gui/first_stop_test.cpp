// The first stop, the map and the win: what a newcomer sees first.
#include <sstream>

#include "gui/views/imgui_compat.hpp"
#include "tests/gui/driver.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::first_stop_test {

TEST_CASE("a first launch shows 13 deliveries, and the switch replays them without a double charge",
          "[player][start]") {
  Driver driver(GENERATE(360.0F, 1280.0F), 720);
  REQUIRE(driver.player.start({}));
  driver.frames(2);
  CHECK(driver.shows("0 payments applied"));
  const float off = driver.widget("show board 1").from.x;
  for (const bool is_on : {false, true, false}) {
    CHECK(driver.player.moves());
    driver.pass(15s);
    for (const char* words :
         {"13 deliveries", "10 payments applied", is_on ? "0 charged twice" : "1 charged twice",
          is_on ? "10 customers, 10 charges." : "Dan paid twice.", "ID check off 1 ✗", "ID check on 0 ✓"}) {
      INFO(words);
      CHECK(driver.shows(words));
    }
    CHECK(driver.widget("show board 1").from.x == off);
    driver.click("ID check");
  }
  driver.click("next");
  CHECK(driver.player.levels.place() == 0U);
}

TEST_CASE("with reduced motion the switch shows its result at once", "[player][start]") {
  Driver driver;
  driver.player.system_reduces_motion = true;
  REQUIRE(driver.player.start({}));
  for (const char* result : {"1 charged twice", "0 charged twice"}) {
    driver.frames(3);
    CHECK_FALSE(driver.player.moves());
    CHECK(driver.shows(result));
    driver.click("ID check");
  }
}

TEST_CASE("the result of a comparison is that of the board in front", "[player][start]") {
  Driver driver;
  driver.player.open_file(ACKBOARD_SOURCE_DIR "/scenarios/mini-board.json");
  driver.letter('C');
  for (const bool is_on : {true, false}) {
    driver.click(is_on ? "show board 2" : "show board 1");
    CHECK(driver.shows("passes this one run") == is_on);
    CHECK(driver.shows("violates a goal") != is_on);
  }
}

TEST_CASE("the link to the first stop keeps its switch", "[player][start]") {
  Driver driver;
  driver.player.player_url = "https://example.org/play.html";
  CommandLine line;
  line.what = "start";
  line.variant = "id-check";
  REQUIRE(driver.player.start(line));
  driver.key(Key::end);
  CHECK(driver.shows("0 charged twice"));
  CHECK(driver.player.link() == "?level=start&variant=id-check");
}

TEST_CASE("a later launch opens the map, which continues the path and folds the side trips away",
          "[player][start]") {
  Driver driver(GENERATE(360.0F, 1280.0F), 720);
  driver.player.progress.progress.levels["delivered-twice"].stars[Star::goals] = true;
  REQUIRE(driver.player.start({}));
  driver.frames(3);
  CHECK(driver.shows("Continue: Charged once"));
  CHECK_FALSE(driver.sees("level 5"));
  driver.click("side trips of level 4");
  driver.click("level 5");
  CHECK(driver.player.levels.level()->name == "the-handler-throws");
  CHECK(driver.player.overlay == Overlay::none);
}

TEST_CASE("a win has the customers, arriving stars and the lesson, in few words", "[player][stage]") {
  const bool is_calm = GENERATE(false, true);
  Driver driver;
  driver.player.settings.reduced_motion = is_calm;
  driver.player.apply_settings();
  driver.open_to_build("delivered-twice");
  driver.build_solution();
  driver.click("next");
  driver.key(Key::end);
  CHECK(driver.player.ui.is_animating != is_calm);
  driver.wait_for_search();
  driver.pass(2s);
  CHECK_FALSE(driver.player.moves());
  for (const char* widget : {"star goals", "star faults", "star par", "concept card"})
    CHECK(driver.sees(widget));
  CHECK(driver.shows("Dan −$20"));
  std::istringstream text(driver.text());
  int words = 0;
  for (std::string word; text >> word;) words += word.find_first_of("aeiouy") != std::string::npos ? 1 : 0;
  CHECK(words <= 85);  // ten are the customers' names
  driver.click("lesson");
  CHECK(driver.shows("INSERT INTO processed"));
  CHECK(driver.shows("Even the best answer has a limit."));
}

TEST_CASE("a double click on the main button is one action", "[player][stage]") {
  Driver driver;
  driver.open_to_build("delivered-twice");
  driver.run_to_verdict();
  driver.click("next");
  driver.click_at(ImGui::GetIO().MousePos);
  CHECK(driver.player.stage.act() == Act::build);
}

TEST_CASE("an empty handler is refused in plain words, until it is changed", "[player][stage]") {
  Driver driver;
  driver.open_to_build("delivered-twice");
  driver.player.session.set_value({"board", "worker", "handler"}, value_from_text("[]"), "");
  driver.frames(2);
  driver.click("next");
  CHECK(driver.player.notice.value().words ==
        "This cannot run yet: The worker has no steps. Add one from the list.");
  driver.click("add effect");
  CHECK_FALSE(driver.player.notice);
}

}  // namespace ackboard::first_stop_test
