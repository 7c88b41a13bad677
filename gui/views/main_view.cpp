#include "gui/views/main_view.hpp"

#include <imgui_internal.h>

#include <algorithm>

#include "gui/logic/texts.hpp"
#include "gui/views/board_view.hpp"
#include "gui/views/drawers.hpp"
#include "gui/views/editor_view.hpp"
#include "gui/views/overlays.hpp"
#include "gui/views/player.hpp"
#include "gui/views/side_view.hpp"
#include "gui/views/stage_view.hpp"
#include "gui/views/time_view.hpp"
#include "gui/views/top_view.hpp"

namespace ackboard {
namespace {

// Of two boards that are shown at a time.
constexpr float kLeastFit = 0.6F;

constexpr float kChoices = 48;  // the height of a row of buttons of which one is chosen

// The width of each of `count` buttons.
float begin_choices(const Ui& ui, const char* window, ImVec2 from, float right, float count) {
  ImGui::SetNextWindowPos(from);
  ImGui::SetNextWindowSize({right - from.x, ui.px(kChoices)});
  ImGui::Begin(window, nullptr, kBackPaneFlags | ImGuiWindowFlags_NoScrollbar);
  return (ImGui::GetContentRegionAvail().x - (count - 1) * ImGui::GetStyle().ItemSpacing.x) / count;
}

// Where two would be too small to read: one of them, and a button for each.
void draw_one_of_both(Player& player, ImVec2 from, ImVec2 to) {
  Ui& ui = player.ui;
  player.boards_shown = BoardsShown::one_at_a_time;
  const float width = begin_choices(ui, "Which board", from, to.x, 2);
  for (std::size_t at = 0; at < player.session.boards(); ++at) {
    if (at > 0) ImGui::SameLine();
    const std::string label = say(player.session.board(at).playback.variant().label);
    ImGui::PushID(static_cast<int>(at));
    const ButtonLook look = at == player.front_board ? ButtonLook::accent : ButtonLook::plain;
    if (button(ui, shortened(ui.fonts.body, label, width - ui.px(16)).c_str(), look, label.c_str(),
               "show board " + std::to_string(at + 1), {width, 0}))
      player.front_board = at;
    ImGui::PopID();
  }
  ImGui::End();
  draw_board(player, player.front_board, {from.x, from.y + ui.px(kChoices)}, to);
}

// Side by side or one above the other, whichever lets the cards be larger.
void draw_boards(Player& player, ImVec2 from, ImVec2 to) {
  if (player.session.boards() == 1) return draw_board(player, 0, from, to);
  const Board& board = player.session.board(0).playback.board();
  const float gap = player.ui.px(1);
  const float title = player.ui.px(34);
  const ImVec2 room(to.x - from.x, to.y - from.y);
  const float beside = fit_of(board, {room.x / 2, room.y - title});
  const float below = fit_of(board, {room.x, room.y / 2 - title});
  player.boards_shown = beside >= below ? BoardsShown::side_by_side : BoardsShown::stacked;
  if (player.is_upright() || std::max(beside, below) < kLeastFit) return draw_one_of_both(player, from, to);
  ImGui::GetBackgroundDrawList()->AddRectFilled(from, to, player.ui.theme.border);
  if (beside >= below) {
    const float middle = (from.x + to.x) / 2;
    draw_board(player, 0, from, {middle - gap, to.y});
    draw_board(player, 1, {middle + gap, from.y}, to);
  } else {
    const float middle = (from.y + to.y) / 2;
    draw_board(player, 0, from, {to.x, middle - gap});
    draw_board(player, 1, {from.x, middle + gap}, to);
  }
}

// Within `room`, whose right end is where the goals begin, which it must not cover. At least as large as
// `least`.
void draw_notice(const Player& player, ImVec2 room, float bottom, ImVec2 least = {}, float left = 0) {
  if (!player.notice) return;
  room.x -= left;
  const Ui& ui = player.ui;
  if (player.notice->is_greeting && player.is_on_stage()) {
    least = {};
    ImGui::SetNextWindowPos({room.x / 2, ui.px(2)}, ImGuiCond_Always, {0.5F, 0.0F});
  } else {
    ImGui::SetNextWindowPos({left + room.x / 2, bottom - ui.px(12)}, ImGuiCond_Always, {0.5F, 1.0F});
  }
  ImGui::SetNextWindowSizeConstraints(least,
                                      {std::max(least.x, std::min(room.x - ui.px(40), ui.px(760))), room.y});
  ImGui::PushStyleVar(ImGuiStyleVar_WindowRounding, ui.px(8));
  ImGui::PushStyleVar(ImGuiStyleVar_WindowBorderSize, ui.theme.border_width);
  ImGui::PushStyleColor(ImGuiCol_WindowBg, ui.theme.card);
  ImGui::PushStyleColor(ImGuiCol_Border, player.notice->is_bad ? ui.theme.bad : ui.theme.accent);
  ImGui::Begin("Notice", nullptr,
               ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_AlwaysAutoResize |
                   ImGuiWindowFlags_NoSavedSettings | ImGuiWindowFlags_NoFocusOnAppearing |
                   ImGuiWindowFlags_NoInputs | ImGuiWindowFlags_NoNav);
  // A dialog that appears takes the front; what is said about it must be seen over it.
  ImGui::BringWindowToDisplayFront(ImGui::GetCurrentWindow());
  wrapped(ui.theme.text, ui.fonts.body, player.notice->words, std::min(room.x - ui.px(80), ui.px(720)));
  ImGui::End();
  ImGui::PopStyleColor(2);
  ImGui::PopStyleVar(2);
}

void draw_in_hand(Player& player, ImVec2 from, ImVec2 to) {
  const bool can_edit = player.levels.level() == nullptr;
  const float width = begin_choices(player.ui, "Which page", from, to.x, can_edit ? 4 : 3);
  player.boards_shown = BoardsShown::one_at_a_time;
  for (const auto& [page, label] : {std::pair{Page::boards, later("Board")},
                                    {Page::changes, later("Change it")},
                                    {Page::goals, later("Goals")}}) {
    if (page != Page::boards) ImGui::SameLine();
    const bool shows = player.drawer == Drawer::none && player.page == page;
    if (button(player.ui, label, shows ? ButtonLook::accent : ButtonLook::plain, "", label, {width, 0})) {
      player.page = page;
      player.drawer = Drawer::none;
    }
  }
  if (can_edit) ImGui::SameLine();
  if (can_edit && button(player.ui, "Edit", ButtonLook::plain, nullptr, {}, {width, 0}))
    toggle_editor(player);
  ImGui::End();
  from.y += player.ui.px(kChoices);
  if (player.drawer != Drawer::none) return draw_drawer(player, from, to);
  if (player.page == Page::boards) return draw_boards(player, from, to);
  draw_side(player, from, to, player.page == Page::changes ? SideShows::changes : SideShows::goals);
}

// The boards between what was asked for, on the left, and what changes them.
void draw_side_by_side(Player& player, ImVec2 from, ImVec2 to, ImVec2 stage) {
  float drawer =
      player.drawer == Drawer::none ? 0 : std::clamp(to.x * 0.29F, player.ui.px(300), player.ui.px(430));
  // Where there is no room for both, what was asked for takes the place of the boards.
  if (player.boards_wanted && stage.x - drawer < player.ui.px(400)) {
    player.drawer = Drawer::none;
    drawer = 0;
  }
  const bool alone = drawer > 0 && stage.x - drawer < player.ui.px(200);
  if (alone) drawer = stage.x;
  if (drawer > 0) draw_drawer(player, from, {drawer, stage.y});
  if (!alone) draw_boards(player, {drawer, from.y}, stage);
  draw_side(player, {stage.x, from.y}, to);
}

}  // namespace

void draw_main(Player& player) {
  const ImVec2 room = ImGui::GetIO().DisplaySize;
  const Ui& ui = player.ui;
  const float top = ui.px(48);
  // Panes end at fractions of pixels; what shines through between two of them is of their colour.
  ImGui::GetBackgroundDrawList()->AddRectFilled({0, 0}, room, ImGui::GetColorU32(ImGuiCol_WindowBg));
  if (player.is_on_stage()) {
    draw_stage(player, room);
    // There is one voice: it takes the place of the headline.
    draw_notice(player, room, ui.px(140), {room.x - ui.px(16), ui.px(76)});
    return draw_overlay(player, room);
  }
  const bool upright = player.is_upright();
  if (upright) ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, {ui.px(8), ui.px(7)});  // for fingers
  draw_top(player, {0, 0}, {room.x, top});
  if (player.is_editing()) {
    const ImVec2 corner = draw_editor(player, {0, top}, room);
    draw_notice(player, {corner.x, room.y}, corner.y);
  } else if (player.session.is_open()) {
    const float time = (player.session.boards() == 1 ? 100.0F : 113.0F) + (upright ? 32.0F : 0.0F);
    const float side = upright ? 0 : std::clamp(room.x * 0.3F, ui.px(310), ui.px(400));
    const ImVec2 stage(room.x - side, room.y - ui.px(time));
    if (upright)
      draw_in_hand(player, {0, top}, stage);
    else
      draw_side_by_side(player, {0, top}, {room.x, stage.y}, stage);
    player.boards_wanted = false;
    draw_time(player, {0, stage.y}, room);
    // A notice hides no card: it stands beside the clock, or else over the timeline.
    const bool is_beside = room.x >= ui.px(1150);
    draw_notice(player, room, is_beside ? stage.y + ui.px(54) : room.y + ui.px(8), {},
                is_beside ? ui.px(640) : 0);
  } else {
    draw_notice(player, room, room.y);
  }
  if (upright) ImGui::PopStyleVar();
  draw_overlay(player, room);
}

}  // namespace ackboard
