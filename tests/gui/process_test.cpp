// The built player as a process: what it writes and what it leaves alone, and what reaches the terminal.
#include <sys/wait.h>

#include <array>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <string>

#include "io/files/whole_file.hpp"
#include "io/text/quoted_text.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/this_build.hpp"

namespace ackboard::process_test {
namespace {

struct Said {
  int status = 0;
  std::string words;  // both streams
};

// In the folder, which has the settings and the progress too, and without a display. $PLAYER is the player.
Said said_in(const TemporaryFolder& folder, const std::string& line) {
  const std::string whole = "cd '" + folder.path().string() +
                            "'; export XDG_CONFIG_HOME=\"$PWD\" XDG_DATA_HOME=\"$PWD\"; "
                            "unset DISPLAY WAYLAND_DISPLAY; PLAYER='" +
                            kPlayerPath + "'; exec 2>&1; " + line;
  FILE* pipe = ::popen(whole.c_str(), "r");
  REQUIRE(pipe != nullptr);
  Said said;
  std::array<char, 4096> block{};
  while (const std::size_t count = std::fread(block.data(), 1, block.size(), pipe))
    said.words.append(block.data(), count);
  const int status = ::pclose(pipe);
  said.status = WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
  return said;
}

void put(const std::filesystem::path& file, const std::string& text) {
  std::filesystem::create_directories(file.parent_path());
  std::ofstream(file, std::ios::binary) << text;
}

std::string mini_board() { return read_whole_file(ACKBOARD_SOURCE_DIR "/scenarios/mini-board.json").value(); }

// The line breaks are the player's own.
bool steers_terminal(std::string words) {
  std::erase(words, '\n');
  return printable(words) != words;
}

}  // namespace

TEST_CASE("a picture never replaces a scenario, and the player says what to do", "[player][process]") {
  const TemporaryFolder folder;
  put(folder.path() / "mine.json", mini_board());
  const Said forgotten = said_in(folder, "\"$PLAYER\" --screenshot mine.json");
  CHECK(forgotten.status == 2);
  CHECK(forgotten.words ==
        "ackboard-player: mine.json exists and is not a PNG image; choose another name. To draw a scenario, "
        "name "
        "it first: ackboard-player SCENARIO --screenshot PICTURE\n");
  const Said same = said_in(folder, "\"$PLAYER\" mine.json --screenshot mine.json");
  CHECK(same.status == 2);
  CHECK(same.words == "ackboard-player: mine.json exists and is not a PNG image; choose another name.\n");
  CHECK(read_whole_file(folder.path() / "mine.json") == mini_board());
}

TEST_CASE("a picture that cannot be written leaves the old one as it was", "[player][process][picture]") {
  const TemporaryFolder folder;
  const std::string old = "\x89PNG\r\n\x1A\n and more";
  put(folder.path() / "mine.png", old);
  CHECK(said_in(folder, "ulimit -f 0; \"$PLAYER\" 1 --screenshot mine.png").status == 4);
  CHECK(read_whole_file(folder.path() / "mine.png") == old);
  CHECK(said_in(folder, "\"$PLAYER\" 1 --screenshot /dev/full").status == 4);
}

TEST_CASE("nothing of a file, an argument or the settings steers the terminal", "[player][process]") {
  const TemporaryFolder folder;
  const std::string evil =
      "\x1B]0;evil\x07 \xC2\x9B"
      "31m \xE2\x80\xAE";
  std::string text = mini_board();
  const std::string name = "\"id-check\"";
  text.replace(text.find(name), name.size(), R"("\u001b]0;evil\u0007 \u009b31m \u202e")");
  put(folder.path() / "evil.json", text);
  put(folder.path() / "ackboard/player.conf", "theme = " + evil + "\n");
  for (const std::string& words :
       {std::string("evil.json --variant x"), "'" + evil + "'", "evil.json --variant '" + evil + "'",
        "--at '" + evil + "'", "--theme '" + evil + "'", "'--" + evil + "'",
        "--screenshot '" + evil + "/x'"}) {
    const Said said = said_in(folder, "\"$PLAYER\" " + words);
    INFO(said.words);
    CHECK(said.status == 2);
    CHECK(said.words.find("evil") != std::string::npos);
    CHECK_FALSE(steers_terminal(said.words));
  }
}

TEST_CASE("without a display the player says so in one line", "[player][process]") {
  const Said said = said_in(TemporaryFolder(), "unset XDG_RUNTIME_DIR; \"$PLAYER\"");
  CHECK(said.status == 2);
  CHECK(said.words.starts_with("ackboard-player: There is no display, because neither DISPLAY nor"));
  CHECK(said.words.find('\n') + 1 == said.words.size());
}

TEST_CASE("progress that was set aside is told on standard error", "[player][process]") {
  const TemporaryFolder folder;
  put(folder.path() / "ackboard/progress.json", "{");
  const Said said = said_in(folder, "\"$PLAYER\" 1");  // there is no display
  CHECK(said.words.find("Your progress is damaged; it is kept as ") != std::string::npos);
  CHECK(read_whole_file(folder.path() / "ackboard/progress.json.damaged-1") == "{");
}

}  // namespace ackboard::process_test
