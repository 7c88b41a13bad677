// Where clicked cards land, and what a failed level marks.
#include <algorithm>

#include "gui/logic/card_placement.hpp"
#include "gui/logic/handler_edit.hpp"
#include "gui/logic/step_words.hpp"
#include "tests/gui/driver.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/dice.hpp"

namespace ackboard::failure_marks_test {
namespace {

std::string step_names(const Session& session) {
  std::string names;
  for (const StepLine& line : lines_in(session.seen(), session.consumer()))
    names.append(names.empty() ? "" : " ") += line.name;
  return names;
}

std::string marks(const Driver& driver) {
  std::string all;
  for (const Widget& widget : driver.player.ui.widgets) {
    if (widget.name.starts_with("blamed ")) all.append(all.empty() ? "" : "; ") += widget.name.substr(7);
  }
  return all;
}

}  // namespace

TEST_CASE("begin and commit wrap the work, whatever was replaced between the clicks", "[player][mistake]") {
  Driver driver;
  driver.open_to_build("charged-once");
  for (const char* card : {"add begin", "add commit"}) driver.click(card);
  CHECK(step_names(driver.player.session) == "begin record effect commit ack");
  driver.open_to_build("opening-day");
  for (const char* card : {"add begin", "add record", "add call · business_id", "add commit"})
    driver.click(card);
  CHECK(step_names(driver.player.session) == "begin record call effect commit ack");
}

TEST_CASE("the right cards can run, in whatever order they are clicked", "[player][mistake][slow]") {
  LevelPlay play;
  for (std::size_t place = 0; place < play.levels().size(); place += kOneIn) {
    for (std::uint64_t seed = 0; seed < 12; ++seed) {
      Session session;
      play.open(place, session);
      const ChangeRule* rule = play.rule(session.consumer(), kHandlerList);
      if (rule == nullptr || rule->steps.empty()) break;
      const std::vector<Node> start = handler_steps(handler_in(session.seen(), session.consumer()));
      std::vector<Node> cards =
          handler_steps(handler_in(play.level()->solution.document, session.consumer()));
      std::erase_if(cards, [&](const Node& card) {
        return std::any_of(start.begin(), start.end(),
                           [&](const Node& step) { return step_words(step) == step_words(card); });
      });
      Dice dice(seed);
      std::optional<std::size_t> selected;
      while (!cards.empty()) {
        std::swap(cards.back(), cards[dice.below(cards.size())]);
        PlacedCard placed = with_card_clicked(session, cards.back(), selected);
        session.set_value({"board", session.consumer(), "handler"}, std::move(placed.handler), "");
        selected = placed.place;
        cards.pop_back();
      }
      INFO(play.level()->name << ", seed " << seed << ": " << step_names(session));
      CHECK(session.problems().empty());
    }
  }
}

TEST_CASE("a failure marks the card, the gap or the setting that is wrong", "[player][mistake]") {
  const auto [level, handler, marked] = GENERATE(table<std::string, std::string, std::string>({
      {"delivered-twice", "", "gap 0"},
      {"delivered-twice", R"(["effect", "check", "record", "ack"])", "card check"},
      {"which-number", R"([{"step": "call", "key": "business_id"}, "ack"])", "gap 0"},
      {"somebody-elses-books", "", "card call"},
      {"the-note-said-done", "", "card ack"},
      {"the-lost-update", "", "card read"},
      {"poison", "", "setting dead_letter_queue"},
      {"the-waiting-room", "", "setting prefetch"},
  }));
  Driver driver(360, 640);
  driver.open_to_build(level);
  if (!handler.empty())
    driver.player.session.set_value({"board", "worker", "handler"}, value_from_text(handler), "");
  driver.frames(2);
  driver.run_to_verdict();
  INFO(level << ": " << driver.player.stage.why().at(0).sentence << "\nmarked: " << marks(driver));
  CHECK(marks(driver).find(marked) != std::string::npos);
  if (marked.starts_with("gap")) CHECK(marks(driver) == marked);
}

TEST_CASE("each level's start has a mark, on something that the level lets the player change",
          "[player][mistake][slow]") {
  const LevelPlay play;
  for (const Level& level : play.levels()) {
    INFO(level.name);
    if (!level.untouched.expect_miss) continue;  // only its search finds a failure to mark
    const BoardRun run(level.untouched, level.seed);
    const FailureMarks marks = find_failure_marks(level, run, tell_why(run));
    CHECK((marks.step || marks.gap || !marks.settings.empty()));
    const auto is_handler = [](const ChangeRule& rule) { return rule.spec->name == kHandlerList; };
    if (marks.step || marks.gap)
      CHECK(std::any_of(level.lesson.may_change.begin(), level.lesson.may_change.end(), is_handler));
  }
}

TEST_CASE("a result names an empty transaction, and the fault that the search added", "[player][mistake]") {
  Driver driver;
  driver.open_to_build("charged-once");
  const auto run_with = [&](const char* handler) {
    driver.player.stage.build();
    driver.player.session.set_value({"board", "worker", "handler"}, value_from_text(handler), "");
    driver.frames(2);
    driver.run_to_verdict();
  };
  run_with(R"(["effect", "record", "begin", "commit", "ack"])");
  CHECK(driver.shows("Nothing is between begin and commit."));
  run_with(R"(["record", "effect", "ack"])");
  driver.click("next");
  driver.key(Key::end);
  CHECK(driver.shows("Injected fault: crash"));
  CHECK(driver.player.link().value().starts_with("?level=charged-once#AB1_"));
}

}  // namespace ackboard::failure_marks_test
