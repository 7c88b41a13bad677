#include "gui/views/screen_text.hpp"

#include <imgui.h>

#include <algorithm>
#include <cfloat>
#include <cmath>
#include <cstdint>
#include <cstring>
#include <unordered_map>
#include <utility>

#include "gui/views/imgui_compat.hpp"
#include "io/text/encoding.hpp"

namespace ackboard {
namespace {

// Each glyph of each font has its own place in the texture, which tells it from all others.
std::uint64_t texture_place(float u, float v) {
  const float both[] = {u, v};
  std::uint64_t place = 0;
  std::memcpy(&place, both, sizeof place);
  return place;
}

struct FontGlyph {
  const ImFontGlyph* glyph;
  float line_height;
};

std::unordered_map<std::uint64_t, FontGlyph> glyphs_by_place() {
  std::unordered_map<std::uint64_t, FontGlyph> glyphs;
  for (ImFont* font : ImGui::GetIO().Fonts->Fonts) {
    for (const ImFontGlyph& glyph : glyphs_of(font)) {
      if (glyph.Visible != 0)
        glyphs.emplace(texture_place(glyph.U0, glyph.V0), FontGlyph{&glyph, font_size(font)});
    }
  }
  return glyphs;
}

// Adds the glyph to the last line if it continues that line. `corner` is its upper left one.
void add_glyph(std::vector<ScreenLine>& lines, const FontGlyph& found, ImVec2 corner, float right,
               const char* window) {
  const ImFontGlyph& glyph = *found.glyph;
  const float scale = (right - corner.x) / (glyph.X1 - glyph.X0), em = glyph.AdvanceX * scale;
  const ImVec2 begin(corner.x - glyph.X0 * scale, corner.y - glyph.Y0 * scale);
  const float gap = lines.empty() ? -FLT_MAX : begin.x - lines.back().to.x;
  if (gap <= -2 || gap >= 2.5F * std::max(em, 5.0F) || lines.back().window != window ||
      std::abs(begin.y - lines.back().from.y) >= 1.5F) {
    lines.push_back({"", begin, {0, begin.y + found.line_height * scale}, window});
  } else if (gap > 1.5F) {
    lines.back().text += ' ';
  }
  append_utf8(lines.back().text, glyph.Codepoint);
  lines.back().to.x = begin.x + em;
}

}  // namespace

std::vector<ScreenLine> placed_lines_on_screen(ImVec2 from, ImVec2 to) {
  const auto glyphs = glyphs_by_place();
  std::vector<ScreenLine> lines;
  const ImDrawData& drawn = *ImGui::GetDrawData();
  for (int at = 0; at < drawn.CmdListsCount; ++at) {
    const ImVector<ImDrawVert>& points = drawn.CmdLists[at]->VtxBuffer;
    for (int point = 0; point + 3 < points.Size; ++point) {
      const auto found = glyphs.find(texture_place(points[point].uv.x, points[point].uv.y));
      if (found == glyphs.end() || points[point + 1].uv.x != found->second.glyph->U1) continue;
      const ImVec2 corner = points[point].pos;
      if (corner.x >= from.x && corner.x < to.x && corner.y >= from.y && corner.y < to.y)
        add_glyph(lines, found->second, corner, points[point + 1].pos.x, drawn.CmdLists[at]->_OwnerName);
      point += 3;
    }
  }
  return lines;
}

std::vector<std::string> lines_on_screen() {
  return lines_on_screen({-FLT_MAX, -FLT_MAX}, {FLT_MAX, FLT_MAX});
}

std::vector<std::string> lines_on_screen(ImVec2 from, ImVec2 to) {
  std::vector<std::string> lines;
  for (ScreenLine& line : placed_lines_on_screen(from, to)) lines.push_back(std::move(line.text));
  return lines;
}

}  // namespace ackboard
