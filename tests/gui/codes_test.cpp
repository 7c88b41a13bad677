// Boards that come from elsewhere: the shown solution, a code, a path that is no scenario.
#include "tests/gui/driver.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::codes_test {

TEST_CASE("the solution is shown on the board, can be undone, and solves nothing", "[player][dialogs]") {
  Driver driver;
  driver.open_to_build("1");
  driver.letter('H');
  CHECK_FALSE(driver.sees("Show the solution"));
  driver.letter('H');
  driver.letter('H');
  driver.frames(2);
  driver.click("Show the solution");
  driver.run_to_verdict();
  CHECK(driver.player.stage.run().playback.report().met);
  CHECK(driver.player.progress.progress.stars_of(*driver.player.levels.level()).count() == 0);
  CHECK(driver.player.progress.progress.levels.at("delivered-twice").stars.count() == 0);
  driver.key(static_cast<Key>('Z'), true);
  CHECK_FALSE(driver.player.session.board(0).playback.report().met);
}

TEST_CASE("a board's code that was copied can be pasted, on another level too", "[player][dialogs]") {
  Driver driver;
  driver.open_to_build("1");
  driver.player.show_solution();
  driver.frames(2);
  const std::string code = driver.player.levels.code();
  ImGui::SetClipboardText((" " + code + "\n").c_str());
  driver.player.open("2");
  driver.frames(2);
  driver.player.paste_code();
  driver.frames(2);
  CHECK(driver.player.levels.place() == std::size_t{0});
  CHECK(driver.player.levels.code() == code);
  CHECK(driver.player.session.board(0).playback.report().met);
}

TEST_CASE("a code opens its board, and a wrong one is told", "[player][dialogs]") {
  Driver driver;
  driver.player.open("AB2_abcdef");
  REQUIRE(driver.player.notice);
  CHECK(driver.player.notice->words.find("another version") != std::string::npos);
  driver.player.open("ab1_abcdef");
  CHECK(driver.player.notice->words.find("not a code") != std::string::npos);
}

TEST_CASE("a directory and a wrong name in a file are told", "[player][dialogs]") {
  const TemporaryFolder folder;
  Driver driver;
  driver.player.open_file(folder.path());
  CHECK(driver.player.notice->words.find("it is a directory") != std::string::npos);
  driver.player.open_text(R"({"version": 1, "name": "a", "board": {"users": {"kind": "usrs"}}})",
                          "broken.json");
  CHECK(driver.player.notice->words.find("Did you mean \"producer\"?") != std::string::npos);
}

}  // namespace ackboard::codes_test
