#include "gui/logic/retired_progress.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "levels/level/board_code.hpp"
#include "levels/level/retired.hpp"

namespace ackboard {
namespace {

bool is_code_of(const std::string& code, const RetiredLevelFile& file) {
  const auto decoded = decode_board(code);
  return decoded && decoded->level.name == file.name;
}

// Removes from `entry` what belongs to the retired level, and returns it. Nothing if there is no such thing.
std::optional<LevelProgress> take_retired(LevelProgress& entry, const RetiredLevelFile& file) {
  LevelProgress taken;
  for (std::size_t star = 0; star < kStars; ++star) {
    if (!entry.best[star] || !is_code_of(entry.best[star]->code, file)) continue;
    taken.best[star] = std::exchange(entry.best[star], std::nullopt);
    taken.stars.won[star] = entry.stars.won[star];
  }
  if (entry.board) {
    const std::vector<Level> levels = levels_known_as(file.original_name);
    const auto owner = std::find_if(levels.begin(), levels.end(),
                                    [&](const Level& level) { return has_parts_of(level, *entry.board); });
    if (owner != levels.end() && owner->name == file.name)
      taken.board = std::exchange(entry.board, std::nullopt);
  }
  if (taken.stars.count() == 0 && !taken.board) return std::nullopt;
  taken.predicted = entry.predicted;
  taken.saw_solution = entry.saw_solution;
  return taken;
}

}  // namespace

void separate_retired_progress(Progress& progress) {
  Progress retired;
  for (const RetiredLevelFile& file : retired_level_files()) {
    const auto entry = progress.levels.find(file.original_name);
    if (file.name == file.original_name || entry == progress.levels.end()) continue;
    std::optional<LevelProgress> taken = take_retired(entry->second, file);
    if (!taken) continue;
    const auto own = progress.levels.find(file.name);
    if (!taken->board && own != progress.levels.end()) taken->board = own->second.board;
    retired.levels[std::string(file.name)] = std::move(*taken);
  }
  add(progress, retired);
}

}  // namespace ackboard
