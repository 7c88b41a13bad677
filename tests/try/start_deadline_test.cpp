#include "try/process/start_deadline.hpp"

#include "tests/support/catch.hpp"

namespace ackboard::trial {

TEST_CASE("the time that a starting consumer computes does not count, up to a limit") {
  using std::chrono::seconds;
  const auto seconds_until_deadline = [](seconds busy) {
    StartDeadline deadline(Elapsed(0), seconds(15));
    Millis now(0);
    while (!deadline.has_passed(now, [&] { return now <= busy; })) now += Millis(10);
    return now / seconds(1);
  };
  CHECK(seconds_until_deadline(seconds(0)) == 15);
  CHECK(seconds_until_deadline(seconds(20)) == 35);
  CHECK(seconds_until_deadline(seconds(1'000)) == 90);
}

}  // namespace ackboard::trial
