// The command line of ackboard-player.
#pragma once

#include <expected>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/time.hpp"

namespace ackboard {

// What is shown besides the board, in a picture or at the start.
inline constexpr std::string_view kViews =
    "board, compare, log, story, faults, levels, settings, keys, search, counterexample, editor";

struct CommandLine {
  std::string what;           // a file, or the name or the place of a level; empty: the first stop or the map
  std::optional<Time> at;     // --at 2.5s
  bool at_break = false;      // --at break
  std::string variant;        // --variant
  int width = 0, height = 0;  // --size; 0: as the settings say
  std::optional<double> scale;    // --scale
  std::string theme;              // --theme
  std::filesystem::path picture;  // --screenshot
  std::string view;               // --view
  bool asks_for_help = false;
  bool asks_for_version = false;
};

// Values by option name, without the dashes. "what" is the positional argument.
using OptionValues = std::map<std::string, std::string>;
// Fails with one sentence about the first option that is wrong.
std::expected<CommandLine, std::string> read_options(const OptionValues& given);

std::expected<CommandLine, std::string> read_command_line(const std::vector<std::string>& words);
std::string command_line_help();

}  // namespace ackboard
