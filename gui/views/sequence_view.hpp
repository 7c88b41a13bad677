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

// Whether the diagram keeps the size of its text in that width.
bool sequence_fits(const Ui& ui, const Sequence& sequence, float width);

// Draws the time chart and the diagram across the current window, or in that width. If its rows are
// clickable, it returns the event of the row that was clicked, and otherwise kNoEntry.
EntryId draw_sequence(Ui& ui, const Sequence& sequence, bool is_clickable, float width = 0);
// A click on a row pauses that board's run at the row's event.
void draw_sequence(Player& player, std::size_t board, const Sequence& sequence);

void draw_part_icon(const Ui& ui, std::string_view kind, ImVec2 center, float side, ImU32 colour);
// Whether what happened is a mishap, to be shown as one.
bool is_bad(What what);

}  // namespace ackboard
