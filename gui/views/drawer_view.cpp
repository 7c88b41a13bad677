#include "gui/logic/texts.hpp"
#include "gui/views/drawers.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/imgui_compat.hpp"
#include "gui/views/player.hpp"

namespace ackboard {
namespace {

struct DrawerContent {
  const char* title;
  void (*draw)(Player&);
};

// These are in the order of Drawer.
constexpr DrawerContent kDrawerContents[] = {{"", [](Player&) {}},
                                             {"part", draw_editor_part},
                                             {later("Goals"), draw_editor_goals},
                                             {later("Variants"), draw_editor_variants},
                                             {later("Log"), draw_log},
                                             {later("Why"), draw_story},
                                             {later("Faults"), draw_faults},
                                             {later("Fault search"), draw_search}};

}  // namespace

void draw_drawer(Player& player, Box box) {
  Ui& ui = player.ui;
  ImGui::PushStyleColor(ImGuiCol_WindowBg, ui.theme.panel);
  ImGui::PushStyleVar(ImGuiStyleVar_WindowRounding, ui.is_narrow ? 0 : ui.px(12));
  ImGui::PushStyleVar(ImGuiStyleVar_WindowBorderSize, ImGui::GetStyle().FrameBorderSize);
  begin_pane("Drawer", box.from, box.to);
  ImGui::PopStyleVar(2);
  const DrawerContent& content = kDrawerContents[static_cast<std::size_t>(player.drawer)];
  const bool closed =
      title_row(ui, player.drawer == Drawer::part ? player.part_in_hand() : content.title, "close drawer");
  const bool needs_run = player.drawer == Drawer::log || player.drawer == Drawer::story;
  const bool scrolls_itself = player.drawer == Drawer::log;
  if (!scrolls_itself) begin_flat_child(content.title);
  needs_run && !player.can_run() ? wrapped(ui.theme.faint, ui.fonts.body, "This board cannot run yet.")
                                 : content.draw(player);
  if (!scrolls_itself) {
    scroll_by_dragging();
    ImGui::EndChild();
  }
  ImGui::End();
  ImGui::PopStyleColor();
  if (closed) player.drawer = Drawer::none;
}

void draw_inconclusive(Player& player, const std::vector<std::string>& reasons) {
  Ui& ui = player.ui;
  wrapped(ui.theme.warning, ui.fonts.bold, "? inconclusive");
  ui.note("inconclusive");
  for (const std::string& reason : reasons) wrapped(ui.theme.text, ui.fonts.small, "• " + reason);
}

}  // namespace ackboard
