// No link, reload, second player or half-typed value loses work, and no label outlives the board that it
// names.
#include <algorithm>
#include <memory>

#include "gui/logic/board_link.hpp"
#include "gui/logic/variant_edit.hpp"
#include "gui/logic/written_text.hpp"
#include "io/document/patch.hpp"
#include "io/files/whole_file.hpp"
#include "tests/gui/driver.hpp"
#include "tests/gui/open_board.hpp"
#include "tests/support/dice.hpp"

namespace ackboard::kept_work_test {
namespace {

// The player that a reload starts. The one before it is gone first, as after a kill.
void restart(std::unique_ptr<Driver>& driver, const TemporaryFolder& folder, const std::string& address) {
  driver.reset();
  driver = std::make_unique<Driver>();
  driver->player.load(folder.path(), folder.path());
  driver->player.open(address);
  driver->frames(3);
}

std::string text_of(const Driver& driver) { return document_text(driver.player.session.edits().document()); }

bool has_draft(const Player& player, const std::string& text) {
  const std::vector<Draft> drafts = player.drafts.read();
  return std::any_of(drafts.begin(), drafts.end(), [&](const Draft& draft) { return draft.text == text; });
}

// Each label names the switch of its board, off stands before on, and the tile has the engine's count.
void check_truth(Driver& driver) {
  const Session& session = driver.player.session;
  SwitchState before = SwitchState::absent;
  for (const std::size_t board : session.shown()) {
    const Variant& variant = session.board(board).playback.variant();
    const SwitchState state = switch_state(variant.document, Switch::id_check);
    CHECK(variant.label == position_words(Switch::id_check, state));
    CHECK(std::exchange(before, state) <= state);
    const std::int64_t duplicates =
        run_and_judge(variant.board, session.seed(), variant.goals).goals.front().value.value();
    CHECK((duplicates == 0) == is_on(state));
    const std::string heading = session.shown().size() > 1 ? variant.label : "Duplicates";
    CHECK(driver.shows(heading + " " + std::to_string(duplicates) + " "));
  }
}

}  // namespace

TEST_CASE("after any series of switches, edits, reloads and links, labels are true and no edit is gone",
          "[player][kept][slow]") {
  const std::uint64_t seed = GENERATE(1U, 2U, 3U, 4U);
  Dice dice(seed);
  const TemporaryFolder folder;
  std::unique_ptr<Driver> driver;
  restart(driver, folder, ACKBOARD_SOURCE_DIR "/scenarios/mini-board.json");
  std::vector<std::string> left;  // edited boards, as they were when another took their place
  for (int step = 0; step < 40; ++step) {
    const std::uint64_t action = dice.below(8);
    CAPTURE(seed, step, action);
    Player& player = driver->player;
    const std::string link = player.link().value();
    if (action >= 6 && player.has_unsaved_edits()) left.push_back(text_of(*driver));
    if (action < 3) driver->letter("IVC"[action]);
    if (action == 3) driver->click("both ways ID check");
    if (action == 4) player.undo();
    if (action == 5)
      player.session.set_value({"board", "users", "jobs"}, value_from_text(std::to_string(5 + step)), "");
    if (action == 6) restart(driver, folder, link);
    if (action == 7) player.open_code(link);
    if (driver->player.overlay == Overlay::unsaved) driver->player.leave_unsaved();
    driver->frames(3);
    check_truth(*driver);
    // A draft that was opened again and edited continues as that edit.
    if (action < 6 && !left.empty() && !has_draft(player, left.back())) {
      left.pop_back();
      CHECK(has_draft(player, text_of(*driver)));
    }
    for (const std::string& text : left) CHECK(has_draft(driver->player, text));
  }
}

TEST_CASE("a stored label that contradicts its board is computed again", "[player][kept]") {
  std::string text = scenario_text("mini-board");
  const std::string off = "every_delivery_runs_the_effect";
  Driver driver;
  driver.player.open_text(text.replace(text.find(off), off.size(), "id_check"), {});
  driver.frames(3);
  CHECK(driver.player.session.board_label() == "ID check on");
  driver.click("Expect a pass");
  CHECK(verdict_of(driver.player.session.board(0).judged) == Verdict::meets);
}

TEST_CASE("a switch that is partly on is compared as off and on", "[player][kept]") {
  Session session;
  open(session, "designs/fan-out-to-two-services");
  session.flip(Switch::id_check, session.consumer());
  REQUIRE(session.state_of(Switch::id_check) == SwitchState::partial);
  session.set_compares(true, Switch::id_check);
  for (int presses = 0; presses < 3; ++presses) {
    CHECK(session.board(session.shown().at(0)).playback.variant().label == "ID check off");
    CHECK(session.board(session.shown().at(1)).playback.variant().label.starts_with("ID check on"));
    session.flip(Switch::id_check);
  }
}

TEST_CASE("a link to a level changes nothing that is stored, and a won level reopens with its solution",
          "[player][kept]") {
  const TemporaryFolder folder;
  std::unique_ptr<Driver> driver;
  restart(driver, folder, "charged-once");
  driver->player.show_solution();
  driver->frames(2);
  const std::string theirs = driver->player.link().value();
  restart(driver, folder, "charged-once");
  driver->open_to_build("charged-once");
  driver->click("add check");
  driver->pass(1s);
  const std::string mine = text_of(*driver),
                    stored = read_whole_file(folder.path() / "progress.json").value();
  restart(driver, folder, "play.html" + theirs);
  driver->pass(1s);
  REQUIRE(text_of(*driver) != mine);
  driver->run_to_verdict();
  driver->pass(1s);
  CHECK(driver->player.levels.stars().count() == 3);
  CHECK(read_whole_file(folder.path() / "progress.json") == stored);
  CHECK(driver->player.drafts.read().empty());
  driver->player.stage.build();
  driver->frames(2);
  driver->click("add check");
  driver->pass(1s);
  const std::string edited = text_of(*driver);
  driver->player.open_code(theirs);
  driver->frames(2);
  driver->click("add begin");
  driver->pass(1s);
  CHECK(has_draft(driver->player, edited));
  restart(driver, folder, "charged-once");
  CHECK(text_of(*driver) == mine);
  driver->build_solution();
  driver->run_to_verdict();
  driver->pass(1s);
  const std::string won = driver->player.link().value();
  restart(driver, folder, "charged-once");
  CHECK(driver->player.link() == won);
  CHECK(driver->sees("best stars 3"));
}

TEST_CASE("an edited board is in the sandbox after a reload and a level", "[player][kept]") {
  const TemporaryFolder folder;
  std::unique_ptr<Driver> driver;
  restart(driver, folder, scenario_code({"", kCalmBoard}).value());
  driver->click("part users");
  driver->click("users jobs more");
  driver->click("users jobs more");
  const std::string edited = text_of(*driver);
  restart(driver, folder, "poison");
  driver->choose("Sandbox");
  CHECK_FALSE(driver->sees("draft 2"));
  driver->click("draft 1");
  CHECK(text_of(*driver) == edited);
}

TEST_CASE("a half-typed value is in the saved file and in the link", "[player][kept]") {
  const TemporaryFolder folder;
  Driver driver;
  driver.player.open_text(kCalmBoard, folder.path() / "calm.json");
  driver.frames(3);
  driver.click("part users");
  driver.click("users jobs");
  driver.type("9");
  driver.key(letter('S'), true);
  CHECK(read_whole_file(folder.path() / "calm.json").value().find(R"("jobs": 9)") != std::string::npos);
  driver.click("users jobs");
  driver.type("7");
  driver.player.share();
  CHECK(decode_scenario(ImGui::GetClipboardText()).value().text.find(R"("jobs": 7)") != std::string::npos);
}

TEST_CASE("edits go into the text that was opened, which keeps its comments and its words",
          "[player][kept]") {
  const std::string source = R"({"version": 1, "name": "mine",  // my comment
  "board": {"shop": {"kind": "producer", "jobs": 2}, "queue": {"kind": "broker"},
            "worker": {"kind": "worker", "concurrency": 2, "handler": ["effect", "ack"]}},
  "links": [{"from": "shop", "to": "queue", "protocol": "amqp"}, {"from": "queue", "to": "worker", "protocol": "amqp"}],
  "goals": {"duplicates": "none"}})";
  Driver driver;
  const Session& session = driver.player.session;
  driver.player.open_text(source, {});
  CHECK(with_edits_written(session.source(), session.edits().document()) == source);
  driver.player.session.set_value({"board", "worker", "concurrency"}, value_from_text("3"), "");
  std::string expected = source;
  expected[expected.find("2, \"handler")] = '3';
  CHECK(with_edits_written(session.source(), session.edits().document()) == expected);

  driver.player.show("counterexample");
  driver.wait_for_search();
  CHECK_FALSE(session.board(0).playback.report().met);
  CHECK_THAT(with_edits_written(session.source(), session.edits().document()),
             Catch::Contains("// my comment") && Catch::Contains("\"faults\""));
}

}  // namespace ackboard::kept_work_test
