// Sequence diagrams of failures: where the player shows them.
#include <string>

#include "explain/diagram/figure.hpp"
#include "io/files/embedded.hpp"
#include "tests/gui/driver.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::diagram_test {

TEST_CASE("a diagram shows only the job that was charged twice", "[diagram]") {
  Driver driver;
  driver.open_bench();
  const Sequence& sequence = driver.player.failures(0).at(0);
  CHECK(sequence.lanes.size() == 2);
  CHECK(sequence.rows.back().mark == RowMark::damage);
  for (const SequenceRow& row : sequence.rows) {
    CHECK(job_number(row.job) == 4);
    CHECK(row.is_lost == (row.mark == RowMark::fault));
  }
}

TEST_CASE("the first request after a restart is not drawn as lost", "[diagram]") {
  Driver driver;
  driver.player.open("somebody-elses-books");
  for (const SequenceRow& row : driver.player.failures(0).at(0).rows) CHECK_FALSE(row.is_lost);
}

TEST_CASE("every kind of part has an icon", "[diagram]") {
  const auto corners = [](std::string_view kind) {
    Figure figure;
    figure.add_icon(kind, Tone::icon, {});
    std::size_t count = 0;
    for (const FigureShape& shape : figure.shapes) count += shape.points.size();
    return count;
  };
  for (const PartKind* kind : part_kinds()) CHECK(corners(kind->name) > corners("unknown"));
}

TEST_CASE("the board marks the damaged part until it is fixed", "[player][diagram]") {
  Driver driver;
  driver.open_bench();
  driver.frames(3);
  CHECK_FALSE(driver.sees("damage at payments"));
  driver.letter('B');
  CHECK(driver.sees("damage at payments"));
  CHECK_FALSE(driver.sees("damage at broker"));
  driver.player.session.flip(Switch::id_check);
  driver.frames(2);
  CHECK_FALSE(driver.sees("damage at payments"));
}

TEST_CASE("a failed level names its lesson, and its diagram leads into the run", "[player][diagram]") {
  const bool is_phone = GENERATE(false, true);
  Driver driver(is_phone ? 360 : 1280, 740);
  const Stage& stage = driver.player.stage;
  driver.open_to_build("the-function-times-out");
  driver.run_to_verdict();
  CHECK(tell_hazard(stage.summary().hazard).starts_with("A timeout"));
  driver.open_to_build("the-older-event-wins");
  driver.run_to_verdict();
  CHECK(stage.outcome().headline == "The plan has a stale value.");
  driver.click("diagram row 2");
  CHECK(stage.is_watching());
}

TEST_CASE("the sandbox is one click from the map, and opens a pasted scenario", "[player]") {
  Driver driver;
  driver.player.open("2");
  driver.letter('M');
  driver.click("Sandbox");
  driver.click("Empty board");
  CHECK(driver.sees("add part"));
  driver.player.open_code(design_files().front().text);
  CHECK(driver.player.session.name() == design_files().front().name);
}

}  // namespace ackboard::diagram_test
