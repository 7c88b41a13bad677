// The panel beside the boards: the one big switch, the handler, the parameters of the selected part, the
// goals.
#pragma once

#include <imgui.h>

#include <cstdint>
#include <vector>

#include "sim/goals.hpp"

namespace ackboard {

class Player;
class Session;

// In a window of its own, which fills that room: all of it, or one half where there is room for one thing.
enum class SideShows : std::uint8_t { all, changes, goals };
void draw_side(Player& player, ImVec2 from, ImVec2 to, SideShows what = SideShows::all);

void draw_switches(Player& player);
void draw_handler(Player& player);
void draw_params(Player& player);
// `common` leaves out the rarely used parameters that the part does not state.
enum class ParamsShown : std::uint8_t { common, all };
void draw_param_table(Player& player, const std::string& part, ParamsShown shown);
void draw_goals(Player& player);
// Says that a run or a search is inconclusive, and why. `subject` names the board, or is empty.
void draw_inconclusive(Player& player, const std::string& subject, const std::vector<std::string>& reasons);
// Of all boards that are shown; those that nobody wrote only where one misses them.
std::vector<Goal> goals_shown(const Session& session);

}  // namespace ackboard
