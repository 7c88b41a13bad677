#include <algorithm>

#include "gui/views/imgui_compat.hpp"
#include "gui/views/overlays.hpp"
#include "gui/views/player.hpp"
#include "gui/views/screen_frame.hpp"
#include "gui/views/screens.hpp"

namespace ackboard {
namespace {

// A notice covers the title, so that it hides neither a result nor a card.
void draw_notice(const Player& player, ImVec2 room) {
  if (!player.notice) return;
  const Ui& ui = player.ui;
  ImGui::SetNextWindowPos({room.x / 2, ui.px(6)}, ImGuiCond_Always, {0.5F, 0.0F});
  ImGui::PushStyleVar(ImGuiStyleVar_WindowRounding, ui.px(12));
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {ui.px(16), ui.px(12)});
  ImGui::PushStyleVar(ImGuiStyleVar_WindowBorderSize, ui.px(1.5F));
  ImGui::PushStyleColor(ImGuiCol_WindowBg, ui.theme.card);
  ImGui::PushStyleColor(ImGuiCol_Border, player.notice->is_bad ? ui.theme.bad : ui.theme.border);
  ImGui::Begin("Notice", nullptr,
               ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_AlwaysAutoResize |
                   ImGuiWindowFlags_NoSavedSettings | ImGuiWindowFlags_NoFocusOnAppearing |
                   ImGuiWindowFlags_NoInputs | ImGuiWindowFlags_NoNav);
  // A dialog that appears takes the front; what is said about it must be seen over it.
  ImGui::BringWindowToDisplayFront(ImGui::GetCurrentWindow());
  wrapped(ui.theme.text, ui.fonts.body, player.notice->words, std::min(room.x - ui.px(48), ui.px(620)));
  ImGui::End();
  ImGui::PopStyleColor(2);
  ImGui::PopStyleVar(3);
}

}  // namespace

void begin_screen(Player& player, const char* name) {
  begin_fixed_pane(name, {{0, 0}, ImGui::GetIO().DisplaySize});
  // The arrows then find their way at once, also after a dialog and where what had the focus is gone.
  const bool has_focus = ImGui::GetCurrentContext()->NavWindow != nullptr;
  const bool is_in_front = player.overlay == Overlay::none || player.overlay == Overlay::levels;
  if (is_in_front && (player.is_new_act || ImGui::IsWindowAppearing() || !has_focus)) {
    ImGui::FocusWindow(ImGui::GetCurrentWindow());
    ImGui::NavInitWindow(ImGui::GetCurrentWindow(), true);
  }
}

void draw_main(Player& player) {
  const ImVec2 room = ImGui::GetIO().DisplaySize;
  ImGui::GetBackgroundDrawList()->AddRectFilled({0, 0}, room, player.ui.theme.background);
  if (player.overlay == Overlay::levels) {
    draw_map(player);
  } else if (player.session.is_open()) {
    (player.screen == Screen::first_stop ? draw_first_stop
     : player.screen == Screen::stage    ? draw_stage
                                         : draw_board_screen)(player);
  }
  draw_overlay(player, room);
  draw_notice(player, room);
}

}  // namespace ackboard
