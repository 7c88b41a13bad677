// The browser files that `ackboard page --out` copies.
#include <filesystem>
#include <fstream>
#include <string>

#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::page_files_test {

TEST_CASE("a page has a live demo only if the web build has finished") {
  const TemporaryFolder assets, site;
  const auto page = [&] {
    const Answer answer =
        ackboard_says({"page", std::string(ACKBOARD_SOURCE_DIR) + "/scenarios/mini-board.json", "--assets",
                       assets.path().string(), "--out", site.path().string()});
    REQUIRE(answer.status == 0);
    return answer.error;
  };
  std::ofstream(assets.file("runner.wasm")) << "engine";
  CHECK(contains(page(), "no live demo"));
  CHECK_FALSE(contains(file_text(site.file("index.html")), "./ackboard.js"));
  CHECK_FALSE(std::filesystem::exists(site.file("runner.wasm")));

  std::ofstream(assets.file("ackboard.js")) << "loader";
  CHECK(page().empty());
  CHECK(contains(file_text(site.file("index.html")), "./ackboard.js"));
  CHECK(std::filesystem::exists(site.file("runner.wasm")));
}

}  // namespace ackboard::testing::page_files_test
