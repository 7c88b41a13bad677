// The terms used at work are on the screen in full, at every size and in every language.
#include <algorithm>
#include <set>

#include "gui/logic/knobs.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/logic/texts.hpp"
#include "gui/views/screen_text.hpp"
#include "io/document/patch.hpp"
#include "io/values/value_parts.hpp"
#include "io/values/value_text.hpp"
#include "tests/gui/driver.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/dice.hpp"

namespace ackboard::terms_test {
namespace {

// Without spaces, because lines break anywhere.
std::string squeezed(std::string text) {
  std::erase(text, ' ');
  return text;
}

std::string text_on_screen(Driver& driver) {
  driver.frames(2);
  return squeezed(driver.text());
}

void check_shows(const std::string& screen, const std::string& words) {
  INFO(words);
  CHECK(screen.find(squeezed(words)) != std::string::npos);
}

void check_cards(Driver& driver) {
  const Level& level = *driver.player.levels.level();
  const Board& board = level.untouched.board;
  const std::string screen = text_on_screen(driver);
  for (const ChangeRule& rule : level.lesson.may_change) {
    std::set<std::string> cards;
    for (const HandlerStep& step : rule.steps) {
      const StepLine line = step_line(value_from_text(handler_step_text(step)),
                                      board.parts[index(broker_of(board))].queue_kind);
      CHECK_FALSE(line.term.empty());
      for (const std::string& words : {line.title, line.term, line.does}) check_shows(screen, words);
      CHECK(cards.insert(std::string(line.title).append(line.term).append(line.does)).second);
    }
  }
  for (const Knob& knob : knobs_of(level, driver.player.session)) {
    check_shows(screen, knob.name());
    if (tiles_of(*knob.rule) == 1) check_shows(screen, knob.means());
    for (std::size_t at = 0; at < knob.values.size() && tiles_of(*knob.rule) > 1; ++at) {
      const Node steps = value_node(*knob.rule->spec, knob.values[at]);
      for (const Node& step : steps.items) check_shows(screen, step_line(step).does);
    }
  }
}

void check_result(Driver& driver) {
  const Lesson& lesson = driver.player.levels.level()->lesson;
  std::string screen = text_on_screen(driver);
  driver.click("lesson");
  screen += text_on_screen(driver);
  driver.key(Key::escape);
  for (const std::string& words :
       {lesson.at_work->term, lesson.at_work->meaning, lesson.idea, lesson.debrief.where})
    check_shows(screen, say(words));
  for (const std::string& line : lesson.at_work->snippet) check_shows(screen, line);
  for (const Telling& told : driver.player.stage.why()) check_shows(screen, told.sentence);
}

}  // namespace

TEST_CASE("every level names a concept of its own", "[player][stage]") {
  const LevelPlay play;
  std::set<std::string> terms;
  for (const Level& level : play.levels()) {
    INFO(level.name);
    REQUIRE(level.lesson.at_work);
    CHECK(terms.insert(level.lesson.at_work->term).second);
  }
}

TEST_CASE("cards, settings and results show their terms in full", "[player][stage][terms][slow]") {
  const ImVec2 size = GENERATE(ImVec2(360, 740), ImVec2(768, 1024), ImVec2(1024, 768), ImVec2(1280, 800));
  Driver driver(size.x, size.y);
  for (std::size_t place = 0; place < level_files().size(); place += kOneIn) {
    INFO(level_files()[place].name << " at " << size.x);
    driver.player.open_level(place);
    driver.player.stage.build();
    // The shown solution is judged like any board, and its search ends when the level is left.
    driver.player.show_solution();
    driver.player.notice.reset();
    for (const std::string_view language : languages()) {
      use_language(language);
      driver.player.stage.build();
      check_cards(driver);
      driver.player.stage.play(driver.player.session.shared_run());
      driver.player.stage.end();
      driver.player.end_run();
      check_result(driver);
    }
    use_language("en");
  }
}

TEST_CASE("with one star the result hides the solution, and the blue button plays the crash",
          "[player][stage]") {
  Driver driver(360, 740);
  driver.open_to_build("charged-once");
  driver.player.session.set_value({"board", "worker", "handler"},
                                  value_from_text(R"(["record", "effect", "ack"])"), "");
  driver.frames(2);
  driver.run_to_verdict();
  REQUIRE(driver.player.levels.stars().count() == 1);
  CHECK_FALSE(driver.sees("concept card"));
  check_shows(text_on_screen(driver), "one crash can break your board");
  check_shows(text_on_screen(driver), "A payment can be lost.");
  const bool goes_on = GENERATE(false, true);
  driver.click(goes_on ? "onward" : "next");
  CHECK(driver.player.levels.level()->name == (goes_on ? "poison" : "charged-once"));
  if (goes_on) return;
  CHECK(driver.player.stage.act() == Act::run);
  driver.key(Key::end);
  check_shows(text_on_screen(driver), "Ana paid nothing.");
  driver.click("next");
  CHECK(driver.player.stage.act() == Act::build);
}

TEST_CASE("a click adds no step after the ack", "[player][stage]") {
  Driver driver;
  driver.open_to_build("1");
  driver.click("add check");
  driver.click("step 3 ack");
  driver.click("add record");
  CHECK(driver.sees("step 4 ack"));
}

TEST_CASE("a result answers the question, in the words of the cards", "[player][stage]") {
  Driver driver;
  driver.player.open("16");
  driver.frames(2);
  driver.click("guess 6");
  driver.key(Key::end);
  const std::string screen = text_on_screen(driver);
  check_shows(screen, "Duplicate charges: 18.");
  for (const char* word : {"lease", "broker"}) CHECK(screen.find(word) == std::string::npos);
  driver.open_to_build("31");
  driver.run_to_verdict();
  check_shows(text_on_screen(driver), "Ben’s order was canceled, and then Ben was charged anyway.");
  CHECK(text_on_screen(driver).find("outcome") == std::string::npos);
}

TEST_CASE("a variant's title follows the ID check", "[player]") {
  Driver driver;
  driver.player.open(ACKBOARD_SOURCE_DIR "/scenarios/mini-board.json");
  for (const char* title : {"ID check on", "ID check off"}) {
    driver.letter('I');
    CHECK(driver.player.session.board(0).playback.variant().label == title);
  }
}

TEST_CASE("the level list and the ending name the concepts", "[player][stage]") {
  Driver driver(1280, 800);
  driver.open_to_build("2");
  for (const Overlay overlay : {Overlay::levels, Overlay::ending}) {
    driver.player.overlay = overlay;
    driver.frames(2);
    check_shows(text_on_screen(driver), "At-least-once delivery");
    check_shows(text_on_screen(driver), "Race condition");
  }
  driver.click("copy result");
  const std::string copied = squeezed(ImGui::GetClipboardText());
  for (const Level& level : driver.player.levels.levels()) check_shows(copied, level.lesson.at_work->term);
}

}  // namespace ackboard::terms_test
