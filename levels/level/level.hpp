// Levels: scenarios that a person solves. A level is a scenario file with one member more, "level", which
// says what it teaches, what may be changed and what counts as solved.
//
//   const auto read = read_level(level_files()[0].text);
//   show(read->lesson.story, read->untouched.board);
//
// The board of the file is the one that the player finds. Its variants are "untouched", "solution", and the
// answers that people try, so `ackboard run` shows them side by side.
#pragma once

#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "io/document/document.hpp"
#include "io/scenario/scenario.hpp"
#include "io/scenario/scenario_file.hpp"
#include "levels/level/lesson.hpp"

namespace ackboard {

struct Level {
  std::string name;  // how the level is known, wherever it stands in the list
  std::string summary;
  std::uint64_t seed = 1;
  Lesson lesson;
  Variant untouched;  // `document` is what a player starts from
  Variant solution;
  std::vector<Variant> answers;  // in the order of lesson.answers
  // The name in its file, which codes and reports carry. It differs from `name` only for a retired level
  // whose name a current level has taken over.
  std::string original_name;
  bool is_retired = false;
};

// Fails with at least one problem, sorted by place, and never throws on bad input.
std::expected<Level, std::vector<Problem>> read_level(std::string_view text);

// Reads a file as a scenario. If it is a level, errors in its member "level" are reported too.
std::expected<Scenario, std::vector<Problem>> read_scenario_or_level(std::string_view text,
                                                                     ReadOptions options);
// Calls read_scenario_or_level() on a text in any encoding. `file` is a path, or "-" for standard input.
ScenarioFile scenario_of_text(const std::string& file, std::string text, const ReadOptions& options);

// The levels that are built in, in the order of play. They are part of the program: nothing is read from a
// file system. levels/data/levels.txt gives the order and the chapters.

struct LevelFile {
  std::string_view name;  // of the level, and of its file without ".json"
  std::string_view text;  // for read_level()
};

std::span<const LevelFile> level_files();

// Levels that follow each other under one title. Each level is in one chapter.
struct Chapter {
  std::string_view title;
  std::size_t first, last;  // places in level_files(), both included
};

std::span<const Chapter> chapters();
const Chapter& chapter_of(std::size_t level);  // its place in level_files()

// The index of a current level by its name, or by its place in the list, from "1". Nothing if there is no
// such level.
std::optional<std::size_t> find_level(std::string_view name_or_place);

// The name that is nearest to a wrong one; empty if none is near.
std::string nearest_level(std::string_view wrong);

// The built-in level at that index, which a test has read.
Level built_in_level(std::size_t at);

}  // namespace ackboard
