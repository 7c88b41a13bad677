// The screen of any board: its measures, the board itself, its timeline, and a panel on request.
#include <algorithm>

#include "gui/logic/board_edit.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/views/board_view.hpp"
#include "gui/views/drawers.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/screen_frame.hpp"
#include "gui/views/screens.hpp"
#include "gui/views/time_view.hpp"
#include "io/text/say.hpp"

namespace ackboard {
namespace {

std::string title_of_board(const Player& player) {
  const Session& session = player.session;
  if (const Level* level = player.levels.level()) return say(level->lesson.title);
  const std::string variant =
      session.variants().size() > 1 && !player.ui.is_narrow ? " · " + session.board_label() : "";
  return (session.edits().is_saved() ? "" : "• ") + session.name() + variant;
}

void draw_part_menu(Player& player) {
  if (!ImGui::BeginPopup("parts")) return;
  for (const PartKind* kind : part_kinds()) {
    if (menu_item(player.ui, with_words(kind->name), std::string("add part ").append(kind->name)))
      player.after_frame([kind](Player& each) {
        const std::string name = unused_part_name(each.session.edits().document(), *kind);
        each.session.change_variant(with_part(each.session.scenario(), *kind, name), say("with {1}", {name}));
        each.selection.part = name;
      });
    if (ImGui::IsItemHovered()) tooltip(player.ui, kind->meaning);
  }
  scroll_by_dragging();
  ImGui::EndPopup();
}

void draw_board_tools(Player& player, Box row) {
  Ui& ui = player.ui;
  const Session& session = player.session;
  const auto tool = [&](const std::string& label, const char* name, void (*act)(Player&)) {
    const bool fits = Signs(ui).size_of(kBodyText, label, true).x + ui.px(25) <= row.width();
    if (fits && bar_button(ui, row, BarEnd::left, label, name, ButtonLook::quiet)) player.after_frame(act);
  };
  if (player.levels.level() == nullptr) {
    if (bar_button(ui, row, BarEnd::left, say("+ Add part"), "add part")) ImGui::OpenPopup("parts");
    draw_part_menu(player);
  }
  if (session.edits().can_undo()) tool(say("Undo"), "undo", [](Player& each) { each.undo(); });
  if (session.edits().can_redo()) tool(say("Redo"), "redo", [](Player& each) { each.redo(); });
  if (session.variants().size() > 1)
    tool(say("Variants"), "all variants", [](Player& each) { each.show(Drawer::variants); });
  if (player.camera.zoom != 1) tool(say("Fit"), "fit", [](Player& each) { each.camera = {}; });
  const std::string hint = say("Drag one part onto another to link them.");
  if (!player.can_run() && player.sketch(0).parts.size() > 1 && !ui.is_narrow &&
      Signs(ui).size_of(kSmallText, hint).x < row.width())
    Signs(ui).right({row.to.x, row.middle().y}, kSmallText, ui.theme.faint, hint);
}

// Two boards stand one above the other if both are readable there. Otherwise the table's headings choose one.
void draw_shown_boards(Player& player, Box room) {
  const std::vector<std::size_t> boards =
      player.can_run() ? player.session.shown() : std::vector<std::size_t>{0};
  const float title = player.ui.px(22), half = room.height() / 2;
  std::vector<BoardCanvas> both;
  for (std::size_t at = 0; boards.size() == 2 && at < 2; ++at) {
    BoardCanvas canvas = canvas_of(player, boards[at], room.width());
    if (canvas.fit_in({room.width(), half - title}) >= 0.85F) both.push_back(std::move(canvas));
  }
  if (both.size() < 2) {
    BoardCanvas canvas = canvas_of(player, player.front_board(), room.width());
    return draw_board(player, player.front_board(), canvas, room);
  }
  for (std::size_t at = 0; at < 2; ++at) {
    const float top = room.from.y + half * static_cast<float>(at);
    Signs(player.ui).words({room.from.x, top + player.ui.px(4)}, kSmallText, player.ui.theme.faint,
                           player.session.board(boards[at]).playback.variant().label, true);
    draw_board(player, boards[at], both[at], {{room.from.x, top + title}, {room.to.x, top + half}});
  }
}

// All but the timeline scrolls, and a panel takes the whole screen.
void draw_narrow_board_screen(Player& player, Box rest) {
  Ui& ui = player.ui;
  if (player.drawer != Drawer::none) return draw_drawer(player, rest);
  const float time = player.can_run() ? ui.px(kNarrowTimeline) : 0;
  begin_fixed_pane("Board", {rest.from, {rest.to.x, rest.to.y - time}});
  Box body = begin_body(ui, {rest.from, {rest.to.x, rest.to.y - time}});
  body.from.y = draw_board_head(player, body) + ui.px(4);
  draw_board_tools(player, {body.from, {body.to.x, body.from.y + ui.px(44)}});
  body.from.y += ui.px(52);
  BoardCanvas canvas = canvas_of(player, player.front_board(), body.width());
  body.to.y = body.from.y + canvas.natural_height();
  draw_board(player, player.front_board(), canvas, body);
  if (player.can_run())
    draw_search_buttons(player, {{body.from.x, body.to.y + ui.px(8)}, {body.to.x, body.to.y + ui.px(104)}});
  end_body(ui, body.to.y + ui.px(player.can_run() ? 116 : 8));
  ImGui::End();
  if (player.can_run()) draw_time(player, {{0, rest.to.y - time}, rest.to});
}

}  // namespace

void draw_board_screen(Player& player) {
  Ui& ui = player.ui;
  const ImVec2 room = ImGui::GetIO().DisplaySize;
  const float margin = ui.margin(), gap = ui.px(12), bar = ui.px(kTopBar);
  float& head = player.editor.head_bottom;
  player.focused_step.reset();
  begin_fixed_pane("Top", {{0, 0}, {room.x, ui.is_narrow ? bar : std::max(bar, head)}});
  draw_top_bar(player, title_of_board(player));
  if (!ui.is_narrow) head = draw_board_head(player, {{margin, bar}, {room.x - margin, room.y}});
  ImGui::End();
  if (ui.is_narrow) return draw_narrow_board_screen(player, {{0, bar}, room});
  const float bottom = room.y - ui.px(18), time = bottom - (player.can_run() ? ui.px(kTimeline) : 0);
  const float panel = player.drawer == Drawer::none ? 0 : std::clamp(room.x * 0.3F, ui.px(360), ui.px(440));
  const float right = room.x - margin - (panel > 0 ? panel + gap : 0), tools = time - ui.px(46);
  begin_fixed_pane("Board", {{0, head}, {panel > 0 ? right + gap : room.x, time}});
  draw_shown_boards(player, {{margin, head}, {right - (panel > 0 ? gap : 0), tools}});
  draw_board_tools(player, {{margin, tools}, {right, tools + ui.px(38)}});
  ImGui::End();
  if (player.can_run()) draw_time(player, {{margin, time}, {right, bottom}});
  if (panel > 0) draw_drawer(player, {{right + gap, head + ui.px(4)}, {room.x - margin, bottom}});
}

}  // namespace ackboard
