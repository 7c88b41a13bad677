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

DrawerContent content_of(Drawer drawer) {
  switch (drawer) {
    case Drawer::part:
      return {"", draw_editor_part};
    case Drawer::goals:
      return {later("Goals"), draw_editor_goals};
    case Drawer::variants:
      return {later("Variants"), draw_editor_variants};
    case Drawer::log:
      return {later("Log"), draw_log};
    case Drawer::story:
      return {later("Why"), draw_story};
    case Drawer::faults:
      return {later("Faults"), draw_faults};
    case Drawer::search:
      return {later("Fault search"), draw_search};
    case Drawer::none:
      break;
  }
  return {"", [](Player&) {}};
}

}  // namespace

void draw_drawer(Player& player, Box box) {
  Ui& ui = player.ui;
  ImGui::PushStyleColor(ImGuiCol_WindowBg, ui.theme.panel);
  ImGui::PushStyleVar(ImGuiStyleVar_WindowRounding, ui.is_narrow ? 0 : ui.px(12));
  ImGui::PushStyleVar(ImGuiStyleVar_WindowBorderSize, ImGui::GetStyle().FrameBorderSize);
  begin_pane("Drawer", box.from, box.to);
  ImGui::PopStyleVar(2);
  const DrawerContent content = content_of(player.drawer);
  ImGui::AlignTextToFramePadding();
  text(ui.theme.text, ui.fonts.title, player.drawer == Drawer::part ? player.part_in_hand() : content.title);
  const float side = ImGui::GetFrameHeight();
  ImGui::SameLine(ImGui::GetWindowContentRegionMax().x - side);
  const bool closed =
      button(ui, "✗##close", ButtonLook::quiet, later("Close (Esc)"), "close drawer", {side, 0});
  const bool needs_run = player.drawer == Drawer::log || player.drawer == Drawer::story;
  const bool scrolls_itself = player.drawer >= Drawer::log;
  if (!scrolls_itself) begin_flat_child(*content.title != 0 ? content.title : "part");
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
