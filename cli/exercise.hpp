// Writes a level's exercise: a small broken consumer, with the settings for `ackboard try`.
#pragma once

#include <expected>
#include <string>
#include <vector>

#include "cli/console.hpp"
#include "verdict/exit_status.hpp"

namespace ackboard {

struct ExerciseArguments {
  std::string level;
  std::string language = "python";  // or "node"
  std::string folder{};             // empty: named after the level and the language
  bool solution = false;
};

// The levels that have an exercise, one on each line.
std::string exercise_list();

// Fails if no level of this name has an exercise.
std::expected<void, std::string> check_exercise(const std::string& level);
// The line that follows a pass. `command` started the consumer, and shows its language.
std::string solved_text(const std::string& level, const std::vector<std::string>& command);

// Writes nothing if one of the files exists.
ExitStatus write_exercise(const ExerciseArguments& arguments, Console& console);

}  // namespace ackboard
