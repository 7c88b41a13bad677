// Paints the figures of explain/diagram: sequence diagrams, and the icons of parts.
#pragma once

#include <cstddef>
#include <string_view>

#include "explain/diagram/sequence.hpp"
#include "gui/views/ui.hpp"

namespace ackboard {

class Player;

// Draws the headline and the numbered steps.
void draw_explanation(Ui& ui, const Sequence& sequence);

// Draws the time chart and the diagram across the current window. If its rows are clickable, it returns the
// event of the row that was clicked, and otherwise kNoEntry.
EntryId draw_sequence(Ui& ui, const Sequence& sequence, bool is_clickable, float zoom = 1);
// A click on a row pauses that board's run at the row's event.
void draw_sequence(Player& player, std::size_t board, const Sequence& sequence);

void draw_part_icon(const Ui& ui, std::string_view kind, ImVec2 center, float side, ImU32 colour);
// Tints a part's card red, and puts a cross on its corner.
void draw_damage_mark(Ui& ui, std::string_view part, ImVec2 from, ImVec2 to);

// Whether what happened is a mishap, to be shown as one.
bool is_bad(What what);

}  // namespace ackboard
