// A board of the session on a canvas, where its parts are selected and linked and its messages are lost.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "gui/views/board_canvas.hpp"
#include "gui/views/player.hpp"

namespace ackboard {

// The cards and links of that board now. While the document cannot run, board 0 is its sketch.
BoardCanvas canvas_of(Player& player, std::size_t board, float width);

// Draws into the current window.
void draw_board(Player& player, std::size_t board, BoardCanvas& canvas, Box room);

// Draws the messages that are on their way. Returns the one under the pointer.
std::optional<PickedFlight> draw_flights(Player& player, std::size_t board, const BoardCanvas& canvas);

// A count of a part, such as "rows 12". Its color is 0 unless it reports a fault or damage.
struct CountLine {
  std::string words;
  ImU32 colour = 0;
};

// The counts of all replicas of a part now, the most telling one first.
std::vector<CountLine> count_lines(Player& player, std::size_t board, const std::string& part);

}  // namespace ackboard
