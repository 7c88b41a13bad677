#include "gui/app/start.hpp"

#include <imgui.h>

#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <string>
#include <system_error>

#include "gui/app/picture.hpp"
#include "gui/app/window.hpp"
#include "gui/logic/command_line.hpp"
#include "gui/logic/texts.hpp"
#include "gui/views/player.hpp"
#include "io/files/whole_file.hpp"
#include "io/text/quoted_text.hpp"

namespace ackboard {
namespace {

// As `ackboard` has them.
constexpr int kBadInput = 2;
constexpr int kNotWritten = 4;

int fail(const std::string& sentence, int status = kBadInput) {
  std::cerr << "ackboard-player: " << printable(sentence) << "\n";
  return status;
}

// Where files of this program belong by the XDG rules; empty if neither the variable nor HOME is set.
std::filesystem::path folder_by(const char* variable, const char* below_home) {
  const char* stated = std::getenv(variable);  // NOLINT(concurrency-mt-unsafe)
  if (stated != nullptr && stated[0] == '/') return std::filesystem::path(stated) / "ackboard";
  const char* home = std::getenv("HOME");  // NOLINT(concurrency-mt-unsafe)
  return home != nullptr && home[0] != '\0' ? std::filesystem::path(home) / below_home / "ackboard"
                                            : std::filesystem::path{};
}

// By the rules of POSIX; empty if none of them says it.
std::string system_language() {
  for (const char* variable : {"LC_ALL", "LC_MESSAGES", "LANG"}) {
    const char* stated = std::getenv(variable);  // NOLINT(concurrency-mt-unsafe)
    if (stated != nullptr && stated[0] != '\0') return stated;
  }
  return {};
}

// Before anything is drawn; most of all who forgets the picture's name must keep the scenario.
std::string refusal_to_draw(const CommandLine& line) {
  std::error_code failed;
  std::string refusal =
      line.picture.empty() ? "" : check_writable(line.picture, FileKind::picture).error_or("");
  if (!refusal.empty() && line.what.empty() && std::filesystem::exists(line.picture, failed))
    refusal += " " + say("To draw a scenario, name it first: ackboard-player SCENARIO --screenshot PICTURE");
  return refusal;
}

int run(Player& player, const CommandLine& line) {
  if (const std::string fault = player.start(line); !fault.empty()) return fail(fault);
  if (!line.picture.empty()) {
    const std::string fault =
        write_picture(player, player.settings.width, player.settings.height, line.picture);
    return fault.empty() ? 0 : fail(fault, kNotWritten);
  }
  const std::string fault = show_in_window(player, player.settings.width, player.settings.height);
  return fault.empty() ? 0 : fail(fault);
}

}  // namespace

int start_player(int count, char** words) {
  // What cannot be written, or told to whoever reads it, is no reason to end with edits that are not saved.
  std::signal(SIGPIPE, SIG_IGN);
  std::signal(SIGXFSZ, SIG_IGN);
  use_language(system_language());
  const ReadCommandLine read = read_command_line({words + 1, words + count});
  if (!read.fault.empty()) return fail(say("{1} (--help tells more)", {read.fault}));
  if (read.line.asks_for_help) {
    std::cout << command_line_help();
    return 0;
  }
  if (read.line.asks_for_version) {
    std::cout << "ackboard-player " ACKBOARD_VERSION "\n";
    return 0;
  }
  if (const std::string refusal = refusal_to_draw(read.line); !refusal.empty()) return fail(refusal);
  ImGui::CreateContext();
  ImGui::GetIO().IniFilename = nullptr;
  int status = 0;
  {
    Player player;
    player.system_language = system_language();
    if (const char* url = std::getenv("ACKBOARD_PLAYER_URL"))  // NOLINT(concurrency-mt-unsafe)
      player.player_url = url;
    // A picture shows what there is and changes nothing.
    player.load(folder_by("XDG_CONFIG_HOME", ".config"), folder_by("XDG_DATA_HOME", ".local/share"),
                !read.line.picture.empty());
    status = run(player, read.line);
  }
  ImGui::DestroyContext();
  return status;
}

}  // namespace ackboard
