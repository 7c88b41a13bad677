// What players saved with the first release still opens, and playing on loses none of it.
#include <cstddef>
#include <filesystem>
#include <fstream>
#include <string>

#include "io/files/whole_file.hpp"
#include "levels/level/retired.hpp"
#include "tests/gui/driver.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::retired_levels_test {
namespace {

std::string fixture(const std::string& path) {
  return read_whole_file(std::filesystem::path(ACKBOARD_SOURCE_DIR) / "tests/compat" / path).value();
}

void load(Driver& driver, const TemporaryFolder& folder, const std::string& progress = {}) {
  if (!progress.empty()) std::ofstream(folder.path() / "progress.json") << progress;
  driver.player.load(folder.path(), folder.path());
  REQUIRE_FALSE(driver.player.notice);
}

// A missing entry throws, which fails the test.
void check_all_thirty_stars(const Progress& progress) {
  const std::string saved = fixture("403294a/in/old-progress.json");
  REQUIRE(retired_level_files().size() == 10);
  for (const RetiredLevelFile& file : retired_level_files()) {
    INFO(file.name);
    const LevelProgress& level = progress.levels.at(std::string(file.name));
    CHECK(level.stars.count() == kStars);
    for (const auto& best : level.best) CHECK(saved.find('"' + best.value().code + '"') != std::string::npos);
    CHECK(progress.levels.at(std::string(file.original_name)).stars.count() == kStars);
  }
}

}  // namespace

TEST_CASE("old stars and best boards survive a win on the level that took the name", "[player][levels]") {
  const TemporaryFolder folder;
  {
    Driver driver;
    load(driver, folder, fixture("403294a/in/old-progress.json"));
    check_all_thirty_stars(driver.player.progress.progress);
    driver.open_to_build("charged-once");
    CHECK_FALSE(driver.player.levels.level()->is_retired);
    driver.build_solution();
    driver.run_to_verdict();
  }
  Driver driver;
  load(driver, folder);
  check_all_thirty_stars(driver.player.progress.progress);
  CHECK(driver.player.progress.progress.levels.at("charged-once").best[0].has_value());
}

TEST_CASE("progress without retired boards is saved as it was read", "[player][levels]") {
  const std::string text = fixture("in/player/ackboard/progress.json");
  const Progress progress = parse_progress(text).value();
  CHECK(progress.levels.size() == parse_document(text).root->find("levels")->members.size());
  CHECK(progress.levels.at("delivered-twice").best[0].has_value());
}

TEST_CASE("an unfinished board of a retired level stays with that level", "[player][levels]") {
  Progress old;
  old.levels["poison"].board = *levels_known_as("poison-v1").front().solution.document.find("board");
  const TemporaryFolder folder;
  Driver driver;
  load(driver, folder, progress_text(old));
  driver.player.open("poison");
  driver.frames(60);
  driver.player.open("poison-v1");
  driver.frames(2);
  CHECK(document_text(*driver.player.session.edits().document().find("board")) ==
        document_text(*old.levels["poison"].board));
}

TEST_CASE("the list has retired levels only for a player who has used one", "[player][levels]") {
  const TemporaryFolder folder;
  Driver driver(1280, 4000);
  const std::string first_retired = "level " + std::to_string(level_files().size() + 1);
  driver.player.open("1");
  driver.player.show(Overlay::levels);
  driver.frames(3);
  CHECK(driver.sees("level 1"));
  CHECK_FALSE(driver.sees("retired levels"));
  load(driver, folder, fixture("403294a/in/old-progress.json"));
  driver.frames(3);
  driver.click("retired levels");
  CHECK(driver.sees(first_retired));
}

TEST_CASE("every stored code opens its retired level and wins its stars again", "[player][levels][large]") {
  const Progress old = parse_progress(fixture("403294a/in/old-progress.json")).value();
  for (const RetiredLevelFile& file : retired_level_files()) {
    INFO(file.name);
    const std::string& code = old.levels.at(std::string(file.name)).best[0].value().code;
    Driver driver;
    driver.player.open(code);
    driver.frames(2);
    REQUIRE(driver.player.levels.level() != nullptr);
    CHECK(driver.player.levels.level()->name == file.name);
    CHECK(driver.player.levels.code() == code);
    if (driver.player.levels.level()->untouched.board.jobs > 100) continue;  // tests/compat grades it
    driver.run_to_verdict();
    CHECK(driver.player.levels.stars().count() == kStars);
  }
}

TEST_CASE("a retired level opens by name and is solved by clicks", "[player][levels]") {
  for (const char* name :
       {"between-two-commits", "the-other-order", "acknowledged-too-early", "poison-v1", "slow-hands-v1"}) {
    INFO(name);
    Driver driver;
    driver.open_to_build(name);
    CHECK(driver.shows("Retired: "));
    driver.build_solution();
    driver.run_to_verdict();
    CHECK(driver.player.progress.progress.levels.at(name).stars.count() == kStars);
  }
}

TEST_CASE("a level file of the first release opens with its variants", "[player][levels]") {
  Driver driver;
  driver.player.open_text(fixture("403294a/in/old-level.json"), "old-level.json");
  driver.frames(2);
  REQUIRE(driver.player.session.take_in_hand("solution"));
  driver.frames(2);
  CHECK(driver.player.session.board(0).playback.report().met);
}

}  // namespace ackboard::retired_levels_test
