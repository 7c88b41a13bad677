#include "gui/views/board_canvas.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "gui/views/sequence_view.hpp"

namespace ackboard {
namespace {

// The measures of a card, before the scale.
constexpr float kCardInset = 14, kCardIndent = 48, kCardHead = 56, kStepRow = 21, kChipRow = 28,
                kStatusWidth = 170;
constexpr float kAroundBoard = 8;  // room for the cards of replicas, and for the focus
constexpr std::size_t kMostChips = 12;

float height_of_handlers(const CardFace& face) {
  std::size_t names = 0, steps = 0;
  for (const HandlerFace& handler : face.handlers) {
    if (!handler.name.empty()) ++names;
    steps = std::max(steps, handler.steps.size());
  }
  return kStepRow * static_cast<float>(names + steps);
}

LayoutPoint size_of_card(const Ui& ui, const CardFace& face) {
  const Signs signs(ui);
  const auto width_of = [&](float size, const std::string& words, bool bold) {
    return signs.size_of(size, words, bold).x / ui.scale;
  };
  float width = kCardIndent + kCardInset +
                std::max(width_of(kBodyText, face.title, true), width_of(kSmallText, face.subtitle, false));
  for (const HandlerFace& handler : face.handlers) {
    width = std::max(width, 2 * kCardInset + width_of(kSmallText, handler.name, true));
    for (const StepFace& step : handler.steps)
      width = std::max(width, kCardIndent + kCardInset + width_of(kSmallText, step.title, true));
  }
  width = std::max({width, face.least_width,
                    2 * kCardInset + 1 + std::min(kStatusWidth, width_of(kSmallText, face.status, true))});
  const float status =
      signs.height_of_lines(kSmallText, face.status, ui.px(width - 2 * kCardInset), true) / ui.scale;
  return {width, kCardHead + height_of_handlers(face) + (status > 0 ? status + 3 : 0) +
                     (face.has_chips ? kChipRow : 0) + 8};
}

}  // namespace

void Camera::zoom_by(float factor, ImVec2 around) {
  const float before = std::exchange(zoom, std::clamp(zoom * factor, 0.25F, 4.0F)), grown = zoom / before;
  moved = {around.x * (1 - grown) + moved.x * grown, around.y * (1 - grown) + moved.y * grown};
}

void CardFace::add_chip(const Chip& chip) {
  if (++all_chips <= kMostChips) chips.push_back(chip);
}

ImVec2 LinkPath::at(double share) const {
  const double place = std::clamp(share, 0.0, 1.0) * static_cast<double>(points.size() - 1);
  const std::size_t first = std::min(static_cast<std::size_t>(place), points.size() - 2);
  return Track{points[first], points[first + 1]}.at(place - static_cast<double>(first));
}

BoardCanvas::BoardCanvas(Ui& ui, std::vector<CardFace> cards, std::vector<LinkFace> links, float width)
    : ui_(ui), cards_(std::move(cards)), links_(std::move(links)), width_(width) {
  BoardGraph graph;
  for (const CardFace& face : cards_) graph.cards.push_back({face.role, size_of_card(ui, face)});
  for (const LinkFace& link : links_) {
    const auto opposite = std::ranges::find_if(graph.arrows, [&link](const BoardGraph::Arrow& arrow) {
      return arrow.from == link.to && arrow.to == link.from;
    });
    arrows_.push_back(
        {static_cast<std::size_t>(opposite - graph.arrows.begin()), opposite != graph.arrows.end()});
    if (opposite != graph.arrows.end()) {
      opposite->is_two_way = true;
      continue;
    }
    const ImVec2 label = Signs(ui).size_of(kSmallText, link.label);
    graph.arrows.push_back(
        {link.from, link.to, {label.x / ui.scale, label.y / ui.scale + (ui.is_narrow ? 16.0F : 0.0F)}});
  }
  layout_ = ui.is_narrow ? lay_out_board(graph, Flow::downward)
                         : lay_out_board(graph, Flow::rightward, width / ui.scale);
}

// Smaller text would be hard to read, so a larger board is moved instead.
float BoardCanvas::least_zoom() const { return ui_.is_narrow ? 1 : 0.7F; }

float BoardCanvas::fit_in(ImVec2 room) const {
  return std::min({1.0F, (room.x + 1) / ui_.px(std::max(1.0F, layout_.size.x)),
                   room.y / ui_.px(layout_.size.y + 2 * kAroundBoard)});
}

float BoardCanvas::natural_height() const {
  return ui_.px(layout_.size.y + 2 * kAroundBoard) * std::max(least_zoom(), fit_in({width_, FLT_MAX}));
}

void BoardCanvas::place(Box room, Camera& camera) {
  zoom_ = std::max(least_zoom(), fit_in({room.width(), room.height() + 1})) * camera.zoom;
  const ImVec2 size(ui_.px(layout_.size.x) * zoom_, ui_.px(layout_.size.y) * zoom_);
  // A board that is too wide starts at its producers.
  const float hidden =
      ui_.is_narrow ? 0 : std::max(0.0F, size.x / camera.zoom - room.width()) / 2 * camera.zoom;
  const ImVec2 reach(std::abs(size.x - room.width()) / 2 + ui_.px(40),
                     std::abs(size.y - room.height()) / 2 + ui_.px(40));
  camera.moved = {std::clamp(camera.moved.x, -reach.x - hidden, reach.x - hidden),
                  std::clamp(camera.moved.y, -reach.y, reach.y)};
  origin_ = {std::round(room.middle().x - size.x / 2 + hidden + camera.moved.x),
             std::round(room.middle().y - size.y / 2 + camera.moved.y)};
}

ImVec2 BoardCanvas::on_screen(LayoutPoint point) const {
  return {origin_.x + ui_.px(point.x) * zoom_, origin_.y + ui_.px(point.y) * zoom_};
}

Box BoardCanvas::box_of(std::size_t card) const {
  return {on_screen(layout_.cards[card].from), on_screen(layout_.cards[card].to)};
}

LinkPath BoardCanvas::path(std::size_t link, bool forwards) const {
  constexpr float kBeside = 20;
  LinkPath path;
  for (std::size_t at = 0; at < path.points.size(); ++at) {
    const float share = static_cast<float>(at) / static_cast<float>(path.points.size() - 1);
    LayoutPoint point =
        layout_.routes[arrows_[link].arrow].at(forwards != arrows_[link].is_reversed ? share : 1 - share);
    if (!forwards) ui_.is_narrow ? point.x -= kBeside : point.y += kBeside;
    path.points[at] = on_screen(point);
  }
  return path;
}

void BoardCanvas::draw_links() const {
  ImDrawList& list = *ImGui::GetWindowDrawList();
  const Signs signs = this->signs();
  for (std::size_t link = 0; link < links_.size(); ++link) {
    LinkRoute route = layout_.routes[arrows_[link].arrow];
    if (arrows_[link].is_reversed) std::ranges::reverse(route.points);
    const ImU32 colour = links_[link].is_down     ? ui_.theme.warning
                         : ui_.theme.outline == 0 ? ui_.theme.border
                                                  : ui_.theme.faint;
    const ImVec2 before = on_screen(route.points[route.points.size() - 2]),
                 tip = on_screen(route.points.back());
    for (std::size_t at = 0; at + 1 < route.points.size(); ++at) list.PathLineTo(on_screen(route.points[at]));
    list.PathLineTo(
        Track{tip, before}.at(std::min(0.9F, signs.px(4) / std::hypot(tip.x - before.x, tip.y - before.y))));
    // The opposite link has drawn the line and its label. This one adds its own head, and a cross near it.
    const bool draws_line = !arrows_[link].is_reversed;
    draws_line ? list.PathStroke(colour, 0, signs.px(2.5F)) : list.PathClear();
    signs.arrow_head(before, tip, 11, colour);
    if (draws_line)
      signs.centred(on_screen(route.label.center()), kSmallText,
                    links_[link].is_down ? colour : ui_.theme.faint, links_[link].label);
    if (links_[link].is_down) signs.cross(on_screen(route.at(0.75F)), signs.px(5), colour, 2);
  }
}

void BoardCanvas::draw_card(std::size_t card, bool is_hovered) const {
  const CardFace& face = cards_[card];
  const Theme& theme = ui_.theme;
  const Box box = box_of(card);
  const Signs signs = this->signs();
  for (int behind = face.has_replicas ? 2 : 0; behind > 0; --behind) {
    const float by = signs.px(4) * static_cast<float>(behind);
    signs.panel({box.from.x + by, box.from.y - by}, {box.to.x + by, box.to.y - by}, theme.panel,
                theme.border);
  }
  const ImU32 border = face.border != 0 ? face.border : face.is_damaged ? theme.bad : theme.outline;
  signs.panel(box.from, box.to, is_hovered ? theme.card_hovered : theme.card, border, 12,
              border == theme.outline ? 1 : 2);
  if (face.is_damaged) ui_.note("damage at " + face.name, box.from, box.to);
  const auto at = [&](float x, float y) {
    return ImVec2(box.from.x + signs.px(x), box.from.y + signs.px(y));
  };
  draw_part_icon(ui_, face.kind->name, at(26, 29), signs.px(22),
                 face.is_damaged            ? theme.bad
                 : face.role == Role::store ? theme.pencil
                                            : theme.accent);
  signs.words(at(kCardIndent, face.subtitle.empty() ? 20 : 11), kBodyText, theme.text, face.title, true);
  signs.words(at(kCardIndent, 31), kSmallText, theme.faint, face.subtitle);
  draw_handlers(face, at(0, kCardHead));
  signs.lines(at(kCardInset, kCardHead + height_of_handlers(face) + 1), kSmallText,
              face.status_colour != 0 ? face.status_colour : theme.text, face.status,
              box.width() - signs.px(2 * kCardInset), face.status_colour != 0);
  if (face.has_chips)
    draw_chips(face, {at(kCardInset, 0).x, box.to.y - signs.px(22)}, box.to.x - signs.px(kCardInset / 2));
}

void BoardCanvas::draw_handlers(const CardFace& face, ImVec2 corner) const {
  const Theme& theme = ui_.theme;
  const Signs signs = this->signs();
  const auto at = [&](float x, float y) { return ImVec2(corner.x + signs.px(x), corner.y + signs.px(y)); };
  float y = 0;
  for (std::size_t ordinal = 0; ordinal < face.handlers.size(); ++ordinal) {
    const HandlerFace& handler = face.handlers[ordinal];
    const bool is_open = ordinal == face.open_handler;
    if (!handler.name.empty()) {
      signs.words(at(kCardInset, y), kSmallText,
                  handler.is_running ? theme.accent
                  : is_open          ? theme.text
                                     : theme.faint,
                  handler.name, true);
      y += kStepRow;
    }
    if (!is_open) continue;
    for (const StepFace& step : handler.steps) {
      const ImU32 dot = !step.is_running ? theme.ink : step.is_repeat ? theme.warning : theme.accent;
      ImGui::GetWindowDrawList()->AddCircleFilled(at(26, y + 8), signs.px(step.is_running ? 5 : 3), dot, 16);
      signs.words(at(kCardIndent, y), kSmallText, step.is_running ? theme.text : theme.faint, step.title,
                  step.is_running);
      y += kStepRow;
    }
  }
}

void BoardCanvas::draw_chips(const CardFace& face, ImVec2 left, float right) const {
  const Signs signs = this->signs();
  std::size_t drawn = 0;
  for (const Chip& chip : face.chips) {
    const std::string number = std::to_string(job_number(chip.job));
    const float width = std::max(signs.px(22), signs.size_of(kSmallText, number, true).x + signs.px(6));
    const float rest = drawn + 1 < face.all_chips
                           ? signs.size_of(kSmallText, "+" + std::to_string(face.all_chips - drawn - 1)).x
                           : 0;
    if (left.x + width + signs.px(4) + rest > right) break;
    const ImU32 colour = chip.is_repeat ? ui_.theme.warning : ui_.theme.accent;
    signs.panel({left.x, left.y - signs.px(11)}, {left.x + width, left.y + signs.px(11)},
                !chip.is_filled  ? 0
                : chip.is_repeat ? ui_.theme.gold
                                 : colour,
                colour, chip.is_repeat ? 5 : 11, 1.2F);
    signs.centred({left.x + width / 2, left.y}, kSmallText,
                  !chip.is_filled  ? ui_.theme.text
                  : chip.is_repeat ? kOnGold
                                   : ui_.theme.on_accent,
                  number, true);
    left.x += width + signs.px(4);
    ++drawn;
  }
  if (drawn < face.all_chips)
    signs.beside(left, kSmallText, ui_.theme.faint, "+" + std::to_string(face.all_chips - drawn));
}

void BoardCanvas::draw_message(const LinkPath& path, double share, std::uint32_t number, bool forwards,
                               bool is_repeat) const {
  const Signs signs = this->signs();
  const ImVec2 at = path.at(share);
  if (forwards) return signs.payment(at, signs.px(11), number, is_repeat);
  const ImVec2 behind = path.at(share - 0.04), ahead = path.at(share + 0.04);
  const ImVec2 tip = Track{at, {at.x + ahead.x - behind.x, at.y + ahead.y - behind.y}}.at(
      signs.px(8) / std::max(0.01F, std::hypot(ahead.x - behind.x, ahead.y - behind.y)));
  signs.arrow_head(at, tip, 14, is_repeat ? ui_.theme.warning : ui_.theme.good);
}

}  // namespace ackboard
