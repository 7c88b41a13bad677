#include "gui/logic/texts.hpp"
#include "gui/views/drawers.hpp"
#include "gui/views/player.hpp"

namespace ackboard {
namespace {

struct DrawerContent {
  const char* title;
  void (*draw)(Player&);
};

DrawerContent content_of(Drawer drawer) {
  switch (drawer) {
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

void draw_drawer(Player& player, ImVec2 from, ImVec2 to) {
  begin_pane("Drawer", from, to);
  ImGui::AlignTextToFramePadding();
  const DrawerContent content = content_of(player.drawer);
  heading(player.ui, content.title);
  const float side = ImGui::GetFrameHeight();
  ImGui::SameLine(ImGui::GetWindowContentRegionMax().x - side);
  const bool closed =
      button(player.ui, "✗##close", ButtonLook::quiet, later("Close (Esc)"), "close drawer", {side, 0});
  content.draw(player);
  ImGui::End();
  if (closed) player.drawer = Drawer::none;
}

}  // namespace ackboard
