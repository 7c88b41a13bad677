// Time: play, pause and step; the timeline with its marks.
#pragma once

#include "gui/views/ui.hpp"

namespace ackboard {

class Player;

// In a window of its own, which fills that room.
void draw_time(Player& player, Box box);
inline constexpr float kTimeline = 128, kNarrowTimeline = 116;  // its heights before the scale

// "Try every fault" and "Suggest a fix", one above the other.
void draw_search_buttons(Player& player, Box box);

// To the next mark of the board in hand after now, or the last before it; false if there is none.
bool go_to_mark(Player& player, bool forwards);

}  // namespace ackboard
