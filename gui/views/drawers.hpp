// The parts of the board screen besides the board and its timeline.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "gui/logic/link_offers.hpp"
#include "gui/views/ui.hpp"

namespace ackboard {

class Player;

// The measures, the switches and the result, from the top of the box. Returns where they end.
float draw_board_head(Player& player, Box box);

// The panel beside the board. It shows one of the pages below, each of which draws into the current window.
void draw_drawer(Player& player, Box box);

void draw_editor_part(Player& player);
void draw_editor_goals(Player& player);
void draw_editor_variants(Player& player);
void draw_log(Player& player);     // every entry of the trace, or those of one job
void draw_story(Player& player);   // what went wrong, in sentences, and the diagram of one job
void draw_faults(Player& player);  // the faults of the scenario
void draw_search(Player& player);  // every single fault, tried

// Draws "Suggest a fix" for a search or a run that failed. Returns true when the user has applied one.
bool draw_fix_offer(Player& player, bool for_own_faults);

void draw_handler(Player& player);
// Chooses, adds, renames and removes the `handlers` of the part in hand.
void draw_handler_choice(Player& player, const std::string& part);

// `common` leaves out the rarely used parameters that the part does not state.
enum class ParamsShown : std::uint8_t { common, all };
void draw_param_table(Player& player, const std::string& part, ParamsShown shown);

// The settings that the open level lets the player change, of all parts.
void draw_level_params(Player& player);

// Says that a run or a search is inconclusive, and why.
void draw_inconclusive(Player& player, const std::vector<std::string>& reasons);

// Opens a template or the empty board, after asking about unsaved work.
void start_editing(Player& player, std::string_view text);

// Adds the link, or says why it is refused.
void add_link(Player& player, const LinkOffer& offer);
void remove_part(Player& player, const std::string& part);

}  // namespace ackboard
