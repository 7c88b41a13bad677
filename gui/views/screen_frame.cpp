#include "gui/views/screen_frame.hpp"

#include <algorithm>

#include "gui/views/fields.hpp"
#include "gui/views/imgui_compat.hpp"

namespace ackboard {
namespace {

constexpr float kWidestBody = 1400;

// A very wide window has its content in the middle.
float side_margin(const Ui& ui, float width) {
  return std::max(ui.margin(), (width - ui.px(kWidestBody)) / 2);
}

}  // namespace

void begin_fixed_pane(const char* name, Box box) {
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, ImVec2(0, 0));
  begin_pane(name, box.from, box.to,
             kBackPaneFlags | ImGuiWindowFlags_NoScrollbar | ImGuiWindowFlags_NoScrollWithMouse);
  ImGui::PopStyleVar();
  ImGui::SetScrollY(0);  // the keyboard's focus would scroll it
  ImGui::SetScrollX(0);
}

Box begin_body(const Ui& ui, Box visible) {
  ImGui::SetCursorScreenPos(visible.from);
  begin_flat_child("body", {visible.width(), std::max(1.0F, visible.height())});
  ImGui::SetScrollX(0);
  const float top = ImGui::GetCursorScreenPos().y, margin = side_margin(ui, visible.width());
  return {{visible.from.x + margin, top}, {visible.to.x - margin, top + visible.height()}};
}

void end_body(const Ui& ui, float bottom, bool scrolls_by_dragging) {
  // Only `bottom` decides the height: the cards of a board may lie far outside the window.
  ImGui::SetCursorScreenPos({ImGui::GetWindowPos().x, bottom - ui.px(1)});
  ImGui::Dummy({0, 0});
  ImGui::GetCurrentWindow()->DC.CursorMaxPos = {ImGui::GetWindowPos().x, bottom - ui.px(1)};
  if (scrolls_by_dragging) scroll_by_dragging();
  ImGui::EndChild();
}

Box body_box(const Ui& ui) {
  const ImVec2 room = ImGui::GetIO().DisplaySize;
  return {{0, ui.px(kTopBar)}, {room.x, room.y - ui.px(kBottomBar)}};
}

Box bottom_box(const Ui& ui) {
  const ImVec2 room = ImGui::GetIO().DisplaySize;
  const float margin = side_margin(ui, room.x), bottom = room.y - ui.px(ui.is_narrow ? 14 : 18);
  return {{margin, bottom - ui.px(44)}, {room.x - margin, bottom}};
}

bool bar_button(Ui& ui, Box& row, BarEnd end, const std::string& label, const std::string& name,
                ButtonLook look, float least_width, const char* hint) {
  const float words = text_size(ui.fonts.bold, font_size(ui.fonts.bold), label).x;
  const float width = std::max(ui.px(least_width), words + ui.px(ui.is_narrow || least_width < 44 ? 25 : 32));
  ImGui::SetCursorScreenPos({end == BarEnd::left ? row.from.x : row.to.x - width, row.from.y});
  const float taken = width + ui.px(look == ButtonLook::quiet ? 0 : 8);
  end == BarEnd::left ? row.from.x += taken : row.to.x -= taken;
  return button(ui, (label + "###" + name).c_str(), look, hint, name, {width, row.height()});
}

bool main_button(Ui& ui, Box& row, const std::string& label, const std::string& name) {
  return bar_button(ui, row, BarEnd::right, label, name, ButtonLook::accent,
                    ui.is_narrow ? row.width() / ui.scale : 180);
}

}  // namespace ackboard
