// Writes a level's exercise: a small broken consumer, with the settings for `ackboard try`.
#pragma once

#include <string>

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

// Writes nothing if one of the files exists.
ExitStatus write_exercise(const ExerciseArguments& arguments, Console& console);

}  // namespace ackboard
