// What a command was given to read.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/terminal.hpp"
#include "io/scenario/scenario.hpp"

namespace ackboard {

// More than a scenario will ever have; keeps a wrong file (/dev/zero, a disk image) from filling the memory.
inline constexpr std::size_t kLargestInput = std::size_t{64} << 20;

struct Input {
  std::string name;                 // for people: the file, or "standard input"
  std::optional<std::string> text;  // nothing if it could not be read
  std::string fault;                // then why: "no such file or directory"
};

// A file, or standard input for "-".
Input read_input(const std::string& file, Console& console);

// A scenario, read and validated.
struct ScenarioFile {
  std::string file;                  // as given: a path or "-"
  std::string name;                  // for people
  std::string text;                  // empty if it could not be read
  std::optional<Scenario> scenario;  // there exactly if there are no problems
  std::vector<Problem> problems;
};

// What was given, with the scenarios of each folder, and of the folders in it, in its place.
struct GivenFiles {
  std::vector<std::string> files;
  std::vector<std::string> others{};  // JSON files of the folders that are no scenarios
  std::vector<std::string> empty{};   // folders without a scenario, or that cannot be read
  bool has_folder = false;
};
GivenFiles files_of(const std::vector<std::string>& given);

ScenarioFile scenario_of_text(const std::string& file, std::string text, const ReadOptions& options);
ScenarioFile read_scenario_file(const std::string& file, const ReadOptions& options, Console& console);

}  // namespace ackboard
