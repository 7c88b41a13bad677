// Nothing of the user's is lost: how the command writes files, and what it leaves alone.
#include "io/files/whole_file.hpp"

#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::whole_file_test {
namespace {

namespace fs = std::filesystem;

const std::string kOld =
    R"({"version": 1, "name": "old", "summary": "Found by ackboard search: old.", "board": {}})";

void put(const fs::path& file, const std::string& text) { std::ofstream(file, std::ios::binary) << text; }

// A search that finds a break at once and writes it to `out`, in that folder.
Answer search_in(const TemporaryFolder& folder, const std::string& out, const std::string& before = "",
                 const std::string& scenario = "'" + mini_board() + "'") {
  return shell_says("cd '" + folder.path().string() + "'; " + before + " \"$ACKBOARD\" search " + scenario +
                    " --variant every-delivery --faults 1 --out " + out);
}

std::ptrdiff_t files_in(const TemporaryFolder& folder) {
  const fs::directory_iterator files(folder.path());
  return std::distance(begin(files), end(files));
}

bool is_counterexample(const std::string& file) {
  return contains(file_text(file), "Found by ackboard search");
}

}  // namespace

TEST_CASE("a counterexample that cannot be written leaves the old one as it was") {
  const TemporaryFolder folder;
  put(folder.file("k.json"), kOld);
  const Answer answer = search_in(folder, "k.json", "ulimit -f 0;");
  CHECK(answer.status == 4);
  CHECK(says(answer.out, "k.json cannot be written: File too large."));
  CHECK(file_text(folder.file("k.json")) == kOld);
  CHECK(files_in(folder) == 1);
}

TEST_CASE("output that a limit cuts off is status 4 too") {
  const TemporaryFolder folder;
  const std::string line = "cd '" + folder.path().string() + "'; ulimit -f 0; \"$ACKBOARD\" catalog > out";
  CHECK(shell_says(line).status == 4);
}

TEST_CASE("a counterexample goes where a link points, also if nothing is there yet") {
  const TemporaryFolder folder;
  fs::create_directory(folder.path() / "far");
  fs::create_symlink("far/second.json", folder.path() / "l.json");
  fs::create_symlink("target.json", folder.path() / "far/second.json");
  for (int round = 0; round < 2; ++round) {
    CHECK(search_in(folder, "l.json").status == 1);
    CHECK(fs::is_symlink(folder.path() / "l.json"));
    CHECK(fs::is_symlink(folder.path() / "far/second.json"));
    CHECK(is_counterexample(folder.file("far/target.json")));
    put(folder.file("far/target.json"), kOld);
  }
  fs::create_symlink("round.json", folder.path() / "round.json");
  CHECK(search_in(folder, "round.json").status == 4);
  CHECK(fs::is_symlink(folder.path() / "round.json"));
}

TEST_CASE("a file keeps its rights when it is written anew, and a new one has the usual") {
  const TemporaryFolder folder;
  const auto rights = [&](const char* name) {
    return static_cast<unsigned>(fs::status(folder.path() / name).permissions());
  };
  put(folder.file("mine.json"), kOld);
  fs::permissions(folder.path() / "mine.json", fs::perms{0600});
  CHECK(search_in(folder, "mine.json", "umask 022;").status == 1);
  CHECK(is_counterexample(folder.file("mine.json")));
  CHECK(rights("mine.json") == 0600U);
  CHECK(search_in(folder, "new.json", "umask 027;").status == 1);
  CHECK(rights("new.json") == 0640U);
}

TEST_CASE("a search does not overwrite its own scenario, whatever way it came") {
  const TemporaryFolder folder;
  const std::string text = file_text(mini_board());
  put(folder.file("in.json"), text);
  fs::create_symlink("in.json", folder.path() / "link.json");
  for (const char* scenario : {"in.json", "link.json", "- < in.json", "/dev/stdin < in.json"}) {
    const Answer answer = search_in(folder, "in.json", "", scenario);
    CHECK(answer.status == 2);
    CHECK(says(answer.out, "--out would overwrite the scenario; give the counterexample another name."));
  }
  CHECK(search_in(folder, "in.json", "cat in.json |", "-").status == 2);
  CHECK(file_text(folder.file("in.json")) == text);
}

TEST_CASE("a search overwrites counterexamples and empty files only") {
  const TemporaryFolder folder;
  for (const std::string text :
       {"notes", "\x89PNG\r\n\x1A\n", R"({"name": "a-package"})", R"({"version": 1, "levels": {}})",
        R"({"version": 1, "board": {)", R"({"version": 1, "name": "own", "board": {}})"}) {
    put(folder.file("notes"), text);
    const Answer answer = search_in(folder, "notes");
    CHECK(answer.status == 2);
    CHECK(says(answer.out, "--out notes exists and was not written by a search; choose another name."));
    CHECK(file_text(folder.file("notes")) == text);
  }
  for (const std::string& text : {std::string(), kOld, "// with a comment\n" + kOld}) {
    put(folder.file("notes"), text);
    CHECK(search_in(folder, "notes").status == 1);
    CHECK(is_counterexample(folder.file("notes")));
  }
}

TEST_CASE("a pipe is refused at once, and a device ends as it should") {
  const TemporaryFolder folder;
  const Answer pipe = search_in(folder, "f", "mkfifo f; timeout 20");
  CHECK(pipe.status == 2);
  CHECK(says(pipe.out, "--out f is not a regular file; choose another name."));
  CHECK(search_in(folder, "/dev/fd/3 3>&1").status == 2);
  CHECK(search_in(folder, "/dev/stdout").status == 2);
  CHECK(search_in(folder, "/dev/null").status == 1);
  CHECK(fs::is_character_file("/dev/null"));
  if (!fs::exists("/dev/full")) SKIP_TEST("there is no /dev/full");
  const Answer full = search_in(folder, "/dev/full");
  CHECK(full.status == 4);
  CHECK(says(full.out, "/dev/full cannot be written: No space left on device."));
}

TEST_CASE("a link that was planted where a temporary file was expected is not written through") {
  const TemporaryFolder folder;
  put(folder.file("victim"), "precious");
  const std::string expected = folder.file("mine.json") + "." + std::to_string(::getpid()) + ".new";
  fs::create_symlink("victim", expected);
  CHECK(write_whole_file(folder.file("mine.json"), kOld, FileKind::scenario));
  CHECK(file_text(folder.file("mine.json")) == kOld);
  CHECK(file_text(folder.file("victim")) == "precious");
}

}  // namespace ackboard::testing::whole_file_test
