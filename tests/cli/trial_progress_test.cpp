#include "cli/progress.hpp"
#include "tests/support/catch.hpp"

TEST_CASE("a trial's progress estimates the time left, and its bar never shrinks") {
  using namespace std::chrono_literals;
  ackboard::TrialProgress progress;
  CHECK(progress.text(0, 0, 5s) == "[....................] baseline run without faults, 5 s");
  CHECK(progress.text(10, 20, 14500ms) ==
        "[##########..........] fault 11 of about 20, 14 s, about 10 s left");
  CHECK(progress.text(20, 200, 25s) ==
        "[##########..........] fault 21 of about 200, 25 s, about 3 min left");
}
