// The engine reports an impossible transition as an internal error, in release builds too.
#include "sim/simulation.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/drafts.hpp"

namespace ackboard::attempt_phase_test {

TEST_CASE("an event for an idle worker is an internal error, which the next run does not inherit") {
  const Board board = must_make(three_parts());
  Simulation simulation(board);
  for (const Signal signal : {Signal::step_done, Signal::answer_overdue, Signal::pause_over}) {
    simulation.reset({});
    simulation.schedule(Duration::zero(), {.part = *board.find_part("payments"), .signal = signal});
    while (simulation.step()) {
    }
    CHECK(simulation.finish().fault == "an attempt was in the wrong phase for an event");
    CHECK(simulation.run({}).fault.empty());
  }
}

}  // namespace ackboard::attempt_phase_test
