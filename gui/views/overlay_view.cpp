#include <algorithm>

#include "gui/logic/texts.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/overlays.hpp"
#include "gui/views/player.hpp"
#include "gui/views/screen_frame.hpp"

namespace ackboard {
namespace {

struct Look {
  Overlay overlay;
  const char* title;
  ImVec2 size;  // before the scale
  void (*draw)(Player&);
};

// The map is a screen of its own, and a browser has its own dialogs for files.
const Look kLooks[] = {
    {Overlay::lesson, later("The lesson"), {720, 680}, draw_lesson},
    {Overlay::settings, later("Settings"), {480, 560}, draw_settings},
    {Overlay::keys, later("Keys"), {1040, 680}, draw_key_help},
#ifndef __EMSCRIPTEN__
    {Overlay::open_file, later("Open a scenario"), {640, 520}, draw_open_file},
    {Overlay::save_file, later("Save the scenario"), {600, 230}, draw_save_file},
#endif
    {Overlay::unsaved, later("Save the changes?"), {540, 230}, draw_unsaved},
    {Overlay::hint, later("Hint"), {560, 400}, draw_hint},
    {Overlay::ending, later("Next: real code"), {760, 640}, draw_ending},
    {Overlay::designs, later("Sandbox"), {680, 620}, draw_designs},
};

// A hint is as high as its text, and leaves the handler and the main button visible.
void place_hint(const Player& player, ImVec2 room) {
  const Ui& ui = player.ui;
  const ImVec2 end(room.x - ui.px(8), room.y - ui.px(kBottomBar));
  const float width = std::min(end.x - player.beside_handler.x - ui.px(8), ui.px(560));
  ImGui::SetNextWindowPos(end, ImGuiCond_Always, {1, 1});
  ImGui::SetNextWindowSize({width, 0});
  ImGui::SetNextWindowSizeConstraints(
      {width, 0}, {width, std::max(end.y - player.beside_handler.y, std::min(ui.px(160), end.y))});
}

}  // namespace

void draw_overlay(Player& player, ImVec2 room) {
  if (player.overlay == Overlay::none || player.overlay == Overlay::levels) {
    player.shown_overlay = Overlay::none;
    return;
  }
  const Ui& ui = player.ui;
  const bool is_beside_handler = player.overlay == Overlay::hint && player.is_on_stage();
  // A click beside it closes it.
  ImGui::PushStyleColor(ImGuiCol_WindowBg, is_beside_handler ? ImU32{0} : ui.theme.shade);
  begin_pane("Shade", {0, 0}, {room.x, room.y - (is_beside_handler ? ui.px(kBottomBar) : 0)},
             kPaneFlags | ImGuiWindowFlags_NoNav);
  if (ImGui::IsWindowHovered() && ImGui::IsMouseClicked(ImGuiMouseButton_Left))
    player.overlay = Overlay::none;
  ImGui::End();
  ImGui::PopStyleColor();
  const Look* look = std::find_if(std::begin(kLooks), std::end(kLooks),
                                  [&](const Look& each) { return each.overlay == player.overlay; });
  if (look == std::end(kLooks)) return;
  const ImVec2 size(std::min(ui.px(look->size.x), room.x - ui.px(24)),
                    std::min(ui.px(look->size.y), room.y - ui.px(24)));
  ImGui::SetNextWindowPos({room.x / 2, room.y / 2}, ImGuiCond_Always, {0.5F, 0.5F});
  ImGui::SetNextWindowSize(size);
  if (is_beside_handler) place_hint(player, room);
  if (player.shown_overlay != player.overlay) ImGui::SetNextWindowFocus();
  player.shown_overlay = player.overlay;
  ImGui::PushStyleColor(ImGuiCol_WindowBg, ui.theme.panel);
  ImGui::PushStyleVar(ImGuiStyleVar_WindowRounding, ui.px(14));
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, ImVec2(ui.px(20), ui.px(16)));
  ImGui::PushStyleVar(ImGuiStyleVar_WindowBorderSize, ui.theme.border_width);
  ImGui::PushStyleColor(ImGuiCol_Border,
                        is_beside_handler ? ui.theme.accent : ImGui::GetColorU32(ImGuiCol_Border));
  ImGui::Begin(look->title, nullptr, kPaneFlags | (is_beside_handler ? ImGuiWindowFlags_NoScrollbar : 0));
  ImGui::PopStyleColor(2);
  player.ui.note("overlay", ImGui::GetWindowPos(),
                 {ImGui::GetWindowPos().x + ImGui::GetWindowWidth(),
                  ImGui::GetWindowPos().y + ImGui::GetWindowHeight()});
  ImGui::PopStyleVar(3);
  if (title_row(player.ui, look->title, "close overlay")) player.overlay = Overlay::none;
  if (player.overlay != Overlay::none) look->draw(player);  // its button may have closed it
  scroll_by_dragging();
  ImGui::End();
}

}  // namespace ackboard
