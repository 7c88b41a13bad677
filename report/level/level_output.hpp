// Levels, and what is proved of them, for people and for programs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "io/json/json.hpp"
#include "io/text/layout.hpp"
#include "levels/level/changes.hpp"
#include "levels/level/proof.hpp"

namespace ackboard {

// What is not shown unless it is asked for.
struct LevelParts {
  std::size_t hint = 0;  // from 1; 0: none
  bool solution = false;
};

// The name, number, chapter, title, task and idea of a built-in level. A retired one has no number or
// chapter.
Json level_head_json(const Level& level);

std::string level_list_text(const Style& style);
Json level_list_json();

std::string level_text(const Level& level, const LevelParts& parts, const Style& style);

// A board of the level as a scenario file, which can be run, changed and judged.
std::string board_file_text(const Level& level, const Variant& board);
Json board_file_json(const Level& level, const Variant& board);

// Text uses the manual's names for keys. JSON reports keep the older ones.
enum class KeyNames : std::uint8_t { manual, report };

// "payments.prefetch: 3 -> 1", one for each change.
std::vector<std::string> change_words(const Level& level, const Changes& changes, KeyNames names);

// The board and the goals are a scenario of their own, which can be written to a file and run.
Json level_json(const Level& level, const LevelParts& parts);

// The verdict on all proofs, then failed checks and advice. Passed checks are listed only for a single level.
// proofs[n] is of levels[n]; an interrupt may have left the last levels without one.
std::string proofs_text(const std::vector<Level>& levels, const std::vector<Proof>& proofs,
                        const Style& style);

Json proof_json(const Level& level, const Proof& proof);

}  // namespace ackboard
