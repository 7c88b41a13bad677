// What a command was given to read.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/console.hpp"
#include "io/scenario/scenario.hpp"
#include "io/scenario/scenario_file.hpp"
#include "levels/level/level.hpp"
#include "verdict/exit_status.hpp"

namespace ackboard {

struct Input {
  std::string name;                     // for people: the file, or "standard input"
  std::optional<std::string> text;      // nothing if it could not be read
  std::string fault;                    // then why: "no such file or directory"
  std::optional<Problem> wrong_byte{};  // set if it could not be decoded; `fault` says the same
};

inline Problem unreadable(const Input& input) {
  return input.wrong_byte.value_or(Problem{{}, "", "The file cannot be read: " + input.fault + ".", ""});
}

// Prints the error, on standard output if the format is JSON. All three return ExitStatus::bad_input.
ExitStatus report_error(const InputError& error, Format format, Console& console);
ExitStatus report_problems(const ScenarioFile& file, const std::vector<Problem>& problems, Format format,
                           Console& console);
// For an error in the arguments. `nearest` is the name that may have been meant, or empty.
ExitStatus report_bad_input(const std::string& message, const std::string& nearest, Format format,
                            Console& console);

// A file, or standard input for "-".
Input read_input(const std::string& file, Console& console);
// Like read_input(), without converting the text to UTF-8.
Input read_bytes(const std::string& file, Console& console);

// What was given, with the scenarios of each folder, and of the folders in it, in its place.
struct GivenFiles {
  std::vector<std::string> files;
  std::vector<std::string> others{};  // JSON files of the folders that are no scenarios
  std::vector<std::string> empty{};   // folders without a scenario, or that cannot be read
  bool has_folder = false;
};
GivenFiles files_of(const std::vector<std::string>& given);

ScenarioFile read_scenario_file(const std::string& file, const ReadOptions& options, Console& console);

// The text from which an error may quote a line. It is empty for a file with options of `try`, which can be
// secret.
std::string_view quotable_text(std::string_view text);

}  // namespace ackboard
