// ackboard play: starts the player, which is a program of its own because it needs a display.
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <string>
#include <system_error>
#include <vector>

#include "cli/commands/command.hpp"
#include "cli/input.hpp"

namespace ackboard {
namespace {

// Replaces this process with the player beside it, or else with the one on PATH. Returns only if it cannot.
ExitStatus start_player(std::vector<std::string> arguments, Console& console) {
  std::string player = "ackboard-player";
  std::error_code failed;
  const std::filesystem::path beside =
      std::filesystem::read_symlink("/proc/self/exe", failed).replace_filename(player);
  if (!failed && is_there(beside)) player = beside.string();
  std::vector<char*> words{player.data()};
  for (std::string& argument : arguments) words.push_back(argument.data());
  words.push_back(nullptr);
  ::execvp(player.c_str(), words.data());
  const std::string reason =
      errno == ENOENT
          ? "it is not installed. The .deb package has it, and `./dev play` builds it in a checkout"
          : std::strerror(errno);
  return report_bad_input("cannot start " + player + ": " + reason, "", Format::text, console);
}

CommandAction declare_play(CLI::App& app) {
  app.prefix_command();
  app.footer(
      "All arguments go to ackboard-player, whose --help lists them.\n\n"
      "Examples:\n"
      "  ackboard play\n"
      "  ackboard play scenarios/mini-board.json");
  return [&app](Console& console) { return start_player(app.remaining(), console); };
}

}  // namespace

extern const Command play_command;
const Command play_command{"play", "Play the levels, or watch a scenario, in the graphical player",
                           declare_play};

}  // namespace ackboard
