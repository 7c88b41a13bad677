// Help on a level, from a question to the answer; and the best boards so far, one for each star.
#include <array>
#include <string>
#include <utility>

#include "gui/logic/texts.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/overlays.hpp"
#include "gui/views/player.hpp"
#include "gui/views/stars.hpp"
#include "io/text/unit_text.hpp"
#include "levels/level/path.hpp"

namespace ackboard {
namespace {

void draw_solution(Player& player) {
  if (player.levels.is_shown_solution())
    return wrapped(player.ui.theme.faint, player.ui.fonts.body,
                   say("The solution is on the board. It wins no star; undo takes it back."));
  if (!button(player.ui, "Put the solution on the board", ButtonLook::plain, nullptr, "Show the solution"))
    return;
  player.overlay = Overlay::none;
  player.show_solution();
}

void draw_best_boards(Player& player, const Level& level) {
  const auto known = player.progress.progress.levels.find(level.name);
  if (known == player.progress.progress.levels.end()) return;
  static constexpr std::array kStarNames{later("Goals"), later("Faults"), later("Short and cheap")};
  bool any = false;
  for (std::size_t at = 0; at < kStars; ++at) {
    const std::optional<BestBoard>& best = known->second.best[at];
    if (!best) continue;
    if (!any) heading(player.ui, say("Your best board for each star"));
    any = true;
    const std::string words =
        say("{1}: {2} steps, {3} a month",
            {say(kStarNames[at]), best->steps, rounded_text(Quantity::money, best->monthly_cost_micro_usd)});
    if (!button(player.ui, words.c_str(), ButtonLook::plain, nullptr, "best board " + std::to_string(at + 1)))
      continue;
    std::optional<Node> document = player.levels.document_of(best->code);
    if (!document) continue;
    player.session.change(std::move(*document), "a best board");
    player.stage.build();
    player.overlay = Overlay::none;
    return;
  }
}

void draw_command_to_copy(Player& player, const std::string& purpose, const std::string& command,
                          const char* name, ButtonLook look) {
  Ui& ui = player.ui;
  wrapped(ui.theme.text, ui.fonts.body, purpose);
  wrapped(ui.theme.text, ui.fonts.code, command);
  if (button(ui, (say("Copy the command") + "##" + name).c_str(), look, nullptr, name)) {
    ImGui::SetClipboardText(command.c_str());
    player.tell(say("The command is copied. Run it in a terminal."));
  }
  ImGui::Dummy({0, ui.px(6)});
}

}  // namespace

void draw_hint(Player& player) {
  const Level* level = player.levels.level();
  if (level == nullptr) return;
  for (std::size_t at = 0; at < player.levels.hints(); ++at) {
    wrapped(player.ui.theme.text, player.ui.fonts.body,
            std::to_string(at + 1) + ".  " + say(level->lesson.hints[at]));
    ImGui::Dummy({0, player.ui.px(4)});
  }
  static constexpr std::array kNext{later("A hint"), later("Another hint"), later("The answer")};
  if (player.levels.hints() < kHints) {
    if (button(player.ui, kNext[player.levels.hints()], ButtonLook::accent, nullptr, "hint"))
      player.next_hint();
  } else {
    draw_solution(player);
  }
  // A new hint scrolls into view, once the window has grown for it.
  float& overflow = *ImGui::GetStateStorage()->GetFloatRef(ImGui::GetID("overflow"));
  if (std::exchange(overflow, ImGui::GetScrollMaxY()) != ImGui::GetScrollMaxY()) ImGui::SetScrollHereY(1);
  draw_best_boards(player, *level);
}

// The end of the path leads to real code.
void draw_ending(Player& player) {
  const std::size_t won = player.progress.progress.stars_won_on(player.levels.levels());
  const std::size_t all = kStars * player.levels.levels().size();
  Ui& ui = player.ui;
  draw_command_to_copy(
      player, say("Install Ackboard, and fix a small Python or Node webhook with a bug that you know:"),
      "ackboard levels exercise " + player.levels.levels()[first_level_with_exercise()].name, "copy exercise",
      ButtonLook::accent);
  draw_command_to_copy(player, say("Then inject the same faults into your own consumer:"),
                       "ackboard try --webhook /webhook -- python3 app.py", "copy try", ButtonLook::plain);
  thin_separator();
  wrapped(ui.theme.faint, ui.fonts.body, say("{1} of {2} stars.", {won, all}));
  if (button(player.ui, "Map", ButtonLook::plain, nullptr, "ending levels")) player.overlay = Overlay::levels;
  if (flowing_button(ui, say("A board of your own"), "free play", false)) player.overlay = Overlay::designs;
  const bool copies = flowing_button(ui, say("Copy my result"), "copy result", false);
  std::string result = say("Ackboard: {1} of {2} stars", {won, all});
  thin_separator();
  for (const Level& level : player.levels.levels()) {
    const std::optional<Concept>& taught = level.lesson.at_work;
    if (!taught) continue;
    const std::string line = stars_text(player.progress.progress.stars_of(level)) + " " + say(taught->term);
    result.append("\n") += line;
    // The arrow keys scroll from one term to the next.
    ImGui::PushStyleColor(ImGuiCol_Text, ui.theme.warning);
    if (menu_item(ui, line, "term of " + level.name)) player.open(level.name);
    ImGui::PopStyleColor();
    wrapped(ui.theme.text, ui.fonts.body, say(taught->meaning));
  }
  if (!copies) return;
  ImGui::SetClipboardText(result.c_str());
  player.tell(say("Your stars and the terms are copied."));
}

}  // namespace ackboard
