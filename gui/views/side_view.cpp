#include "gui/views/side_view.hpp"

#include <algorithm>

#include "gui/logic/texts.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/player.hpp"
#include "gui/views/signs.hpp"

namespace ackboard {
namespace {

float height_of_goals(const Player& player) {
  const std::size_t rows = goals_shown(player.session).size();  // of two lines each
  const float row = ImGui::GetTextLineHeight() + font_size(player.ui.fonts.small) +
                    ImGui::GetStyle().ItemSpacing.y + 2 * ImGui::GetStyle().CellPadding.y;
  return static_cast<float>(rows) * row + player.ui.px(player.levels.level() == nullptr ? 74.0F : 52.0F);
}

// Why the boards that are shown are not those of the document, whatever part they are about.
void draw_problems(const Player& player) {
  if (player.session.problems().empty()) return;
  for (const Problem& problem : player.session.problems()) {
    wrapped(player.ui.theme.bad, player.ui.fonts.small, "✗ " + problem.message);
  }
  wrapped(player.ui.theme.faint, player.ui.fonts.small, "Until then the last board that could run is shown.");
}

}  // namespace

void draw_side(Player& player, ImVec2 from, ImVec2 to, SideShows what) {
  begin_pane("Side", from, to);
  if (what != SideShows::goals) {
    draw_switches(player);
    const float room = ImGui::GetContentRegionAvail().y;
    const float goals = what == SideShows::all ? std::min(height_of_goals(player), room * 0.55F) : 0;
    begin_flat_child("editing", {0, room - goals});
    draw_handler(player);
    draw_problems(player);
    draw_params(player);
    scroll_by_dragging();
    ImGui::EndChild();
  }
  if (what == SideShows::all) thin_separator();
  if (what != SideShows::changes) {
    begin_flat_child("goals");
    draw_goals(player);
    ImGui::EndChild();
  }
  ImGui::End();
}

namespace {

void draw_pill(const Ui& ui, ImDrawList& list, ImVec2 from, ImVec2 size, bool on, ImU32 colour) {
  const float radius = size.y / 2;
  const ImVec2 to(from.x + size.x, from.y + size.y);
  list.AddRectFilled(from, to, on ? colour : ui.theme.background, radius);
  list.AddRect(from, to, colour, radius, 0, ui.px(1.5F));
  list.AddCircleFilled({on ? to.x - radius : from.x + radius, from.y + radius}, radius - ui.px(3),
                       on ? ui.theme.on_accent : ui.theme.text, 24);
}

// Shows the board with this switch on and off, or no longer.
void draw_both_ways(Player& player, Switch which, float side) {
  const bool shows = player.session.both_ways() == which;
  ImGui::SameLine(0, player.ui.px(4));
  const std::string name = "both ways " + std::string(switch_title(which));
  if (button(player.ui, "⇄", shows ? ButtonLook::accent : ButtonLook::plain,
             later("On and off, side by side"), name, {side, player.ui.px(52)}))
    player.compare(!shows, which);
}

// Large, because it is the one thing that a first look is about.
void draw_switch(Player& player, Switch which, SwitchState state) {
  Ui& ui = player.ui;
  const std::string name(switch_title(which));
  const bool on = is_on(state), is_weak = state == SwitchState::not_atomic || state == SwitchState::partial;
  const ImU32 colour = is_weak ? ui.theme.warning : on ? ui.theme.accent : ui.theme.border;
  const bool has_both_ways = player.levels.level() == nullptr;
  const float side = ui.px(30);
  const ImVec2 from = ImGui::GetCursorScreenPos();
  const float room = ImGui::GetContentRegionAvail().x - (has_both_ways ? side + ui.px(4) : 0);
  const ImVec2 size(room, ui.px(52));
  const bool pressed = invisible_button(name.c_str(), size);
  ui.note(name);
  if (ImGui::IsItemHovered()) tooltip(ui, switch_tooltip(which));
  ImDrawList& list = *ImGui::GetWindowDrawList();
  const ImVec2 to(from.x + size.x, from.y + size.y);
  list.AddRectFilled(from, to, ImGui::IsItemHovered() ? ui.theme.card_hovered : ui.theme.card, ui.px(8));
  list.AddRect(from, to, colour, ui.px(8), 0, ui.theme.border_width);
  const ImVec2 pill(ui.px(48), ui.px(26));
  draw_pill(ui, list, {from.x + ui.px(12), from.y + (size.y - pill.y) / 2}, pill, on, colour);
  const float left = from.x + pill.x + ui.px(24);
  const float most = to.x - left - ui.px(6);
  Signs(ui, list).beside({left, from.y + ui.px(16)}, font_size(ui.fonts.bold) / ui.scale, ui.theme.text,
                         position_words(which, state), true, most);
  draw_text(list, ui.fonts.small, font_size(ui.fonts.small), {left, from.y + ui.px(28)}, ui.theme.faint,
            say(switch_meaning(which, state)), most);
  if (has_both_ways) draw_both_ways(player, which, side);
  if (pressed) player.session.flip(which);
}

}  // namespace

void draw_switches(Player& player) {
  if (!player.levels.has_switch(player.session.consumer())) return;
  for (const Switch which : kSwitches) {
    // The switch of a level is the ID check.
    if (which != Switch::id_check && player.levels.level() != nullptr) continue;
    const SwitchState state = player.session.state_of(which);
    if (state == SwitchState::absent && which == Switch::id_check)
      wrapped(player.ui.theme.faint, player.ui.fonts.small, no_switch_words(player.session.seen(), which));
    if (state == SwitchState::absent) continue;
    ImGui::PushID(static_cast<int>(which));
    draw_switch(player, which, state);
    ImGui::PopID();
  }
  ImGui::Dummy({0, player.ui.px(2)});
}

}  // namespace ackboard
