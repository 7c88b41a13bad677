// Sequence diagrams of failures: what they contain, how they are laid out, and where the player shows them.
#include <algorithm>
#include <filesystem>
#include <string>

#include "explain/diagram/figure.hpp"
#include "io/files/embedded.hpp"
#include "io/files/whole_file.hpp"
#include "tests/gui/driver.hpp"
#include "tests/support/catch.hpp"
#include "verdict/search/scenario_search.hpp"

namespace ackboard::diagram_test {
namespace {

bool has_mark(const Sequence& sequence, RowMark mark) {
  return std::any_of(sequence.rows.begin(), sequence.rows.end(),
                     [mark](const SequenceRow& row) { return row.mark == mark; });
}

void check_diagram(const Sequence& sequence) {
  INFO(sequence.cause);
  CHECK(has_mark(sequence, RowMark::damage));
  CHECK(sequence.rows.size() < 64);
  CHECK(std::is_sorted(sequence.rows.begin(), sequence.rows.end(),
                       [](const auto& one, const auto& other) { return one.at < other.at; }));
  const Figure figure = sequence_figure(sequence, 328);
  const auto is_inside = [&](FigurePoint at) {
    return at.x >= 0 && at.x <= figure.width && at.y >= 0 && at.y <= figure.height;
  };
  CHECK(std::all_of(figure.shapes.begin(), figure.shapes.end(), [&](const FigureShape& shape) {
    return std::all_of(shape.points.begin(), shape.points.end(), is_inside);
  }));
}

}  // namespace

TEST_CASE("every failing run of a scenario or level has a diagram with its damage", "[diagram][large]") {
  const std::string folder = GENERATE("/scenarios", "/levels/data");
  std::size_t drawn = 0;
  for (const auto& file : std::filesystem::recursive_directory_iterator(ACKBOARD_SOURCE_DIR + folder)) {
    const Scenario scenario =
        read_scenario(read_whole_file(file.path()).value_or(""), {}).scenario.value_or(Scenario{});
    for (const Variant& variant : scenario.variants) {
      if (!variant.expect_miss || variant.board.jobs > 2'000) continue;
      INFO(file.path() << " " << variant.name);
      const Recording recording(variant, scenario.seed);
      for (const GoalResult& goal : recording.report().goals) {
        if (goal.met) continue;
        const Sequence sequence = failure_sequence(recording, goal.goal.measure);
        if (sequence.rows.empty() && !kind_of_story(*goal.goal.measure)) continue;  // such as a cost
        check_diagram(sequence);
        ++drawn;
      }
    }
  }
  CHECK(drawn > 50);
}

TEST_CASE("the diagram of a counterexample has its fault and the search's own cause", "[diagram][large]") {
  std::size_t drawn = 0;
  for (const EmbeddedFile& file : design_files()) {
    Scenario scenario = read_scenario(file.text, {}).scenario.value_or(Scenario{});
    std::erase_if(scenario.variants, [](const Variant& each) { return !each.search_expects_miss; });
    const ScenarioSearch search =
        search_scenario(scenario, {.most_faults = 1, .takes_all_variants = true}, {});
    for (const VariantSearch& variant : search.variants) {
      for (const BrokenGoal& broken : variant.broken) {
        if (!broken.goal || broken.causes.empty()) continue;
        INFO(file.name << " " << variant.stated->name << ": " << broken.causes[0]);
        const Sequence sequence = failure_sequence(*broken.variant, scenario.seed, broken.goal->measure,
                                                   broken.found.faults, broken.causes[0]);
        check_diagram(sequence);
        CHECK(sequence.cause == broken.causes[0]);
        CHECK((broken.found.faults.empty() || has_mark(sequence, RowMark::fault)));
        ++drawn;
      }
    }
  }
  CHECK(drawn > 20);
}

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

TEST_CASE("the workbench and the editor mark the damaged part until it is fixed", "[player][diagram]") {
  Driver driver;
  driver.open_bench();
  driver.frames(3);
  CHECK_FALSE(driver.sees("damage at payments"));
  driver.letter('B');
  CHECK(driver.sees("damage at payments"));
  driver.click("Edit");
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
  CHECK(tell_recovery_rule(stage.run()).starts_with("A timeout"));
  driver.open_to_build("the-older-event-wins");
  driver.run_to_verdict();
  CHECK(stage.outcome().headline == "The plan has a stale value.");
  if (is_phone) driver.click("diagram 1");
  driver.click("diagram row 2");
  CHECK(stage.is_watching());
}

TEST_CASE("the editor is one click from the level list, and opens a pasted scenario", "[player]") {
  Driver driver;
  driver.player.open("2");
  driver.letter('M');
  driver.click("Board editor");
  CHECK(driver.player.is_editing());
  driver.player.open_code(design_files().front().text);
  CHECK(driver.player.session.name() == design_files().front().name);
}

}  // namespace ackboard::diagram_test
