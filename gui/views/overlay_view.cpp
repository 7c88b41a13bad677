#include <algorithm>

#include "gui/logic/texts.hpp"
#include "gui/views/overlays.hpp"
#include "gui/views/player.hpp"
#include "gui/views/screen_frame.hpp"
#include "gui/views/stage_layout.hpp"

namespace ackboard {
namespace {

struct Look {
  const char* title;
  ImVec2 size;  // before the scale
  void (*draw)(Player&);
};

Look look_of(Overlay overlay) {
  switch (overlay) {
    case Overlay::lesson:
      return {later("The lesson"), {720, 680}, draw_lesson};
    case Overlay::settings:
      return {later("Settings"), {580, 440}, draw_settings};
    case Overlay::keys:
      return {later("Keys"), {1040, 680}, draw_key_help};
#ifdef __EMSCRIPTEN__
    case Overlay::open_file:
    case Overlay::save_file:
      break;  // the browser shows its own dialogs
#else
    case Overlay::open_file:
      return {later("Open a scenario"), {640, 520}, draw_open_file};
    case Overlay::save_file:
      return {later("Save the scenario"), {600, 230}, draw_save_file};
#endif
    case Overlay::unsaved:
      return {later("Save the changes?"), {540, 230}, draw_unsaved};
    case Overlay::hint:
      return {later("Hint"), {560, 400}, draw_hint};
    case Overlay::ending:
      return {later("Next: real code"), {760, 640}, draw_ending};
    case Overlay::designs:
      return {later("Sandbox"), {680, 620}, draw_designs};
    case Overlay::levels:  // the map is a screen of its own
    case Overlay::none:
      break;
  }
  return {"", {0, 0}, nullptr};
}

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
  const Look look = look_of(player.overlay);
  if (look.size.x == 0) return;
  const ImVec2 size(std::min(ui.px(look.size.x), room.x - ui.px(24)),
                    std::min(ui.px(look.size.y), room.y - ui.px(24)));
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
  ImGui::Begin(look.title, nullptr, kPaneFlags | (is_beside_handler ? ImGuiWindowFlags_NoScrollbar : 0));
  ImGui::PopStyleColor(2);
  player.ui.note("overlay", ImGui::GetWindowPos(),
                 {ImGui::GetWindowPos().x + ImGui::GetWindowWidth(),
                  ImGui::GetWindowPos().y + ImGui::GetWindowHeight()});
  ImGui::PopStyleVar(3);
  ImGui::AlignTextToFramePadding();
  text(ui.theme.text, ui.fonts.title, look.title);
  const float side = ImGui::GetFrameHeight();
  ImGui::SameLine(ImGui::GetWindowContentRegionMax().x - side);
  if (button(player.ui, "✗", ButtonLook::quiet, later("Close (Esc)"), "close overlay", {side, 0}))
    player.overlay = Overlay::none;
  if (player.overlay != Overlay::none) look.draw(player);  // its button may have closed it
  ImGui::End();
}

}  // namespace ackboard
