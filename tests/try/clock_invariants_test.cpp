// A wrong use of the trial's clock must be an internal error, and must not change the time.
#include "tests/support/catch.hpp"
#include "try/core/net/trial_time.hpp"
#include "try/process/clock/shared_clock.hpp"
#include "try/process/clock/sleepers.hpp"

namespace ackboard::trial::clock_invariants_test {

TEST_CASE("the trial's clock rejects a step back, a foreign change and a skip without a look") {
  constexpr Elapsed kStep = std::chrono::seconds(5);
  SharedClock clock;
  if (!clock.error().empty()) {
    CHECK_THROWS_AS(clock.advance(kStep), std::logic_error);
    return;
  }
  CHECK_THROWS_AS(SharedClock(), std::logic_error);
  clock.advance(kStep);
  CHECK_THROWS_AS(clock.advance(-kStep), std::logic_error);
  CHECK_THROWS_AS(clock.advance(Elapsed(0)), std::logic_error);
  CHECK(skipped_time.count() == kStep.count());

  skipped_time += kStep;
  CHECK_THROWS_AS(clock.advance(kStep), std::logic_error);
  CHECK(clock.file().offset.load() == kStep.count());

  Sleepers sleepers(clock, {});
  CHECK_THROWS_AS(sleepers.waits(), std::logic_error);
  CHECK_THROWS_AS(sleepers.wake(Sleepers::Side::real_time, Elapsed::max()), std::logic_error);
}

}  // namespace ackboard::trial::clock_invariants_test
