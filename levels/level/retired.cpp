#include "levels/level/retired.hpp"

#include <optional>
#include <string>

namespace ackboard {

Level read_retired_level(const RetiredLevelFile& file) {
  Level level = read_level(file.text).value();
  level.name = file.name;
  level.is_retired = true;
  return level;
}

std::vector<Level> levels_known_as(std::string_view name_or_place) {
  std::vector<Level> levels;
  if (const std::optional<std::size_t> at = find_level(name_or_place))
    levels.push_back(read_level(level_files()[*at].text).value());
  for (const RetiredLevelFile& file : retired_level_files()) {
    const bool matches = name_or_place == file.name || name_or_place == file.original_name ||
                         name_or_place == std::to_string(file.original_place);
    if (matches) levels.push_back(read_retired_level(file));
  }
  return levels;
}

}  // namespace ackboard
