#include "gui/views/sequence_view.hpp"

#include <algorithm>
#include <string>

#include "explain/diagram/figure.hpp"
#include "gui/views/player.hpp"
#include "gui/views/signs.hpp"

namespace ackboard {
namespace {

ImU32 colour_of_tone(const Theme& theme, Tone tone) {
  // These are in the order of Tone.
  const ImU32 colours[] = {theme.text,   theme.faint,   theme.border, ImGui::GetColorU32(ImGuiCol_WindowBg),
                           theme.accent, theme.warning, theme.bad};
  return colours[static_cast<std::size_t>(tone)];
}

// A figure is laid out for text of 12 px.
constexpr float kFigureZoom = kSmallText / 12;

void paint_shape(const Ui& ui, const FigureShape& shape, ImVec2 origin, float scale, ImU32 colour) {
  ImDrawList& list = *ImGui::GetWindowDrawList();
  const Signs signs(ui, list, scale / ui.scale / kFigureZoom);
  const auto place = [&](FigurePoint point) {
    return ImVec2(origin.x + scale * static_cast<float>(point.x),
                  origin.y + scale * static_cast<float>(point.y));
  };
  const ImVec2 first = place(shape.points.front()), last = place(shape.points.back());
  switch (shape.kind) {
    case FigureShape::Kind::line:
      for (const FigurePoint point : shape.points) list.PathLineTo(place(point));
      return list.PathStroke(colour, 0, 1.5F * scale);
    case FigureShape::Kind::dashed_line:
      return signs.dashed(first, last, colour);
    case FigureShape::Kind::box:
      list.AddRectFilled(first, last, ImGui::GetColorU32(ImGuiCol_WindowBg));
      return signs.panel(first, last, faded(colour, 0.14F), colour, 5);
    case FigureShape::Kind::solid:
      return list.AddRectFilled(first, last, colour);
    case FigureShape::Kind::left_text:
      return signs.beside(first, kSmallText, colour, shape.text);
    default:
      signs.centred(first, kSmallText, colour, shape.text, shape.kind == FigureShape::Kind::bold_text);
  }
}

void draw_time_chart(Ui& ui, const TimeChart& chart, float width) {
  if (chart.bars.empty() || width < 1) return;
  const Figure figure = time_figure(chart, static_cast<int>(width / ui.px(kFigureZoom)));
  const float scale = width / static_cast<float>(figure.width);
  for (const FigureShape& shape : figure.shapes)
    paint_shape(ui, shape, ImGui::GetCursorScreenPos(), scale, colour_of_tone(ui.theme, shape.tone));
  ImGui::Dummy({width, scale * static_cast<float>(figure.height)});
  ui.note("time chart");
}

}  // namespace

void draw_explanation(Ui& ui, const Sequence& sequence) {
  if (!sequence.headline.empty()) wrapped(ui.theme.text, ui.fonts.bold, sequence.headline);
  for (const std::string& step : numbered_steps(sequence)) wrapped(ui.theme.text, ui.fonts.body, step);
}

bool sequence_fits(const Ui& ui, const Sequence& sequence, float width) {
  const int room = static_cast<int>(width / ui.px(kFigureZoom));
  return sequence.rows.empty() || sequence_figure(sequence, room).width <= room;
}

EntryId draw_sequence(Ui& ui, const Sequence& sequence, bool is_clickable, float width) {
  if (width == 0) width = ImGui::GetContentRegionAvail().x;
  const float left = ImGui::GetCursorScreenPos().x;
  draw_time_chart(ui, sequence.chart, width);
  if (sequence.rows.empty() || width < 1) return kNoEntry;
  const Figure figure = sequence_figure(sequence, static_cast<int>(width / ui.px(kFigureZoom)));
  const float scale = std::min(ui.px(kFigureZoom), width / static_cast<float>(figure.width));
  const ImVec2 origin(left, ImGui::GetCursorScreenPos().y);
  for (const FigureShape& shape : figure.shapes)
    paint_shape(ui, shape, origin, scale, colour_of_tone(ui.theme, shape.tone));
  EntryId clicked = kNoEntry;
  const auto top_of = [&](std::size_t row) {
    return origin.y + scale * static_cast<float>(figure.row_edges[row]);
  };
  for (std::size_t row = 0; is_clickable && row < sequence.rows.size(); ++row) {
    ImGui::SetCursorScreenPos({origin.x, top_of(row)});
    ImGui::PushID(&sequence.rows[row]);
    if (invisible_button("row", {width, top_of(row + 1) - top_of(row)})) clicked = sequence.rows[row].entry;
    ImGui::PopID();
    ui.note("diagram row " + std::to_string(row + 1));
    if (ImGui::IsItemHovered())
      ImGui::GetWindowDrawList()->AddRectFilled(ImGui::GetItemRectMin(), ImGui::GetItemRectMax(),
                                                faded(ui.theme.accent, 0.15F), ui.px(4));
  }
  ImGui::SetCursorScreenPos(origin);
  ImGui::Dummy({width, scale * static_cast<float>(figure.height)});
  return clicked;
}

void draw_sequence(Player& player, std::size_t board, const Sequence& sequence) {
  if (const EntryId clicked = draw_sequence(player.ui, sequence, true); clicked != kNoEntry)
    player.session.go_to_entry(board, clicked);
}

void draw_part_icon(const Ui& ui, std::string_view kind, ImVec2 center, float side, ImU32 colour) {
  Figure icon;
  icon.add_icon(kind, Tone::icon, {});
  for (const FigureShape& shape : icon.shapes) paint_shape(ui, shape, center, side / kIconSide, colour);
}

bool is_bad(What what) {
  if (what == What::dead_lettered || what == What::lost_in_crash)
    return false;  // the job's story marks these
  const EventCategory category = event_kind(what).category;
  return category == EventCategory::loss || category == EventCategory::damage ||
         what == What::connection_lost;
}

}  // namespace ackboard
