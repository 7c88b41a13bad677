// Levels as a person plays them on the stage: built by clicks, run, watched, and only then judged.
#include <algorithm>
#include <string>
#include <vector>

#include "gui/logic/handler_edit.hpp"
#include "gui/logic/knobs.hpp"
#include "gui/logic/step_words.hpp"
#include "io/document/patch.hpp"
#include "io/values/value_parts.hpp"
#include "levels/level/changes.hpp"
#include "tests/gui/driver.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/dice.hpp"

namespace ackboard::solving_test {
TEST_CASE("every level is won by the mouse alone, and nothing is won before its run was seen",
          "[player][stage][slow]") {
  for (std::size_t place = 0; place < level_files().size(); place += kOneIn) {
    Driver driver(1280, 720);
    INFO(level_files()[place].name);
    driver.open_to_build(std::to_string(place + 1));
    driver.build_solution();
    INFO(document_text(handler_in(driver.player.session.seen(), driver.player.session.consumer())));
    CHECK(driver.player.session.board(0).playback.report().met);
    CHECK(driver.player.levels.stars().count() == 0);
    CHECK(driver.player.progress.progress.stars_of(*driver.player.levels.level()).count() == 0);
    driver.click("next");  // run
    CHECK(driver.player.stage.act() == Act::run);
    CHECK(driver.player.moves());
    CHECK(driver.player.levels.stars().count() == 0);
    driver.key(Key::end);
    CHECK(driver.player.stage.act() == Act::verdict);
    driver.wait_for_search();
    CHECK(driver.player.levels.stars().count() == kStars);
  }
}

TEST_CASE("level 1 begins with sabotage: the lost answer makes Dan pay twice, and then it is mended",
          "[player][stage]") {
  Driver driver;
  driver.player.open("1");
  driver.pass(30s);
  Stage& stage = driver.player.stage;
  REQUIRE(stage.act() == Act::arrival);
  CHECK(stage.scene().customers[3].times(0) == 1);
  CHECK_FALSE(stage.is_playing());  // the clock waits
  driver.click("lose answer 4");
  driver.pass(30s);
  CHECK(stage.has_seen_harm());
  CHECK(stage.scene().customers[3].times(0) == 2);
  driver.key(Key::space);
  CHECK(stage.act() == Act::build);
  CHECK(driver.player.levels.stars().count() == 0);
}

TEST_CASE("a level is won by the keyboard alone", "[player][stage]") {
  Driver driver;
  driver.player.open("2");
  driver.frames(3);
  if (driver.player.stage.act() == Act::guess) driver.press_by_keyboard("No idea");
  driver.key(Key::end);  // begins the run
  driver.key(Key::end);
  driver.wait_for_search();
  CHECK(driver.player.levels.stars().count() == 1);
  driver.key(Key::space);  // plays the crash that costs the second star
  driver.key(Key::end);
  CHECK_FALSE(driver.player.stage.run().playback.report().met);
  driver.key(Key::space);  // mend it
  REQUIRE(driver.player.stage.act() == Act::build);
  const Level& level = *driver.player.levels.level();
  for (const StepLine& line : lines_in(driver.player.session.seen(), driver.player.session.consumer())) {
    driver.press_by_keyboard("step 1 " + line.name);
    driver.key(Key::remove);
  }
  for (const HandlerStep& step :
       level.solution.board.handlers.front().steps.empty()
           ? std::vector<HandlerStep>{}
           : std::get<Handler>(changes_between(level, level.solution.board).front().value).steps)
    driver.press_by_keyboard("add " + step_words(value_from_text(handler_step_text(step))));
  driver.key(Key::space);
  driver.key(Key::end);
  driver.wait_for_search();
  CHECK(driver.player.levels.stars()[Star::goals]);
}

TEST_CASE(
    "on pause a message is lost and a worker crashes by a click, which wins nothing and is gone in the next "
    "run",
    "[player][stage]") {
  Driver driver;
  driver.open_to_build("2");
  driver.build_solution();
  driver.click("next");
  Stage& stage = driver.player.stage;
  const std::string widget =
      GENERATE(std::string("lose payment"), std::string("lose answer"), std::string("crash after"));
  const auto found = [&] {
    const auto& all = driver.player.ui.widgets;
    return std::find_if(all.begin(), all.end(),
                        [&](const Widget& each) { return each.name.starts_with(widget); });
  };
  for (int steps = 0; steps < 100 && (stage.is_playing() || found() == driver.player.ui.widgets.end());
       ++steps) {
    if (!stage.is_playing()) driver.key(Key::space);
    driver.pass(250ms);
    driver.key(Key::space);
  }
  INFO(widget);
  REQUIRE(found() != driver.player.ui.widgets.end());
  const std::size_t faults = stage.run().playback.board().faults.size();
  driver.click(found()->name);
  CHECK(stage.is_disturbed());
  CHECK(stage.run().playback.board().faults.size() == faults + 1);
  CHECK(stage.run().playback.report().faults.back() == 1);
  driver.key(Key::end);
  driver.frames(3);
  CHECK(stage.act() == Act::verdict);
  CHECK(driver.player.levels.stars().count() == 0);
  driver.click("next");  // this board survives it, so: run it again without
  CHECK(stage.run().playback.board().faults.size() == faults);
  CHECK_FALSE(stage.is_disturbed());
}

TEST_CASE("the workbench shows the run of the stage, with the mishaps that were made by hand",
          "[player][stage]") {
  Driver driver;
  driver.open_to_build("2");
  driver.click("next");
  driver.pass(4s);
  const Time now = driver.player.stage.simulated();
  driver.letter('L');
  CHECK_FALSE(driver.player.is_on_stage());
  CHECK(driver.player.drawer == Drawer::log);
  CHECK(driver.player.session.cursor().now() >= now);
  CHECK(driver.player.session.cursor().now() <= now + 200ms);
  driver.letter('Y');
  CHECK(driver.player.is_on_stage());
}

TEST_CASE("undo all gives the untouched board back, and redo brings every change again", "[player]") {
  Driver driver;
  driver.open_to_build("2");
  const std::uint64_t untouched = driver.player.session.board(0).playback.report().fingerprint;
  driver.build_solution();
  const std::uint64_t changed = driver.player.session.board(0).playback.report().fingerprint;
  CHECK(changed != untouched);
  driver.key(Key::backspace, true);
  CHECK(driver.player.session.board(0).playback.report().fingerprint == untouched);
  CHECK_FALSE(driver.player.session.edits().can_undo());
  while (driver.player.session.edits().can_redo()) driver.key(static_cast<Key>('Y'), true);
  CHECK(driver.player.session.board(0).playback.report().fingerprint == changed);
}

TEST_CASE("a board made from the shown solution wins no star until it is begun anew", "[player]") {
  Driver driver;
  driver.open_to_build("2");
  for (int at = 0; at < 3; ++at) driver.letter('H');
  CHECK(driver.player.levels.hints() == kHints);
  driver.frames(2);
  driver.click("Show the solution");
  driver.run_to_verdict();
  CHECK(driver.player.levels.is_shown_solution());
  CHECK(driver.player.progress.progress.stars_of(*driver.player.levels.level()).count() == 0);
  CHECK(driver.player.progress.progress.levels["charged-once"].stars.count() == 0);
  driver.key(Key::backspace, true);
  driver.frames(3);
  CHECK_FALSE(driver.player.levels.is_shown_solution());
}

TEST_CASE("stars are for the board that was seen to run, not for one that it became meanwhile",
          "[player][stage]") {
  Driver driver;
  driver.open_to_build("2");
  driver.build_solution();
  driver.key(static_cast<Key>('Z'), true);
  driver.click("next");
  driver.pass(500ms);
  driver.key(static_cast<Key>('Y'), true);  // nothing: the board is not changed while it runs
  driver.player.redo();                     // and if it were
  driver.key(Key::end);
  driver.frames(3);
  CHECK(driver.player.stage.act() == Act::verdict);
  CHECK_FALSE(driver.player.stage.run().playback.report().met);
  CHECK(driver.player.levels.stars().count() == 0);
}

TEST_CASE("mishaps that were taken to the workbench stay there, and win nothing", "[player][stage]") {
  Driver driver;
  driver.open_to_build("2");
  driver.build_solution();
  const std::size_t faults = driver.player.session.board(0).playback.board().faults.size();
  driver.click("next");
  const auto found = [&] {
    const auto& all = driver.player.ui.widgets;
    return std::find_if(all.begin(), all.end(),
                        [&](const Widget& each) { return each.name.starts_with("crash after"); });
  };
  for (int steps = 0; steps < 100 && found() == driver.player.ui.widgets.end(); ++steps) {
    if (!driver.player.stage.is_playing()) driver.key(Key::space);
    driver.pass(250ms);
    driver.key(Key::space);
  }
  REQUIRE(found() != driver.player.ui.widgets.end());
  driver.click(found()->name);
  REQUIRE(driver.player.stage.is_disturbed());
  driver.letter('Y');
  driver.frames(2);
  CHECK(driver.player.session.board(0).playback.board().faults.size() == faults + 1);
  CHECK(driver.player.levels.has_own_faults());
  driver.player.end_run();
  CHECK(driver.player.levels.stars().count() == 0);
  driver.letter('Y');
  driver.frames(2);
  CHECK(driver.player.session.board(0).playback.board().faults.size() == faults);
}

}  // namespace ackboard::solving_test
