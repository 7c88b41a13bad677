// Retired levels: levels of an earlier release that were removed or redesigned. They stay built in, so that
// stored codes, answers and progress still work. levels/data/levels.txt lists them.
#pragma once

#include <cstddef>
#include <span>
#include <string_view>
#include <vector>

#include "levels/level/level.hpp"

namespace ackboard {

struct RetiredLevelFile {
  std::string_view name;           // unique among all built-in levels: "poison-v1"
  std::string_view original_name;  // what its release called it; a current level may have that name now
  std::size_t original_place;      // in the list of its release, from 1
  std::string_view text;
};

std::span<const RetiredLevelFile> retired_level_files();

Level read_retired_level(const RetiredLevelFile& file);

// Every built-in level that has or had this name or place: the current one first, then retired ones.
std::vector<Level> levels_known_as(std::string_view name_or_place);

}  // namespace ackboard
