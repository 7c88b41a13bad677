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

TEST_CASE("a slow run adds its own time to a trial's estimate, once") {
  using namespace std::chrono_literals;
  ackboard::TrialProgress progress;
  CHECK(progress.text(5, 55, 1s).ends_with("about 11 s left"));
  CHECK(progress.text(5, 55, 11s).ends_with("about 21 s left"));
  CHECK(progress.text(54, 55, 20s).ends_with("about 1 s left"));
  CHECK(progress.text(54, 55, 25s).ends_with("about 6 s left"));
}
