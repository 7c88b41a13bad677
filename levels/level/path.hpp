// The path is the short way through the game. Each other level is a side trip from the path's level before
// it.
#pragma once

#include <cstddef>
#include <optional>
#include <span>

namespace ackboard {

// Ascending places in level_files(), from the line "# Path:" of levels/data/levels.txt.
std::span<const std::size_t> path_levels();
bool is_on_path(std::size_t level);

// The path skips the side trips, and a side trip leads to the next number. Nothing at the end of either.
std::optional<std::size_t> level_after(std::size_t level);

// The level whose exercise follows the path.
std::size_t first_level_with_exercise();

}  // namespace ackboard
