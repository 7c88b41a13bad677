// Board links that an earlier release made still open, and give the counts that they gave.
#include <algorithm>
#include <cstdint>
#include <fstream>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "gui/logic/board_link.hpp"
#include "tests/gui/driver.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/source_files.hpp"

namespace ackboard::stored_links_test {
namespace {

std::vector<std::string> stored_codes(const std::string& release = "351f2bc") {
  std::ifstream file(ACKBOARD_SOURCE_DIR "/tests/compat/" + release + "/links.txt");
  std::vector<std::string> codes;
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with(kScenarioCodeStart)) codes.push_back(line);
  }
  return codes;
}

const Playback& opened(Driver& driver, std::string_view code) {
  driver.player.open("https://example.org/play.html#" + std::string(code));
  REQUIRE(driver.player.session.boards() == 1);
  return driver.player.session.board(0).playback;
}

// Returns -1 if the run has no such value.
std::int64_t measured(const Playback& run, std::string_view name) {
  for (const MeasureResult& result : run.report().measures) {
    if (result.measure->name == name) return result.value.value_or(-1);
  }
  return -1;
}

}  // namespace

TEST_CASE("the stored link to a broken shop writes one row twice", "[player][links]") {
  Driver driver;
  const Playback& run = opened(driver, stored_codes().at(0));
  CHECK_FALSE(run.report().met);
  CHECK(measured(run, "duplicates") == 1);
  CHECK(measured(run, "lost_writes") == 0);
  CHECK(measured(run, "effects of effect") == 6);
  CHECK(measured(run, "effects of charge") == 5);
  CHECK(measured(run, "effects of request") == 5);
  CHECK(run.size() == 78);
  CHECK(run.end() == kStart + 1'014'500us);
}

TEST_CASE("the stored link to a fixed shop applies every effect once", "[player][links]") {
  Driver driver;
  const Playback& run = opened(driver, stored_codes().at(1));
  CHECK(run.report().met);
  CHECK(measured(run, "duplicates") == 0);
  CHECK(measured(run, "lost_writes") == 0);
  CHECK(measured(run, "effects of effect") == 5);
  CHECK(measured(run, "effects of charge") == 5);
  CHECK(measured(run, "effects of request") == 5);
  CHECK(run.size() == 107);
  CHECK(run.end() == kStart + 2434ms);
}

TEST_CASE("the stored playground links give their scenarios byte for byte", "[links]") {
  const std::vector<std::string> codes = stored_codes("63796bc5"),
                                 names{"link-broken.json", "link-fixed.json"};
  for (std::size_t at = 0; at < names.size(); ++at) {
    const SharedScenario shared = decode_scenario(codes.at(at)).value_or(SharedScenario{});
    CHECK(shared.variant == "inbox-and-version");
    CHECK(shared.text == testing::file_text(testing::source_path("tests/compat/63796bc5/in/" + names[at])));
  }
}

TEST_CASE("the stored links with entities and outcomes keep their text and still fail", "[player][links]") {
  const std::vector<std::string> codes = stored_codes("85360020"),
                                 names{"link-wallet.json", "link-saga.json"},
                                 variants{"read-then-write", "confirm-always"};
  for (std::size_t at = 0; at < names.size(); ++at) {
    const SharedScenario shared = decode_scenario(codes.at(at)).value_or(SharedScenario{});
    CHECK(shared.text == testing::file_text(testing::source_path("tests/compat/85360020/in/" + names[at])));
    Driver driver;
    driver.player.open("https://example.org/play.html#" + codes[at]);
    std::vector<std::string> failing;  // the player may show a second variant for comparison
    for (std::size_t board = 0; board < driver.player.session.boards(); ++board) {
      const Playback& run = driver.player.session.board(board).playback;
      if (!run.report().met) failing.push_back(run.variant().name);
    }
    CHECK(shared.variant == variants[at]);
    CHECK(std::ranges::count(failing, variants[at]) == 1);
  }
}

TEST_CASE("the stored links with statuses keep their text and their results", "[player][links]") {
  const std::vector<std::string> codes = stored_codes("eb20a547"), variants{"check-then-write", "guarded"};
  for (std::size_t at = 0; at < variants.size(); ++at) {
    const SharedScenario shared = decode_scenario(codes.at(at)).value_or(SharedScenario{});
    CHECK(shared.variant == variants[at]);
    CHECK(shared.text ==
          testing::file_text(testing::source_path("tests/compat/eb20a547/in/link-renewal.json")));
    Driver driver;
    driver.player.open("https://example.org/play.html#" + codes[at]);
    std::map<std::string, bool> is_met;
    for (std::size_t board = 0; board < driver.player.session.boards(); ++board) {
      const Playback& run = driver.player.session.board(board).playback;
      is_met[run.variant().name] = run.report().met;
    }
    CHECK(is_met.at(variants[at]) == (variants[at] == "guarded"));
  }
}

}  // namespace ackboard::stored_links_test
