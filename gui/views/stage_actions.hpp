// What a person does on the stage of a level, whatever they press for it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "gui/logic/stage.hpp"

namespace ackboard {

class Player;

// The level that was opened begins: with the message to lose, a guess, or the board to build.
void begin_level(Player& player);

// The one blue button: what comes next.
void press_next(Player& player);
// The search has ended, and the board has not won all stars. The blue button then leads back to the board.
bool lacks_a_star(const Player& player);
// The fault that costs a board with one star its second, such as "crash"; empty if none was found. The blue
// button then plays it.
std::string costly_fault(const Player& player);
// Precondition: the session has a problem.
std::string why_it_cannot_run(const Player& player);

// The kind of the level's queue, which decides what an acknowledgment is called.
const QueueKind* queue_on_stage(const Player& player);

// To the next level, or to the ending.
void go_onward(Player& player);
// The person made mishaps of their own, and the board met its goals all the same.
bool is_harmless_mishap(const Stage& stage);
// To the end of the run, at once; while something is built, runs it.
void skip_ahead(Player& player);

void guess(Player& player, std::optional<std::int64_t> value);

// Mishaps by hand, from now on in this run. They are no part of the board and win nothing.
void lose_on_stage(Player& player, const Travel& travel);
void crash_on_stage(Player& player, int after_step);
// Plays the board under the first single fault that breaks it.
void play_break(Player& player, std::size_t which);

// Between the stage and the workbench, which shows the same run with all instruments.
void open_workbench(Player& player);
void back_to_stage(Player& player);

}  // namespace ackboard
