// What all screens have in common: the bar at the top, a body that scrolls, and buttons at the bottom.
#pragma once

#include <string>

#include "gui/views/ui.hpp"

namespace ackboard {

class Player;

inline constexpr float kTopBar = 56, kBottomBar = 72;  // their heights before the scale

// Begins a window without padding that does not scroll. End it with ImGui::End().
void begin_fixed_pane(const char* name, Box box);

// Draws the title, the actions of the current screen and its menu. Returns the room between them.
Box draw_top_bar(Player& player, const std::string& title);

// Begins the part of a screen that scrolls. Returns its box without the margins, moved by the scroll
// position.
Box begin_body(const Ui& ui, Box visible);

// `bottom` is where the content ends. Dragging scrolls the body unless it drags something else.
void end_body(const Ui& ui, float bottom, bool scrolls_by_dragging = true);

// The box between the two bars, and that of the buttons at the bottom.
Box body_box(const Ui& ui);
Box bottom_box(const Ui& ui);

enum class BarEnd : std::uint8_t { left, right };

// Takes a button from one end of `row`, at least `least_width` wide before the scale. `label` is translated
// already.
bool bar_button(Ui& ui, Box& row, BarEnd end, const std::string& label, const std::string& name,
                ButtonLook look = ButtonLook::outlined, float least_width = 44, const char* hint = nullptr);

// The one main action, at the right end. On a narrow screen it takes the rest of the row.
bool main_button(Ui& ui, Box& row, const std::string& label, const std::string& name);

}  // namespace ackboard
