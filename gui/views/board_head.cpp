// What stands above a board: the four measures, the switches, and the result in one sentence.
#include <algorithm>

#include "gui/logic/switches.hpp"
#include "gui/logic/variant_edit.hpp"
#include "gui/views/drawers.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/measures_view.hpp"
#include "gui/views/player.hpp"
#include "gui/views/signs.hpp"
#include "io/text/say.hpp"

namespace ackboard {
namespace {

std::vector<Switch> switches_shown(const Player& player) {
  std::vector<Switch> shown;
  for (const Switch which : kSwitches) {
    // The only switch of a level is the ID check.
    const bool is_allowed =
        player.levels.level() == nullptr ||
        (which == Switch::id_check && player.levels.has_switch(player.session.consumer()));
    if (is_allowed && player.session.state_of(which) != SwitchState::absent) shown.push_back(which);
  }
  return shown;
}

// Returns where the switches end.
float draw_switches(Player& player, const std::vector<Switch>& switches, Box box) {
  Ui& ui = player.ui;
  const float link = Signs(ui).size_of(kSmallText, say("Compare"), true).x + ui.px(8);
  for (const Switch which : switches) {
    const SwitchState state = player.session.state_of(which);
    const std::string name(switch_title(which));
    ImGui::SetCursorScreenPos(box.from);
    if (switch_field(ui, position_words(which, state), name, is_on(state),
                     state == SwitchState::on ? 0 : ui.theme.warning, box.width() - link))
      player.after_frame([which](Player& each) { each.session.flip(which); });
    if (ImGui::IsItemHovered())
      tooltip(ui, capitalized(say(switch_meaning(which, state))) + ".\n" + say(switch_tooltip(which)));
    const Box both{{box.to.x - link, box.from.y}, {box.to.x, ImGui::GetItemRectMax().y}};
    box.from.y = both.to.y;
    if (player.levels.level() != nullptr) continue;
    const bool compares = player.session.both_ways() == which;
    const Touched touched = touch(ui, "both ways " + name, both, later("On and off, side by side"));
    Signs(ui).right({both.to.x, both.middle().y}, kSmallText,
                    touched.hovered ? ui.theme.text : ui.theme.accent,
                    compares ? say("Close") : say("Compare"), true);
    if (touched.pressed)
      player.after_frame([compares, which](Player& each) { each.session.set_compares(!compares, which); });
  }
  return box.from.y;
}

struct ResultLine {
  ImU32 colour = 0;
  std::string verdict, sentence{};
  const char* link = nullptr;
  void (*follow)(Player&) = nullptr;
};

// Prefers a problem of the selected part.
ResultLine unfinished_line(Player& player) {
  const Sketch& sketch = player.sketch(0);
  if (sketch.parts.empty())
    return {player.ui.theme.text, say("The board is empty."),
            say("Start with a producer, a broker (the queue) and a worker.")};
  std::string first = sketch.problems.empty() ? "" : sketch.problems.front();
  for (const SketchPart& part : sketch.parts) {
    if (!part.problems.empty() && (first.empty() || part.name == player.part_in_hand()))
      first = (part.name + ": ").append(part.problems.front());
  }
  return {player.ui.theme.warning, say("This board cannot run yet."), first};
}

// Describes the board that is drawn. Only a passed search is green, because one run proves little.
ResultLine result_line(Player& player) {
  if (!player.can_run()) return unfinished_line(player);
  const Theme& theme = player.ui.theme;
  const std::size_t board = player.front_board();
  const JudgedRun& run = player.session.board(board).judged;
  const auto show_goals = [](Player& each) { each.open_drawer(Drawer::goals); };
  if (conclusion_of(run) == Conclusion::inconclusive)
    return {theme.warning, say("? inconclusive"), run.doubts.empty() ? "" : run.doubts.front(),
            later("Goals"), show_goals};
  if (!run.report.met)
    return {theme.bad, say("✗ violates a goal"),
            player.failures(board).empty() ? "" : player.failures(board).front().headline,
            board == 0 ? later("Show me") : nullptr,
            [](Player& each) { each.go_to_break(), each.show("story"); }};
  if (board != 0) return {theme.text, say("✓ passes this one run")};
  if (verdict_of(run) == Verdict::meets_unexpectedly)
    return {theme.text, say("✓ passes this one run"), say("The file still expects this variant to fail."),
            later("Expect a pass"), [](Player& each) {
              each.session.change(
                  with_expected_failure(each.session.edits().document(), each.session.variant(), false),
                  say("Expect a pass"));
            }};
  const std::optional<FinishedSearch>& for_star = player.levels.found();
  const bool misses_star = for_star && !for_star->result.breaks.empty();
  if (!misses_star && !player.is_search_current()) return {theme.text, say("✓ passes this one run")};
  const Conclusion searched = misses_star ? Conclusion::fail : conclusion_of(*player.found);
  if (searched == Conclusion::pass) return {theme.good, say("✓ passes the faults tried")};
  if (searched != Conclusion::fail) return {theme.warning, say("? inconclusive")};
  return {theme.bad, say("✗ fails under a fault"),
          player.found_diagrams.empty() || misses_star ? "" : player.found_diagrams.front().headline};
}

// Returns where the line ends.
float draw_result_line(Player& player, Box box) {
  Ui& ui = player.ui;
  const Signs signs(ui);
  const ResultLine line = result_line(player);
  const std::string link = line.link != nullptr ? say(line.link) : "";
  const float link_width = signs.size_of(kBodyText, link, true).x, gap = ui.px(16);
  const float verdict =
      signs.lines(box.from, kBodyText, line.colour, line.verdict, box.width() - link_width, true);
  if (line.verdict == say("? inconclusive")) ui.note("inconclusive", box.from, box.from);
  const ImVec2 at =
      ui.is_narrow ? ImVec2(box.from.x, box.from.y + verdict + ui.px(4))
                   : ImVec2(box.from.x + signs.size_of(kBodyText, line.verdict, true).x + gap, box.from.y);
  const float room = box.to.x - at.x - (ui.is_narrow ? 0 : link_width + gap);
  const float bottom = at.y + signs.lines(at, kBodyText, ui.theme.text, line.sentence, room);
  if (line.link != nullptr) {
    const float left = ui.is_narrow ? box.to.x - link_width
                                    : at.x + std::min(room, signs.size_of(kBodyText, line.sentence).x) + gap;
    const Touched touched = touch(
        ui, line.link,
        {{left, box.from.y - ui.px(12)}, {left + std::max(link_width, ui.px(44)), box.from.y + ui.px(32)}});
    signs.words({left, box.from.y}, kBodyText, touched.hovered ? ui.theme.text : ui.theme.accent, link, true);
    if (touched.pressed) player.after_frame(line.follow);
  }
  return std::max(bottom, box.from.y + verdict);
}

}  // namespace

float draw_board_head(Player& player, Box box) {
  Ui& ui = player.ui;
  const std::vector<Switch> switches = switches_shown(player);
  const bool has_tile = !switches.empty() && !ui.is_narrow;
  float width = 0;
  for (const Switch which : switches) {
    const std::string words = position_words(which, player.session.state_of(which)) + say("Compare");
    width = std::max({width, ui.px(310), Signs(ui).size_of(kBodyText, words, true).x + ui.px(90)});
  }
  const Box tile{{box.to.x - (has_tile ? width : 0), box.from.y}, box.to};
  const Box measures{box.from, {tile.from.x - (has_tile ? ui.px(12) : 0), box.to.y}};
  const bool compares = player.can_run() && player.session.shown().size() > 1;
  float bottom = box.from.y + (compares ? draw_measure_table : draw_measure_tiles)(player, measures);
  if (has_tile) {
    const float height = bottom - box.from.y,
                rows = ImGui::GetFrameHeight() * static_cast<float>(switches.size());
    Signs(ui).panel(tile.from, {tile.to.x, tile.from.y + height}, ui.theme.panel, ui.theme.outline);
    bottom = std::max(bottom, draw_switches(player, switches,
                                            {{tile.from.x + ui.px(14), tile.from.y + (height - rows) / 2},
                                             {tile.to.x - ui.px(14), 0}}));
  } else {
    bottom =
        draw_switches(player, switches, {{box.from.x, bottom + ui.px(switches.empty() ? 0 : 6)}, box.to});
  }
  return draw_result_line(player, {{box.from.x, bottom + ui.px(16)}, box.to}) + ui.px(8);
}

}  // namespace ackboard
