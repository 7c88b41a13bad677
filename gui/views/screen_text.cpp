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

namespace ackboard {
namespace {

// Each glyph of each font has its own place in the texture, which tells it from all others.
std::uint64_t texture_place(float u, float v) {
  const float both[] = {u, v};
  std::uint64_t place = 0;
  std::memcpy(&place, both, sizeof place);
  return place;
}

std::unordered_map<std::uint64_t, const ImFontGlyph*> glyphs_by_place() {
  std::unordered_map<std::uint64_t, const ImFontGlyph*> glyphs;
  for (ImFont* font : ImGui::GetIO().Fonts->Fonts) {
    for (const ImFontGlyph& glyph : glyphs_of(font)) {
      if (glyph.Visible != 0) glyphs.emplace(texture_place(glyph.U0, glyph.V0), &glyph);
    }
  }
  return glyphs;
}

void append_utf8(std::string& text, unsigned code) {
  if (code < 0x80) {
    text += static_cast<char>(code);
  } else if (code < 0x800) {
    text += static_cast<char>(0xC0U | code >> 6U);
    text += static_cast<char>(0x80U | (code & 0x3FU));
  } else {
    text += static_cast<char>(0xE0U | code >> 12U);
    text += static_cast<char>(0x80U | (code >> 6U & 0x3FU));
    text += static_cast<char>(0x80U | (code & 0x3FU));
  }
}

class LineReader {
 public:
  explicit LineReader(std::vector<std::string>& lines) : lines_(lines) {}
  ~LineReader() { end(); }
  LineReader(const LineReader&) = delete;
  LineReader& operator=(const LineReader&) = delete;

  // `corner`: the upper left one, and that on its right.
  void read(const ImFontGlyph& glyph, ImVec2 corner, float right) {
    const float scale = (right - corner.x) / (glyph.X1 - glyph.X0);
    const float begin = corner.x - glyph.X0 * scale, top = corner.y - glyph.Y0 * scale;
    const float gap = begin - pen_, em = glyph.AdvanceX * scale;
    const bool goes_on = std::abs(top - top_) < 1.5F && gap > -2 && gap < 2.5F * std::max(em, 5.0F);
    if (!goes_on) end();
    if (goes_on && gap > 1.5F) line_ += ' ';
    append_utf8(line_, glyph.Codepoint);
    pen_ = begin + em;
    top_ = top;
  }

 private:
  void end() {
    if (!line_.empty()) lines_.push_back(std::exchange(line_, {}));
  }

  std::vector<std::string>& lines_;
  std::string line_;
  float pen_ = -1e6F, top_ = -1e6F;
};

}  // namespace

std::vector<std::string> lines_on_screen() {
  return lines_on_screen({-FLT_MAX, -FLT_MAX}, {FLT_MAX, FLT_MAX});
}

std::vector<std::string> lines_on_screen(ImVec2 from, ImVec2 to) {
  const auto glyphs = glyphs_by_place();
  std::vector<std::string> lines;
  const ImDrawData& drawn = *ImGui::GetDrawData();
  for (int at = 0; at < drawn.CmdListsCount; ++at) {
    const ImVector<ImDrawVert>& points = drawn.CmdLists[at]->VtxBuffer;
    LineReader reader(lines);
    for (int point = 0; point + 3 < points.Size; ++point) {
      const auto found = glyphs.find(texture_place(points[point].uv.x, points[point].uv.y));
      if (found == glyphs.end() || points[point + 1].uv.x != found->second->U1) continue;
      const ImVec2 corner = points[point].pos;
      if (corner.x >= from.x && corner.x < to.x && corner.y >= from.y && corner.y < to.y)
        reader.read(*found->second, corner, points[point + 1].pos.x);
      point += 3;
    }
  }
  return lines;
}

}  // namespace ackboard
