// What is asked before edits of a file that were not saved would go.
#include <string>
#include <utility>

#include "gui/logic/texts.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/overlays.hpp"
#include "gui/views/player.hpp"

namespace ackboard {

void draw_unsaved(Player& player) {
  Ui& ui = player.ui;
  const std::string file = player.session.file().filename().string();
  wrapped(ui.theme.text, ui.fonts.body,
          say("{1} was changed and not saved since.", {file.empty() ? player.session.name() : file}));
  ImGui::Dummy({0, ui.px(8)});
  const bool appears = ImGui::IsWindowAppearing();
  const int moves = std::exchange(player.tabs, 0);
  int focused = -1;
  const auto note_focus = [&](int at) {
    if (ImGui::IsItemFocused()) focused = at;
    if (player.unsaved_focus == at) focus_item();
  };
  const bool saves = button(ui, "Save", ButtonLook::accent, nullptr, "save and go on");
  if (appears) {
    ImGui::SetKeyboardFocusHere(-1);
    show_focus();  // Enter presses a button only while its focus is visible
  }
  note_focus(0);
  const bool drops = flowing_button(ui, say("Go on without saving"), "Go on without saving", false);
  note_focus(1);
  const bool stays = flowing_button(ui, say("Stay"), "Stay", false, ButtonLook::quiet);
  note_focus(2);
  player.unsaved_focus = moves != 0 && focused >= 0 ? (focused + moves + 3) % 3 : -1;
  if (saves) return player.save_and_leave();
  if (drops) return player.leave_unsaved();
  if (stays) player.overlay = Overlay::none;
}

}  // namespace ackboard
