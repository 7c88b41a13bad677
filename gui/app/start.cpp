#include "gui/app/start.hpp"

#include <imgui.h>

#include <csignal>
#include <cstdlib>
#include <expected>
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

// Fails if the picture cannot be written. A user who forgets the picture's name must not lose the scenario.
std::expected<void, std::string> check_picture_file(const CommandLine& line) {
  if (line.picture.empty()) return {};
  std::error_code failed;
  auto checked = check_writable(line.picture, FileKind::picture);
  if (!checked && line.what.empty() && std::filesystem::exists(line.picture, failed))
    checked.error() +=
        " " + say("To draw a scenario, name it first: ackboard-player SCENARIO --screenshot PICTURE");
  return checked;
}

int run(Player& player, const CommandLine& line) {
  if (const auto started = player.start(line); !started) return fail(started.error());
  if (!line.picture.empty()) {
    const auto written = write_picture(player, player.settings.width, player.settings.height, line.picture);
    return written ? 0 : fail(written.error(), kNotWritten);
  }
  const auto shown = show_in_window(player, player.settings.width, player.settings.height);
  return shown ? 0 : fail(shown.error());
}

}  // namespace

int start_player(int count, char** words) {
  // What cannot be written, or told to whoever reads it, is no reason to end with edits that are not saved.
  std::signal(SIGPIPE, SIG_IGN);
  std::signal(SIGXFSZ, SIG_IGN);
  use_language(system_language());
  const auto line = read_command_line({words + 1, words + count});
  if (!line) return fail(say("{1} (--help tells more)", {line.error()}));
  if (line->asks_for_help) {
    std::cout << command_line_help();
    return 0;
  }
  if (line->asks_for_version) {
    std::cout << "ackboard-player " ACKBOARD_VERSION "\n";
    return 0;
  }
  if (const auto checked = check_picture_file(*line); !checked) return fail(checked.error());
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
                !line->picture.empty());
    status = run(player, *line);
  }
  ImGui::DestroyContext();
  return status;
}

}  // namespace ackboard
