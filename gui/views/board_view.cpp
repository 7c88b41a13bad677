#include "gui/views/board_view.hpp"

#include <algorithm>

#include "gui/views/drawers.hpp"
#include "gui/views/imgui_compat.hpp"
#include "gui/views/message_menu.hpp"
#include "io/text/say.hpp"

namespace ackboard {
namespace {

// The wheel zooms at the pointer, and a drag moves the board. On a narrow screen both scroll the page
// instead, and a drag moves the board only sideways.
void move_camera(Player& player, Box room) {
  const ImGuiIO& io = ImGui::GetIO();
  if (!ImGui::IsWindowHovered(ImGuiHoveredFlags_AllowWhenBlockedByActiveItem)) return;
  const bool is_narrow = player.ui.is_narrow;
  if (io.MouseWheel != 0 && !is_narrow && room.contains(io.MousePos))
    player.camera.zoom_by(io.MouseWheel > 0 ? 1.15F : 1 / 1.15F,
                          {io.MousePos.x - room.middle().x, io.MousePos.y - room.middle().y});
  const bool drags = ImGui::IsMouseDragging(ImGuiMouseButton_Left) && !player.editor.drag &&
                     room.contains(io.MouseClickedPos[0]);
  if (!drags && !ImGui::IsMouseDragging(ImGuiMouseButton_Middle)) return;
  player.camera.moved.x += io.MouseDelta.x;
  if (!is_narrow) player.camera.moved.y += io.MouseDelta.y;
}

// Moves the board until the card is in view.
void reveal_card(Player& player, Box card, Box room) {
  ImVec2& moved = player.camera.moved;
  moved.x += std::max(0.0F, room.from.x - card.from.x) - std::max(0.0F, card.to.x - room.to.x);
  if (!player.ui.is_narrow)
    moved.y += std::max(0.0F, room.from.y - card.from.y) - std::max(0.0F, card.to.y - room.to.y);
}

void draw_cards(Player& player, std::size_t board, const BoardCanvas& canvas, Box room) {
  const bool can_link = board == 0 && player.levels.level() == nullptr && !player.ui.is_narrow;
  for (std::size_t card = 0; card < canvas.cards().size(); ++card) {
    const std::string& name = canvas.cards()[card].name;
    const Touched touched = touch(player.ui, "part " + name + (board == 0 ? "" : " 2"), canvas.box_of(card));
    const bool is_new = board == 0 && player.editor.revealed != name && player.selection.part == name;
    if (is_new) player.editor.revealed = name;
    if (is_new || (ImGui::IsItemFocused() && ImGui::GetIO().NavVisible))
      reveal_card(player, canvas.box_of(card), room);
    if (can_link && ImGui::IsItemActivated() && ImGui::IsMouseClicked(ImGuiMouseButton_Left))
      player.editor.drag = {name, {}};
    const bool was_dragged = ImGui::GetIO().MouseDragMaxDistanceSqr[0] > player.ui.px(12) * player.ui.px(12);
    if (touched.pressed && !(was_dragged && ImGui::IsMouseReleased(ImGuiMouseButton_Left)))
      player.after_frame([name](Player& each) { each.select_part(name); });
    canvas.draw_card(card, touched.hovered);
  }
}

// A card that is dragged onto another links the two.
void follow_drag(Player& player, const BoardCanvas& canvas) {
  Editor::Drag& drag = *player.editor.drag;
  const std::size_t from = player.sketch(0).index_of(drag.from), cards = canvas.cards().size();
  const ImVec2 pointer = ImGui::GetMousePos();
  if (pointer.x >= 0) {  // a finger that is lifted has no position
    drag.over.reset();
    for (std::size_t card = 0; card < cards; ++card) {
      if (card != from && canvas.box_of(card).contains(pointer)) drag.over = card;
    }
  }
  if (from < cards && ImGui::IsMouseDown(ImGuiMouseButton_Left)) {
    if (canvas.box_of(from).contains(pointer)) return;
    for (std::size_t card = 0; card < cards; ++card) {
      const Box box = canvas.box_of(card);
      const bool accepts = player.editor.offers(player.session, drag.from)[card].refusal.empty();
      if (card != from)
        canvas.signs().panel(box.from, box.to, accepts ? 0 : faded(player.ui.theme.background, 0.65F),
                             accepts ? player.ui.theme.good : 0, 12, 2);
    }
    return canvas.signs().arrow(canvas.box_of(from).middle(), pointer, player.ui.theme.accent);
  }
  if (from < cards && drag.over && *drag.over < cards)
    player.after_frame([offer = player.editor.offers(player.session, drag.from)[*drag.over]](Player& each) {
      add_link(each, offer);
    });
  player.editor.drag.reset();
}

}  // namespace

void draw_board(Player& player, std::size_t board, BoardCanvas& canvas, Box room) {
  move_camera(player, room);
  canvas.place(room, player.camera);
  ImGui::PushClipRect({0, room.from.y}, {ImGui::GetIO().DisplaySize.x, room.to.y}, true);
  canvas.draw_links();
  draw_cards(player, board, canvas, room);
  const std::optional<PickedFlight> under_pointer =
      player.can_run() ? draw_flights(player, board, canvas) : std::nullopt;
  if (board == 0 && player.editor.drag) follow_drag(player, canvas);
  ImGui::PopClipRect();
  if (under_pointer && ImGui::IsWindowHovered()) {
    tooltip(player.ui,
            flight_words(player, *under_pointer) + "\n" + say("Click to lose it, or to see why it is here."));
    if (ImGui::IsMouseClicked(ImGuiMouseButton_Left)) pick(player, *under_pointer);
  }
  draw_message_menu(player, board);
}

}  // namespace ackboard
