// A scenario with the text and the name that it came with, or the errors in it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"

namespace ackboard {

// More than a scenario will ever have; keeps a wrong file (/dev/zero, a disk image) from filling the memory.
inline constexpr std::size_t kLargestInput = std::size_t{64} << 20;

// A scenario, read and validated.
struct ScenarioFile {
  std::string file;                  // as given: a path or "-"
  std::string name;                  // for people
  std::string text;                  // empty if it could not be read
  std::optional<Scenario> scenario;  // there exactly if there are no problems
  std::vector<Problem> problems;
};

// An input that cannot be used.
struct InputError {
  std::vector<Problem> problems;
  std::optional<std::string> file{};  // as given; empty for an error in the arguments, which has one problem
  std::string name{}, text{};         // of the file, for showing the place of each problem
};

inline InputError argument_error(const std::string& message, const std::string& nearest = {}) {
  return {{{{}, "", message, nearest}}};
}

inline InputError error_in(const ScenarioFile& file, const std::vector<Problem>& problems) {
  return {problems, file.file, file.name, file.text};
}

inline Problem too_little_memory() {
  return {{}, "", "There is not enough memory for this scenario; try fewer jobs.", ""};
}

}  // namespace ackboard
