#include "gui/views/signs.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <string>

namespace ackboard {
namespace {

constexpr float kDash = 5, kGap = 4, kLinePitch = 1.12F;
constexpr float kPi = 3.14159265F;

}  // namespace

ImFont* Signs::font_of(float size, bool bold) const {
  return bold ? ui_.fonts.bold_for(height_of(size)) : ui_.fonts.regular_for(height_of(size));
}

ImVec2 Signs::size_of(float size, std::string_view words, bool bold) const {
  return text_size(font_of(size, bold), height_of(size), words);
}

void Signs::words(ImVec2 at, float size, ImU32 colour, std::string_view words, bool bold, float most) const {
  // On whole pixels, or the letters blur.
  draw_text(list_, font_of(size, bold), height_of(size), {std::round(at.x), std::round(at.y)}, colour, words,
            most);
}

void Signs::beside(ImVec2 left, float size, ImU32 colour, std::string_view text, bool bold,
                   float most) const {
  words({left.x, left.y - height_of(size) / 2}, size, colour, text, bold, most);
}

void Signs::centred(ImVec2 middle, float size, ImU32 colour, std::string_view text, bool bold) const {
  const ImVec2 room = size_of(size, text, bold);
  words({middle.x - room.x / 2, middle.y - room.y / 2}, size, colour, text, bold);
}

void Signs::right(ImVec2 end, float size, ImU32 colour, std::string_view text, bool bold) const {
  beside({end.x - size_of(size, text, bold).x, end.y}, size, colour, text, bold);
}

std::vector<std::string> Signs::broken(float size, std::string_view text, float width, bool bold) const {
  ImFont* font = font_of(size, bold);
  const std::string all = in_lines(font, text, width * font_size(font) / height_of(size));
  std::vector<std::string> lines;
  for (std::size_t begin = 0; begin < all.size(); begin += lines.back().size() + 1)
    lines.push_back(all.substr(begin, all.find('\n', begin) - begin));
  return lines;
}

float Signs::height_of_lines(float size, std::string_view text, float width, bool bold) const {
  return height_of(size) * kLinePitch * static_cast<float>(broken(size, text, width, bold).size());
}

float Signs::lines(ImVec2 at, float size, ImU32 colour, std::string_view text, float width, bool bold) const {
  float height = 0;
  for (const std::string& line : broken(size, text, width, bold)) {
    words({at.x, at.y + height}, size, colour, line, bold);
    height += height_of(size) * kLinePitch;
  }
  return height;
}

float Signs::centred_lines(ImVec2 top, float size, ImU32 colour, std::string_view text, float width,
                           bool bold) const {
  float height = 0;
  for (const std::string& line : broken(size, text, width, bold)) {
    centred({top.x, top.y + height + height_of(size) / 2}, size, colour, line, bold);
    height += height_of(size) * kLinePitch;
  }
  return height;
}

void Signs::line(ImVec2 from, ImVec2 to, ImU32 colour, float thick) const {
  list_.AddLine(from, to, colour, px(thick));
}

void Signs::dashed(ImVec2 from, ImVec2 to, ImU32 colour, float thick) const {
  const float length = std::hypot(to.x - from.x, to.y - from.y);
  const Track track{from, to};
  for (float at = 0; at < length; at += px(kDash + kGap)) {
    const float end = std::min(at + px(kDash), length);
    line(track.at(at / length), track.at(end / length), colour, thick);
  }
}

void Signs::dashed_box(ImVec2 from, ImVec2 to, ImU32 colour, float thick) const {
  const float corner = px(4);  // corners stay open
  dashed({from.x + corner, from.y}, {to.x - corner, from.y}, colour, thick);
  dashed({to.x, from.y + corner}, {to.x, to.y - corner}, colour, thick);
  dashed({to.x - corner, to.y}, {from.x + corner, to.y}, colour, thick);
  dashed({from.x, to.y - corner}, {from.x, from.y + corner}, colour, thick);
}

void Signs::dashed_circle(ImVec2 middle, float radius, ImU32 colour, float thick) const {
  const auto dashes = static_cast<int>(std::max(8.0F, 2 * kPi * radius / px(kDash + kGap)));
  for (int at = 0; at < dashes; ++at) {
    const float from = 2 * kPi * static_cast<float>(at) / static_cast<float>(dashes);
    list_.PathArcTo(middle, radius, from, from + 2 * kPi / static_cast<float>(dashes) * 0.55F, 4);
    list_.PathStroke(colour, 0, px(thick));
  }
}

void Signs::arrow(ImVec2 from, ImVec2 to, ImU32 colour, bool is_dashed) const {
  const ImVec2 neck = Track{to, from}.at(px(10) / std::max(1.0F, std::hypot(to.x - from.x, to.y - from.y)));
  is_dashed ? dashed(from, neck, colour, 1.8F) : line(from, neck, colour, 1.8F);
  arrow_head(from, to, 10, colour);
}

void Signs::arrow_head(ImVec2 from, ImVec2 tip, float length, ImU32 colour) const {
  const float share = px(length) / std::max(0.01F, std::hypot(tip.x - from.x, tip.y - from.y));
  const ImVec2 back((from.x - tip.x) * share, (from.y - tip.y) * share);
  list_.AddTriangleFilled(tip, {tip.x + back.x + back.y * 0.55F, tip.y + back.y - back.x * 0.55F},
                          {tip.x + back.x - back.y * 0.55F, tip.y + back.y + back.x * 0.55F}, colour);
}

void Signs::panel(ImVec2 from, ImVec2 to, ImU32 fill, ImU32 border, float rounding, float thick) const {
  list_.AddRectFilled(from, to, fill, px(rounding));
  list_.AddRect(from, to, border, px(rounding), 0, std::max(px(thick), ui_.theme.border_width));
}

void Signs::slider(Box box, float position, ImU32 colour) const {
  const float radius = box.height() / 2;
  panel(box.from, box.to, ui_.theme.ink, ui_.theme.outline, radius / px(1));
  list_.AddRectFilled(box.from, box.to, faded(colour, position), radius);
  list_.AddCircleFilled({box.from.x + radius + (box.width() - 2 * radius) * position, box.middle().y},
                        radius * 0.78F, IM_COL32_WHITE, 32);
}

void Signs::play_sign(ImVec2 middle, float size, ImU32 colour) const {
  list_.AddTriangleFilled({middle.x - size * 0.7F, middle.y - size}, {middle.x + size, middle.y},
                          {middle.x - size * 0.7F, middle.y + size}, colour);
}

void Signs::payment(ImVec2 middle, float radius, std::uint32_t number, bool again, float alpha) const {
  list_.AddCircleFilled(middle, radius, faded(again ? ui_.theme.gold : ui_.theme.accent, alpha), 32);
  if (again) list_.AddCircle(middle, radius + px(2.5F), faded(ui_.theme.warning, alpha), 32, px(1.2F));
  const std::string digits = std::to_string(number);
  const float size = radius > px(15) && number < 100 ? kBodyText : kSmallText;
  if (size_of(size, digits, true).x < 2 * radius)
    centred(middle, size, faded(again ? kOnGold : ui_.theme.on_accent, alpha), digits, true);
}

void Signs::ring(ImVec2 middle, float radius, std::uint32_t number, ImU32 colour) const {
  list_.AddCircle(middle, radius, colour, 40, px(1.8F));
  centred(middle, kSmallText, ui_.theme.faint, std::to_string(number));
}

void Signs::answer(ImVec2 middle, float radius, std::uint32_t number, bool points_up) const {
  const auto at = [&](float along, float across) {
    return points_up ? ImVec2(middle.x - across * radius, middle.y + along * radius)
                     : ImVec2(middle.x + along * radius, middle.y + across * radius);
  };
  list_.AddTriangleFilled(at(-1.15F, 0), at(0.75F, -1), at(0.75F, 1), ui_.theme.good);
  centred(at(0.2F, 0), kSmallText, ui_.theme.on_accent, std::to_string(number), true);
}

// Two halves that fall apart, and a cross that stays.
void Signs::broken_answer(ImVec2 middle, float radius, float fallen) const {
  const float down = ui_.reduced_motion ? 0 : px(24) * fallen, apart = radius * (0.2F + 0.5F * fallen);
  const ImU32 colour = faded(ui_.theme.good, std::max(0.0F, 1 - fallen));
  list_.AddTriangleFilled({middle.x - radius - apart, middle.y + down},
                          {middle.x - apart, middle.y - radius * 0.7F + down},
                          {middle.x - apart, middle.y + radius * 0.7F + down}, colour);
  list_.AddQuadFilled({middle.x + apart, middle.y - radius * 0.7F + down},
                      {middle.x + radius * 0.8F + apart, middle.y - radius + down},
                      {middle.x + radius * 0.8F + apart, middle.y + radius + down},
                      {middle.x + apart, middle.y + radius * 0.7F + down}, colour);
  cross(middle, px(7), ui_.theme.bad);
}

void Signs::face(ImVec2 middle, float radius, Mood mood) const {
  const bool has_colour = mood == Mood::happy || mood == Mood::angry;
  const ImU32 skin = mood == Mood::happy ? ui_.theme.good : ui_.theme.bad;
  const ImU32 ink = has_colour ? ui_.theme.on_accent : ui_.theme.faint;
  list_.AddCircleFilled(middle, radius, has_colour ? skin : ui_.theme.ink, 40);
  const float eye = radius * 0.36F;
  for (const float side : {-1.0F, 1.0F}) {
    list_.AddCircleFilled({middle.x + side * eye, middle.y - radius * 0.18F}, std::max(1.0F, radius * 0.11F),
                          ink, 10);
    if (mood != Mood::angry) continue;
    list_.AddLine({middle.x + side * radius * 0.62F, middle.y - radius * 0.58F},
                  {middle.x + side * radius * 0.16F, middle.y - radius * 0.38F}, ink, px(1.8F));
  }
  const float mouth = middle.y + radius * 0.42F;
  if (mood == Mood::happy) {
    list_.PathArcTo({middle.x, middle.y + radius * 0.12F}, radius * 0.42F, kPi * 0.15F, kPi * 0.85F, 12);
    list_.PathStroke(ink, 0, px(1.8F));
  } else if (mood == Mood::angry) {
    list_.PathArcTo({middle.x, middle.y + radius * 0.72F}, radius * 0.38F, kPi * 1.18F, kPi * 1.82F, 12);
    list_.PathStroke(ink, 0, px(1.8F));
  } else {
    list_.AddLine({middle.x - radius * 0.35F, mouth}, {middle.x + radius * 0.35F, mouth}, ink, px(1.3F));
  }
}

void Signs::star(ImVec2 middle, float radius, bool won) const {
  std::array<ImVec2, 10> points;
  for (std::size_t at = 0; at < points.size(); ++at) {
    const float angle = -kPi / 2 + kPi / 5 * static_cast<float>(at);
    const float r = at % 2 == 0 ? radius : radius * 0.45F;
    points[at] = {middle.x + r * std::cos(angle), middle.y + r * std::sin(angle)};
  }
  // ImGui fills convex shapes only: five points, and what lies between them. Smooth edges would show as
  // seams.
  const ImDrawListFlags flags = list_.Flags;
  list_.Flags &= ~ImDrawListFlags_AntiAliasedFill;
  for (std::size_t at = 0; won && at < points.size(); at += 2)
    list_.AddQuadFilled(middle, points[(at + 9) % 10], points[at], points[at + 1], ui_.theme.gold);
  list_.Flags = flags;
  list_.AddPolyline(points.data(), static_cast<int>(points.size()),
                    won ? ui_.theme.gold : faded(ui_.theme.faint, 0.6F), ImDrawFlags_Closed,
                    px(radius > px(16) ? 2.0F : 1.2F));
}

void Signs::cross(ImVec2 middle, float size, ImU32 colour, float thick) const {
  line({middle.x - size, middle.y - size}, {middle.x + size, middle.y + size}, colour, thick);
  line({middle.x - size, middle.y + size}, {middle.x + size, middle.y - size}, colour, thick);
}

void Signs::tick(ImVec2 middle, float size, ImU32 colour) const {
  const std::array<ImVec2, 3> points{ImVec2(middle.x - size, middle.y),
                                     ImVec2(middle.x - size * 0.25F, middle.y + size * 0.7F),
                                     ImVec2(middle.x + size, middle.y - size * 0.8F)};
  list_.AddPolyline(points.data(), 3, colour, 0, px(3));
}

void Signs::zigzag(ImVec2 from, ImVec2 to, float share, ImU32 colour) const {
  const float step = px(22), height = px(6);
  const float end = from.x + (to.x - from.x) * share;
  float up = -1;
  for (float x = from.x; x < end; x += step, up = -up) {
    const float next = std::min(x + step, end);
    line({x, from.y + up * height}, {next, from.y + up * height * (1 - 2 * (next - x) / step)}, colour, 4);
  }
}

float Signs::chip(ImVec2 right_middle, std::string_view text, ImU32 fill, ImU32 colour) const {
  const ImVec2 room = size_of(kSmallText, text, true);
  const ImVec2 half(room.x / 2 + px(8), room.y / 2 + px(5));
  const ImVec2 middle(right_middle.x - half.x, right_middle.y);
  const ImVec2 from(middle.x - half.x, middle.y - half.y), to(middle.x + half.x, middle.y + half.y);
  fill == 0 ? dashed_box(from, to, colour) : list_.AddRectFilled(from, to, fill, px(4));
  centred(middle, kSmallText, colour, text, true);
  return from.x;
}

}  // namespace ackboard
