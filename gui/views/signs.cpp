#include "gui/views/signs.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <string>

namespace ackboard {
namespace {

constexpr float kDash = 5, kGap = 4;
constexpr float kPi = 3.14159265F;

}  // namespace

ImVec2 Signs::size_of(float size, std::string_view words, bool bold) const {
  const float height = ui_.px(size);
  return text_size(bold ? ui_.fonts.bold_for(height) : ui_.fonts.regular_for(height), height, words);
}

void Signs::words(ImVec2 at, float size, ImU32 colour, std::string_view words, bool bold, float most) {
  const float height = ui_.px(size);
  // On whole pixels, or the letters blur.
  draw_text(list_, bold ? ui_.fonts.bold_for(height) : ui_.fonts.regular_for(height), height,
            {std::round(at.x), std::round(at.y)}, colour, words, most);
}

void Signs::beside(ImVec2 left, float size, ImU32 colour, std::string_view text, bool bold, float most) {
  constexpr float kLeastText = 11;
  while (most > 0 && size > kLeastText && size_of(size, text, bold).x > most) size -= 0.5F;
  words({left.x, left.y - size_of(size, text, bold).y / 2}, size, colour, text, bold, most);
}

void Signs::remark(ImVec2 left, float size, ImU32 colour, std::string_view words, float most) {
  constexpr float kRemark = 12;
  if (size_of(kRemark, words).x <= most) return beside(left, size, colour, words, false, most);
  lines({left.x, left.y - height_of_lines(kRemark, words, most) / 2}, kRemark, colour, words, most);
}

void Signs::centred(ImVec2 middle, float size, ImU32 colour, std::string_view text, bool bold) {
  const ImVec2 room = size_of(size, text, bold);
  words({middle.x - room.x / 2, middle.y - room.y / 2}, size, colour, text, bold);
}

void Signs::right(ImVec2 end, float size, ImU32 colour, std::string_view text, bool bold) {
  beside({end.x - size_of(size, text, bold).x, end.y}, size, colour, text, bold);
}

float Signs::height_of_lines(float size, std::string_view text, float width, bool bold) const {
  const float height = ui_.px(size);
  ImFont* font = bold ? ui_.fonts.bold_for(height) : ui_.fonts.regular_for(height);
  const std::string broken = in_lines(font, text, width * font_size(font) / height);
  return height * 1.35F * static_cast<float>(1 + std::count(broken.begin(), broken.end(), '\n'));
}

float Signs::lines(ImVec2 at, float size, ImU32 colour, std::string_view text, float width, bool bold) {
  const float height = ui_.px(size);
  ImFont* font = bold ? ui_.fonts.bold_for(height) : ui_.fonts.regular_for(height);
  const std::string broken = in_lines(font, text, width * font_size(font) / height);
  float y = at.y;
  for (std::size_t begin = 0; begin <= broken.size();) {
    const std::size_t end = std::min(broken.find('\n', begin), broken.size());
    words({at.x, y}, size, colour, std::string_view(broken).substr(begin, end - begin), bold);
    y += height * 1.35F;
    begin = end + 1;
  }
  return y - at.y;
}

void Signs::line(ImVec2 from, ImVec2 to, ImU32 colour, float thick) {
  list_.AddLine(from, to, colour, ui_.px(thick));
}

void Signs::dashed(ImVec2 from, ImVec2 to, ImU32 colour, float thick) {
  const float length = std::hypot(to.x - from.x, to.y - from.y);
  const Track track{from, to};
  for (float at = 0; at < length; at += ui_.px(kDash + kGap)) {
    const float end = std::min(at + ui_.px(kDash), length);
    line(track.at(at / length), track.at(end / length), colour, thick);
  }
}

void Signs::dashed_box(ImVec2 from, ImVec2 to, ImU32 colour, float thick) {
  const float corner = ui_.px(4);  // corners stay open
  dashed({from.x + corner, from.y}, {to.x - corner, from.y}, colour, thick);
  dashed({to.x, from.y + corner}, {to.x, to.y - corner}, colour, thick);
  dashed({to.x - corner, to.y}, {from.x + corner, to.y}, colour, thick);
  dashed({from.x, to.y - corner}, {from.x, from.y + corner}, colour, thick);
}

void Signs::dashed_circle(ImVec2 middle, float radius, ImU32 colour, float thick) {
  const auto dashes = static_cast<int>(std::max(8.0F, 2 * kPi * radius / ui_.px(kDash + kGap)));
  for (int at = 0; at < dashes; ++at) {
    const float from = 2 * kPi * static_cast<float>(at) / static_cast<float>(dashes);
    list_.PathArcTo(middle, radius, from, from + 2 * kPi / static_cast<float>(dashes) * 0.55F, 4);
    list_.PathStroke(colour, 0, ui_.px(thick));
  }
}

void Signs::arrow(ImVec2 from, ImVec2 to, ImU32 colour, bool is_dashed) {
  const float length = std::max(1.0F, std::hypot(to.x - from.x, to.y - from.y));
  const ImVec2 along((to.x - from.x) / length, (to.y - from.y) / length);
  const float head = ui_.px(10), half = ui_.px(6);
  const ImVec2 neck(to.x - along.x * head, to.y - along.y * head);
  if (is_dashed) {
    dashed(from, neck, colour, 1.8F);
  } else {
    line(from, neck, colour, 1.8F);
  }
  list_.AddTriangleFilled(to, {neck.x - along.y * half, neck.y + along.x * half},
                          {neck.x + along.y * half, neck.y - along.x * half}, colour);
}

void Signs::panel(ImVec2 from, ImVec2 to, ImU32 fill, ImU32 border, float rounding, float thick) {
  list_.AddRectFilled(from, to, fill, ui_.px(rounding));
  list_.AddRect(from, to, border, ui_.px(rounding), 0, std::max(ui_.px(thick), ui_.theme.border_width));
}

void Signs::payment(ImVec2 middle, float radius, std::uint32_t number, bool again, float alpha) {
  list_.AddCircleFilled(middle, radius, faded(ui_.theme.accent, alpha), 40);
  if (again) list_.AddCircle(middle, radius + ui_.px(5), faded(ui_.theme.warning, alpha), 40, ui_.px(2.5F));
  const float size = std::min(15.0F, radius / ui_.scale * (number > 99 ? 0.8F : 1.0F));
  centred(middle, size, faded(ui_.theme.on_accent, alpha), std::to_string(number), true);
}

void Signs::ring(ImVec2 middle, float radius, std::uint32_t number, ImU32 colour) {
  list_.AddCircle(middle, radius, colour, 40, ui_.px(1.8F));
  centred(middle, std::min(13.0F, radius / ui_.scale), ui_.theme.faint, std::to_string(number));
}

void Signs::answer(ImVec2 middle, float radius, std::uint32_t number, int direction, float alpha) {
  const float r = radius;
  const ImU32 colour = faded(ui_.theme.good, alpha);
  if (direction < 0) {
    list_.AddTriangleFilled({middle.x - r * 1.15F, middle.y}, {middle.x + r * 0.75F, middle.y - r},
                            {middle.x + r * 0.75F, middle.y + r}, colour);
    centred({middle.x + r * 0.2F, middle.y}, 14, faded(ui_.theme.on_accent, alpha), std::to_string(number),
            true);
  } else {
    list_.AddTriangleFilled({middle.x, middle.y - r * 1.15F}, {middle.x + r, middle.y + r * 0.75F},
                            {middle.x - r, middle.y + r * 0.75F}, colour);
    centred({middle.x, middle.y + r * 0.2F}, 14, faded(ui_.theme.on_accent, alpha), std::to_string(number),
            true);
  }
}

// Two halves that fall apart, and a cross that stays.
void Signs::broken_answer(ImVec2 middle, float radius, float fallen) {
  const float down = ui_.reduced_motion ? 0 : ui_.px(24) * fallen, apart = radius * (0.2F + 0.5F * fallen);
  const ImU32 colour = faded(ui_.theme.good, std::max(0.0F, 1 - fallen));
  list_.AddTriangleFilled({middle.x - radius - apart, middle.y + down},
                          {middle.x - apart, middle.y - radius * 0.7F + down},
                          {middle.x - apart, middle.y + radius * 0.7F + down}, colour);
  list_.AddQuadFilled({middle.x + apart, middle.y - radius * 0.7F + down},
                      {middle.x + radius * 0.8F + apart, middle.y - radius + down},
                      {middle.x + radius * 0.8F + apart, middle.y + radius + down},
                      {middle.x + apart, middle.y + radius * 0.7F + down}, colour);
  cross(middle, ui_.px(7), ui_.theme.bad);
}

void Signs::face(ImVec2 middle, float radius, Mood mood, float alpha) {
  const bool has_colour = mood == Mood::happy || mood == Mood::angry;
  const ImU32 skin = mood == Mood::happy ? ui_.theme.good : ui_.theme.bad;
  const ImU32 ink = faded(has_colour ? ui_.theme.on_accent : ui_.theme.faint, alpha);
  if (has_colour) list_.AddCircleFilled(middle, radius, faded(skin, alpha), 40);
  if (!has_colour) list_.AddCircle(middle, radius, ink, 40, ui_.px(1.3F));
  const float eye = radius * 0.36F;
  for (const float side : {-1.0F, 1.0F}) {
    list_.AddCircleFilled({middle.x + side * eye, middle.y - radius * 0.18F}, std::max(1.0F, radius * 0.11F),
                          ink, 10);
    if (mood != Mood::angry) continue;
    list_.AddLine({middle.x + side * radius * 0.62F, middle.y - radius * 0.58F},
                  {middle.x + side * radius * 0.16F, middle.y - radius * 0.38F}, ink, ui_.px(1.8F));
  }
  const float mouth = middle.y + radius * 0.42F;
  if (mood == Mood::happy) {
    list_.PathArcTo({middle.x, middle.y + radius * 0.12F}, radius * 0.42F, kPi * 0.15F, kPi * 0.85F, 12);
    list_.PathStroke(ink, 0, ui_.px(1.8F));
  } else if (mood == Mood::angry) {
    list_.PathArcTo({middle.x, middle.y + radius * 0.72F}, radius * 0.38F, kPi * 1.18F, kPi * 1.82F, 12);
    list_.PathStroke(ink, 0, ui_.px(1.8F));
  } else {
    list_.AddLine({middle.x - radius * 0.35F, mouth}, {middle.x + radius * 0.35F, mouth}, ink, ui_.px(1.3F));
  }
}

void Signs::star(ImVec2 middle, float radius, bool won) {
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
    list_.AddQuadFilled(middle, points[(at + 9) % 10], points[at], points[at + 1], ui_.theme.warning);
  list_.Flags = flags;
  list_.AddPolyline(points.data(), static_cast<int>(points.size()), won ? ui_.theme.warning : ui_.theme.faint,
                    ImDrawFlags_Closed, ui_.px(1.8F));
}

void Signs::cross(ImVec2 middle, float size, ImU32 colour, float thick) {
  line({middle.x - size, middle.y - size}, {middle.x + size, middle.y + size}, colour, thick);
  line({middle.x - size, middle.y + size}, {middle.x + size, middle.y - size}, colour, thick);
}

void Signs::tick(ImVec2 middle, float size, ImU32 colour) {
  const std::array<ImVec2, 3> points{ImVec2(middle.x - size, middle.y),
                                     ImVec2(middle.x - size * 0.25F, middle.y + size * 0.7F),
                                     ImVec2(middle.x + size, middle.y - size * 0.8F)};
  list_.AddPolyline(points.data(), 3, colour, 0, ui_.px(3));
}

void Signs::zigzag(ImVec2 from, ImVec2 to, float share, ImU32 colour) {
  const float step = ui_.px(22), height = ui_.px(6);
  const float end = from.x + (to.x - from.x) * share;
  float up = -1;
  for (float x = from.x; x < end; x += step, up = -up) {
    const float next = std::min(x + step, end);
    line({x, from.y + up * height}, {next, from.y + up * height * (1 - 2 * (next - x) / step)}, colour, 4);
  }
}

float Signs::chip(ImVec2 right_middle, std::string_view text, ImU32 fill, ImU32 colour, bool is_pencil,
                  float size) {
  const ImVec2 room = size_of(size, text, true);
  const ImVec2 half(room.x / 2 + ui_.px(8), room.y / 2 + ui_.px(5));
  const ImVec2 middle(right_middle.x - half.x, right_middle.y);
  const ImVec2 from(middle.x - half.x, middle.y - half.y), to(middle.x + half.x, middle.y + half.y);
  if (is_pencil) {
    dashed_box(from, to, colour);
  } else {
    list_.AddRectFilled(from, to, fill, ui_.px(4));
  }
  centred(middle, size, colour, text, true);
  return from.x;
}

}  // namespace ackboard
