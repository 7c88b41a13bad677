// The board editor of free play. It replaces the boards, the side panel and the timeline of the workbench.
#pragma once

#include <imgui.h>

#include <string>

#include "gui/logic/link_offers.hpp"

namespace ackboard {

class Player;

// Fills the room below the top bar. Returns the lower right corner of the area that shows the board.
ImVec2 draw_editor(Player& player, ImVec2 from, ImVec2 to);

// Each of these draws one page into the current window.
void draw_editor_board(Player& player);
void draw_editor_part(Player& player);
void draw_editor_goals(Player& player);
void draw_editor_variants(Player& player);

// Switches between the editor and the run of the board.
void toggle_editor(Player& player);
// Opens the editor on a template or on the empty board, after asking about unsaved work.
void start_editing(Player& player, std::string_view text);
// Adds the link, or says why it is refused.
void add_link(Player& player, const LinkOffer& offer);
void remove_part(Player& player, const std::string& part);

}  // namespace ackboard
