#include "levels/level/path.hpp"

#include <algorithm>

#include "levels/level/level.hpp"

namespace ackboard {

bool is_on_path(std::size_t level) {
  return std::binary_search(path_levels().begin(), path_levels().end(), level);
}

std::optional<std::size_t> level_after(std::size_t level) {
  for (std::size_t next = level + 1; next < level_files().size(); ++next) {
    if (is_on_path(next) || !is_on_path(level)) return next;
  }
  return std::nullopt;
}

std::size_t first_level_with_exercise() {
  static const std::size_t kFirst =
      *std::find_if(path_levels().begin(), path_levels().end(), [](std::size_t level) {
        return built_in_level(level).lesson.at_work.value_or(Concept{}).has_exercise;
      });
  return kFirst;
}

}  // namespace ackboard
