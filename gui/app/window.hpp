// The player in a window.
#pragma once

#include <expected>
#include <string>

namespace ackboard {

class Player;

// Shows the player until its window is closed. Fails if no window can be opened. Needs an ImGui context.
std::expected<void, std::string> show_in_window(Player& player, int width, int height);

}  // namespace ackboard
