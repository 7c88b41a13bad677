// The work of a frame with 10,000 messages in flight. A test counts vertices; `./dev bench --frame` prints
// the time.
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <ctime>
#include <vector>

#include "tests/gui/driver.hpp"
#include "tests/gui/open_board.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::frame_time_test {

void play_busy_board(Driver& driver) {
  driver.player.ui.records = false;
  driver.player.open_text(R"({
    "version": 1, "name": "busy",
    "board": {
      "users": {"kind": "users", "jobs": 60000, "arrivals": "every 100 us", "confirms": false},
      "broker": {"kind": "broker"},
      "payments": {"kind": "payment_provider", "handling_time": "0 s"}
    },
    "links": [
      {"from": "users", "to": "broker", "protocol": "http2", "rtt": "2 s"},
      {"from": "broker", "to": "payments", "protocol": "http2", "rtt": "0 s"}
    ],
    "goals": {"duplicates": "none"}
  })",
                          "busy.json");
  REQUIRE(driver.player.session.is_open());
  driver.player.session.cursor().go_to(kStart + 3s);
  driver.frames(3);
  REQUIRE(flights_at(driver.player.session.board(0).flights, driver.player.session.cursor().now()) >= 10'000);
  driver.player.session.cursor().clock().set_speed(0.1);
  driver.player.session.cursor().clock().play();
}

TEST_CASE("a frame with 10,000 messages on their way draws few vertices for each", "[player][frame][large]") {
  Driver driver;
  play_busy_board(driver);
  driver.frame();
  // Each message is a square of four vertices. A numbered circle would have dozens.
  CHECK(ImGui::GetDrawData()->TotalVtxCount > 4 * 10'000);
  CHECK(ImGui::GetDrawData()->TotalVtxCount < 8 * 10'000);
}

TEST_CASE("print the median processor time of a frame", "[.frame-time]") {
  Driver driver;
  play_busy_board(driver);
  std::vector<double> times;
  for (int frame = 0; frame < 60; ++frame) {
    const std::clock_t before = std::clock();
    driver.frame();
    times.push_back(static_cast<double>(std::clock() - before) / CLOCKS_PER_SEC);
  }
  std::ranges::sort(times);
  std::printf("a frame with %zu messages: %.2f ms\n",
              flights_at(driver.player.session.board(0).flights, driver.player.session.cursor().now()),
              times[times.size() / 2] * 1e3);
}

}  // namespace ackboard::frame_time_test
