// What happens to a file that is already there when a command writes a report or a repair.
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "io/files/backup.hpp"
#include "io/files/whole_file.hpp"
#include "io/json/json.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::report_files_test {

TEST_CASE("a file that is read as a baseline can be replaced") {
  const TemporaryFolder folder;
  const std::string file = folder.file("known.json"),
                    report = ackboard_says({"run", mini_board(), "--format=json"}).out;
  const std::string sorted = nlohmann::json::parse(report).dump();
  for (const std::string& text : {sorted, "\xEF\xBB\xBF" + sorted, "// accepted in review\n" + report}) {
    std::ofstream(file) << text;
    REQUIRE(ackboard_says({"run", mini_board(), "--baseline", file}).status == 0);
    CHECK(ackboard_says({"run", mini_board(), "--report", "json=" + file}).status == 0);
    CHECK(read_whole_file(file) == report);
  }
}

TEST_CASE("an unfinished report does not replace a finished one without a copy") {
  const TemporaryFolder folder;
  const std::string file = folder.file("known.json");
  const std::string finished = R"({"engine": "ackboard 1", "status": 1, "for_baseline": {}})";
  const std::string unfinished =
      GENERATE(R"({"engine": "ackboard 1", "status": 130})", R"({"engine": "ackboard 1", "status": 5})",
               R"({"engine": "ackboard 1", "status": 1, "for_baseline": null})");
  std::size_t copies = 0;
  const Backups backups([&copies](const auto&, std::string_view, const auto&) { ++copies; });
  for (const std::string& text : {finished + " ", finished, unfinished, unfinished + " ", finished})
    REQUIRE(write_whole_file(file, text, FileKind::report));
  CHECK(copies == 1);
  CHECK(read_whole_file(file + ".replaced-1") == finished);
}

TEST_CASE("of two processes that create one file, the second is refused") {
  const TemporaryFolder folder;
  const std::string file = folder.file("same.json"), first = R"({"board": {"a": {}}})";
  CHECK(write_whole_file(file, first, FileKind::scenario, Authorship::created));
  CHECK(contains(
      write_whole_file(file, R"({"board": {}})", FileKind::scenario, Authorship::created).error_or({}),
      "File exists"));
  CHECK(read_whole_file(file) == first);
  CHECK(std::distance(std::filesystem::directory_iterator(folder.path()), {}) == 1);
}

TEST_CASE("a broken link in place of an output folder is reported as missing") {
  const TemporaryFolder folder;
  std::filesystem::create_symlink("nowhere", folder.file("out"));
  CHECK(says(ackboard_says({"page", mini_board(), "--out", folder.file("out")}).error, "No such file"));
}

TEST_CASE("a folder that may not be created is reported as that, and not as missing") {
  const TemporaryFolder folder;
  REQUIRE(::chmod(folder.path().c_str(), 0555) == 0);
  // Root may write anywhere, so it gives up that capability first.
  const std::string program =
      ::geteuid() == 0 ? "setpriv --bounding-set -dac_override $ACKBOARD" : "$ACKBOARD";
  const std::string place = folder.file("new/out");
  for (const std::string& arguments :
       {" run " + mini_board() + " --report html=" + place + "/r.html",
        " page " + mini_board() + " --out " + place,
        " import " + source_path("tests/data/blind-spots/delayed.yaml") + " --out " + place}) {
    INFO(arguments);
    CHECK(says(shell_says(program + arguments).out, "Permission denied"));
  }
  // A search creates no folder.
  CHECK(says(shell_says(program + " search " + mini_board() + " --out " + place).out, "No such file"));
}

}  // namespace ackboard::testing::report_files_test
