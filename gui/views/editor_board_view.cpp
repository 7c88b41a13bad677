// The editor's palette, and its board: a card for each part, which is dragged onto another to link the two.
#include <algorithm>
#include <cmath>

#include "gui/logic/board_edit.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/views/editor_view.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/player.hpp"
#include "gui/views/sequence_view.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

void draw_palette(Player& player) {
  for (const PartKind* kind : part_kinds()) {
    const std::string meaning(kind->meaning);
    // The spaces leave room for the icon.
    const Ui& ui = player.ui;
    const bool has_icon = !player.is_upright();
    const bool is_pressed = flowing_button(player.ui, (has_icon ? "+       " : "+ ") + term_words(kind->name),
                                           std::string("add part ").append(kind->name),
                                           kind == part_kinds().front(), ButtonLook::plain, meaning.c_str());
    const ImVec2 corner = ImGui::GetItemRectMin();
    if (has_icon)
      draw_part_icon(ui, kind->name, {corner.x + ui.px(32), corner.y + ImGui::GetFrameHeight() / 2},
                     ui.px(16), ui.theme.accent);
    if (!is_pressed) continue;
    Session& session = player.session;
    player.selection.part = unused_part_name(session.edits().document(), *kind);
    player.editor.page = EditorPage::board;
    session.change_variant(with_part(session.scenario(), *kind, player.selection.part),
                           say("with {1}", {player.selection.part}));
  }
}

// Puts the parts of each rank into a row, or into several if they do not fit. The file stores no positions.
std::vector<ImRect> place_cards(const Ui& ui, const Sketch& sketch, ImVec2 corner, ImVec2 room) {
  const float gap = ui.px(8);
  const auto most = static_cast<std::size_t>(std::max(1.0F, (room.x + gap) / ui.px(100)));
  std::size_t last_rank = 0;
  for (const SketchPart& part : sketch.parts) last_rank = std::max(last_rank, part.rank);
  std::vector<std::vector<std::size_t>> rows;
  for (std::size_t rank = 0; rank <= last_rank; ++rank) {
    for (std::size_t at = 0; at < sketch.parts.size(); ++at) {
      if (sketch.parts[at].rank != rank) continue;
      if (rows.empty() || rows.back().size() == most || sketch.parts[rows.back().front()].rank != rank)
        rows.emplace_back();
      rows.back().push_back(at);
    }
  }
  const float count = std::max(4.0F, static_cast<float>(rows.size()));
  const float pitch = std::clamp((room.y - gap) / (count - 0.3F), ui.px(68), ui.px(136));
  std::vector<ImRect> cards(sketch.parts.size());
  float y = corner.y;
  for (const std::vector<std::size_t>& row : rows) {
    const auto across = static_cast<float>(row.size());
    const float step = std::min(ui.px(330), (room.x + gap) / across);
    float x = corner.x + (room.x + gap - across * step) / 2;
    for (const std::size_t at : row) {
      cards[at] = {x, y, x + step - gap, y + pitch * 0.7F};
      x += step;
    }
    y += pitch;
  }
  return cards;
}

void draw_link_arrow(const Ui& ui, ImVec2 from, ImVec2 to, ImU32 colour) {
  const float length = std::max(1.0F, std::hypot(to.x - from.x, to.y - from.y));
  const ImVec2 back((from.x - to.x) / length * ui.px(10), (from.y - to.y) / length * ui.px(10));
  const ImVec2 base(to.x + back.x, to.y + back.y);
  ImDrawList& list = *ImGui::GetWindowDrawList();
  list.AddLine(from, base, colour, ui.px(2));
  list.AddTriangleFilled(to, {base.x + back.y / 2, base.y - back.x / 2},
                         {base.x - back.y / 2, base.y + back.x / 2}, colour);
}

void draw_sketch_links(const Ui& ui, const Sketch& sketch, const std::vector<ImRect>& cards) {
  for (const SketchLink& link : sketch.links) {
    const ImRect &from = cards[link.from], &to = cards[link.to];
    const bool goes_down = from.Min.y < to.Min.y;
    draw_link_arrow(ui, {from.GetCenter().x, goes_down ? from.Max.y : from.Min.y},
                    {to.GetCenter().x, goes_down ? to.Min.y : to.Max.y}, ui.theme.faint);
  }
}

void draw_sketch_words(const Ui& ui, const SketchPart& part, const ImRect& card, float alpha) {
  ImDrawList& list = *ImGui::GetWindowDrawList();
  // A small card has its icon in a corner, and smaller text.
  const bool is_roomy = card.GetWidth() >= ui.px(190);
  const float icon = ui.px(is_roomy ? 32 : 16), indent = ui.px(is_roomy ? 56 : 8);
  const ImVec2 center = is_roomy ? ImVec2(card.Min.x + indent / 2, card.GetCenter().y)
                                 : ImVec2(card.Max.x - ui.px(13), card.Max.y - ui.px(13));
  draw_part_icon(ui, part.kind->name, center, icon, faded(ui.theme.accent, alpha));
  ImFont* font = is_roomy ? ui.fonts.body : ui.fonts.small;
  ImFont* bold = is_roomy ? ui.fonts.bold_for(ui.px(17)) : ui.fonts.bold;
  const float small = font_size(font);
  float width = card.GetWidth() - indent - ui.px(8);
  ImVec2 at(card.Min.x + indent, card.Min.y + ui.px(card.GetHeight() > ui.px(80) ? 12 : 6));
  const bool is_wrong = !part.problems.empty();
  std::string name = (is_wrong ? "! " : "") + part.name;
  if (part.replicas > 1) name += " × " + std::to_string(part.replicas);
  draw_text(list, bold, font_size(bold), at, faded(is_wrong ? ui.theme.warning : ui.theme.text, alpha), name,
            width);
  at.y += font_size(bold) + ui.px(4);
  if (!is_roomy) width -= icon;
  std::string facts = part.name == part.kind->name ? "" : term_words(part.kind->name);
  if (part.micro_usd > 0)
    facts += (facts.empty() ? "" : " · ") + say("{1}/mo", {rounded_text(Quantity::money, part.micro_usd)});
  const auto has_room = [&] { return at.y + 2 * small + ui.px(4) < card.Max.y; };  // for one more line below
  if (!facts.empty() && (!is_wrong || has_room())) {
    draw_text(list, font, small, at, faded(ui.theme.faint, alpha), facts, width);
    at.y += small + ui.px(2);
  }
  std::string rest = is_wrong ? part.problems.front() : part.summary;
  if (at.y + small > card.Max.y) return;
  std::erase(rest, '`');
  while (!rest.empty()) {
    const std::size_t end = has_room() ? in_lines(font, rest, width).find('\n') : std::string::npos;
    draw_text(list, font, small, at, faded(is_wrong ? ui.theme.warning : ui.theme.faint, alpha),
              rest.substr(0, end), width);
    rest.erase(0, end == std::string::npos ? end : end + 1);
    at.y += small + ui.px(1);
  }
}

// Whether the run, or a counterexample of the search, has its damage at this part.
bool takes_damage(Player& player, const std::string& part) {
  const auto is_in = [&](const std::vector<Sequence>& failures) {
    return std::any_of(failures.begin(), failures.end(),
                       [&](const Sequence& each) { return each.has_damage_at(part); });
  };
  if (!player.session.problems().empty()) return false;
  return is_in(player.failures(0)) || (player.is_search_current() && is_in(player.found_diagrams));
}

// `offer` is set while another card is dragged.
void draw_sketch_card(Player& player, const SketchPart& part, const ImRect& card, const LinkOffer* offer) {
  Ui& ui = player.ui;
  const bool is_selected = player.part_in_hand() == part.name;
  ImGui::SetCursorScreenPos(card.Min);
  ImGui::PushID(part.name.c_str());
  if (invisible_button("card", card.GetSize())) {
    player.selection.part = part.name;
    player.editor.page = EditorPage::part;
  }
  ImGui::PopID();
  ui.note("part " + part.name);
  if (ImGui::IsItemActivated() && ImGui::IsMouseClicked(ImGuiMouseButton_Left))
    player.editor.drag = {part.name, {}};
  const bool accepts = offer != nullptr && offer->refusal.empty();
  const float alpha = offer != nullptr && !accepts ? 0.35F : 1.0F;
  const ImU32 border = accepts                  ? ui.theme.good
                       : is_selected            ? ui.theme.accent
                       : !part.problems.empty() ? ui.theme.warning
                                                : ui.theme.border;
  ImDrawList& list = *ImGui::GetWindowDrawList();
  list.AddRectFilled(card.Min, card.Max, ImGui::IsItemHovered() ? ui.theme.card_hovered : ui.theme.card,
                     ui.px(8));
  list.AddRect(card.Min, card.Max, faded(border, alpha), ui.px(8), 0,
               (accepts || is_selected ? 2.0F : 1.0F) * ui.theme.border_width);
  if (ImGui::IsItemFocused() && ImGui::GetIO().NavVisible)
    list.AddRect({card.Min.x + ui.px(3), card.Min.y + ui.px(3)},
                 {card.Max.x - ui.px(3), card.Max.y - ui.px(3)}, ui.theme.accent, ui.px(6), 0, ui.px(2));
  if (offer == nullptr && takes_damage(player, part.name))
    draw_damage_mark(ui, part.name, card.Min, card.Max);
  list.AddCircleFilled({card.GetCenter().x, card.Max.y}, ui.px(5), faded(ui.theme.accent, alpha));
  draw_sketch_words(ui, part, card, alpha);
}

void follow_drag(Player& player, const Sketch& sketch, const std::vector<ImRect>& cards) {
  Editor::Drag& drag = *player.editor.drag;
  const std::size_t from = sketch.index_of(drag.from);
  const ImVec2 pointer = ImGui::GetMousePos();
  if (pointer.x >= 0) {  // a finger that is lifted has no position
    drag.over.reset();
    for (std::size_t at = 0; at < cards.size(); ++at) {
      if (at != from && cards[at].Contains(pointer) && ImGui::GetCurrentWindow()->InnerRect.Contains(pointer))
        drag.over = at;
    }
  }
  if (ImGui::IsMouseDown(ImGuiMouseButton_Left) && from < cards.size()) {
    if (!cards[from].Contains(pointer))
      draw_link_arrow(player.ui, {cards[from].GetCenter().x, cards[from].Max.y}, pointer,
                      player.ui.theme.accent);
    return;
  }
  if (drag.over && *drag.over < cards.size() && from < cards.size())
    add_link(player, player.editor.offers(player.session, drag.from)[*drag.over]);
  player.editor.drag.reset();
}

}  // namespace

void draw_editor_board(Player& player) {
  draw_palette(player);
  const Sketch& sketch = player.editor.sketch(player.session);
  wrapped(
      player.ui.theme.faint, sketch.parts.empty() ? player.ui.fonts.body : player.ui.fonts.small,
      sketch.parts.empty()
          ? later(
                "Add parts with the buttons above. Start with a producer, a broker (the queue) and a worker. "
                "A worker can also use a database, a payment provider, or a service such as a mail sender.")
          : later("Drag one part onto another to link them."));
  if (player.session.variants().size() > 1)
    wrapped(player.ui.theme.accent, player.ui.fonts.small,
            say("You are editing the variant {1}.", {player.session.variant()}));
  const std::vector<ImRect> cards =
      place_cards(player.ui, sketch, ImGui::GetCursorScreenPos(), ImGui::GetContentRegionAvail());
  draw_sketch_links(player.ui, sketch, cards);
  const bool is_dragging = player.editor.drag && ImGui::IsMouseDragging(ImGuiMouseButton_Left);
  const std::string dragged = is_dragging ? player.editor.drag->from : "";
  for (std::size_t at = 0; at < cards.size(); ++at) {
    const bool is_target = is_dragging && sketch.parts[at].name != dragged;
    draw_sketch_card(player, sketch.parts[at], cards[at],
                     is_target ? &player.editor.offers(player.session, dragged)[at] : nullptr);
  }
  if (player.editor.drag) follow_drag(player, sketch, cards);
}

}  // namespace ackboard
