// The player's screens. Each fills the window.
#pragma once

namespace ackboard {

class Player;

// The current screen, and the dialog and the notice that lie over it.
void draw_main(Player& player);

// The mini board with its one switch.
void draw_first_stop(Player& player);

// The line of levels.
void draw_map(Player& player);

// A level: one headline, the queue, the worker and the customers, and one main button.
void draw_stage(Player& player);

// Any board, for watching and editing.
void draw_board_screen(Player& player);

// Begins a screen that is one window, and gives it the keyboard's focus when it changes. End it with
// ImGui::End().
void begin_screen(Player& player, const char* name);

}  // namespace ackboard
