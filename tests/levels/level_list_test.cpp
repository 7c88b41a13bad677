// The levels that are built in.

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>
#include <string>

#include "levels/level/board_code.hpp"
#include "levels/level/level.hpp"
#include "levels/level/path.hpp"
#include "levels/level/proof.hpp"
#include "levels/level/retired.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::level_list_test {
namespace {

std::set<std::string> files_in(const char* path) {
  std::set<std::string> names;
  const auto folder = std::filesystem::path(ACKBOARD_SOURCE_DIR) / path;
  for (const auto& file : std::filesystem::directory_iterator(folder)) {
    const std::string name = file.path().stem().string();
    if (file.path().extension() == ".json" && name != "census") names.insert(name);
  }
  return names;
}

}  // namespace

TEST_CASE("every level file stands in the list, once") {
  INFO("Add a line to levels/data/levels.txt.");
  std::set<std::string> listed;
  for (const LevelFile& file : level_files()) CHECK(listed.insert(std::string(file.name)).second);
  CHECK(listed == files_in("levels/data"));
  std::set<std::string> retired;
  for (const RetiredLevelFile& file : retired_level_files()) {
    CHECK(listed.insert(std::string(file.name)).second);
    retired.emplace(file.name);
  }
  CHECK(retired == files_in("levels/retired"));
}

TEST_CASE("every level is valid, and is named as its file") {
  for (const LevelFile& file : level_files()) {
    const auto read = read_level(file.text);
    INFO(file.name);
    for (const Problem& problem : read.error_or({}))
      INFO(place_text(problem.place) << ": " << problem.message);
    REQUIRE(read);
    CHECK(read->name == file.name);
    for (const Problem& advice : read->lesson.advice) FAIL_CHECK(advice.path << ": " << advice.message);
    CHECK(find_level(file.name) == find_level(std::to_string(*find_level(file.name) + 1)));
  }
}

TEST_CASE("every retired level passes its checks, and its codes lead back to it") {
  for (const RetiredLevelFile& file : retired_level_files()) {
    INFO(file.name);
    const Level level = read_retired_level(file);
    CHECK(level.original_name == file.original_name);
    const Changes solution = changes_between(level, level.solution.board);
    for (const Changes& changes : {Changes(), solution}) {
      const auto decoded = decode_board(board_code(level, changes));
      REQUIRE(decoded);
      CHECK(decoded->level.name == file.name);
      CHECK(decoded->changes == changes);
    }
    // The player's buttons can reach the solution.
    for (const Change& change : solution) {
      const ChangeRule& rule = level.lesson.may_change[change.rule];
      if (rule.is_range) CHECK(std::count(rule.one_of.begin(), rule.one_of.end(), change.value) == 1);
    }
    if (level.untouched.board.jobs > 100) continue;  // its fault search takes long; tests/compat runs it
    for (const Claim& claim : prove(level, {}).claims) {
      if (!claim.holds) FAIL_CHECK(claim.words << ": " << claim.objection);
    }
  }
}

TEST_CASE("every level is in one chapter, in the order of play") {
  std::size_t next = 0;
  for (const Chapter& chapter : chapters()) {
    CHECK_FALSE(chapter.title.empty());
    CHECK(chapter.first == next);
    CHECK(chapter.last >= chapter.first);
    next = chapter.last + 1;
  }
  CHECK(next == level_files().size());
}

TEST_CASE("the path leads from level 1 to level 23, and a side trip leads back to it") {
  std::vector<std::size_t> numbers;
  for (std::optional<std::size_t> place = 0; place; place = level_after(*place))
    numbers.push_back(*place + 1);
  CHECK(numbers == std::vector<std::size_t>{1, 2, 3, 4, 8, 9, 12, 16, 17, 23});
  CHECK(level_after(find_level("7").value()) == find_level("8"));
  CHECK(first_level_with_exercise() == find_level("2"));
}

// Version a3dc9fe printed each line: a level's number, its name, and the code of its solution.
TEST_CASE("published level numbers, names and codes still lead to the same boards") {
  std::ifstream lines(ACKBOARD_SOURCE_DIR "/tests/data/level-codes.txt");
  std::size_t count = 0;
  for (std::string number, name, code; lines >> number >> name >> code; ++count) {
    INFO(name);
    CHECK(find_level(number) == count);
    CHECK(find_level(name) == count);
    const auto decoded = decode_board(code);
    REQUIRE(decoded);
    CHECK(decoded->level.name == name);
    CHECK(decoded->changes == changes_between(decoded->level, decoded->level.solution.board));
  }
  CHECK(count == 23);
}

TEST_CASE("a level is found by its name and by its place") {
  CHECK(find_level("delivered-twice") == std::size_t{0});
  CHECK(find_level("1") == std::size_t{0});
  CHECK_FALSE(find_level("0"));
  CHECK_FALSE(find_level("1000"));
  CHECK_FALSE(find_level("01x"));
  CHECK(nearest_level("deliverd-twice") == "delivered-twice");
}

}  // namespace ackboard::level_list_test
