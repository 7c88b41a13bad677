// Board links that an earlier release made still open, and give the counts that they gave.
#include <cstdint>
#include <fstream>
#include <string>
#include <string_view>
#include <vector>

#include "gui/logic/board_link.hpp"
#include "tests/gui/driver.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::stored_links_test {
namespace {

std::vector<std::string> stored_codes() {
  std::ifstream file(ACKBOARD_SOURCE_DIR "/tests/compat/351f2bc/links.txt");
  std::vector<std::string> codes;
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with(kScenarioCodeStart)) codes.push_back(line);
  }
  return codes;
}

const Playback& opened(Driver& driver, const std::string& code) {
  driver.player.open("https://example.org/play.html#" + code);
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

}  // namespace ackboard::stored_links_test
