// The four measures of a run: duplicates, completion time, lost writes and monthly cost.
#pragma once

#include "gui/views/ui.hpp"

namespace ackboard {

class Player;

// Both functions draw from the top of the box, and return the height that they take.

// A tile for each measure of the board in hand. A click opens the goals.
float draw_measure_tiles(Player& player, Box box);

// A column for each board of a comparison. A click on its heading brings that board to the front.
float draw_measure_table(Player& player, Box box);

}  // namespace ackboard
