#include "explain/diagram/figure.hpp"

#include <algorithm>
#include <charconv>
#include <cstdlib>

#include "io/text/quoted_text.hpp"

namespace ackboard {
namespace {

// Returns SVG path data on a grid of kIconSide, with only the command M and its implied lines.
std::string_view icon_path(std::string_view kind) {
  static constexpr std::string_view kIcons[][2] = {
      {"producer", "M10 2 14 2 16 5 16 8 14 11 10 11 8 8 8 5 10 2M3 22 4 18 8 15 16 15 20 18 21 22 3 22"},
      {"broker",
       "M0 5 24 5M0 19 24 19M2 9 6 9 6 15 2 15 2 9M10 9 14 9 14 15 10 15 10 9M18 9 22 9 22 15 18 15 18 9"},
      {"worker", "M12 1 22 6 22 18 12 23 2 18 2 6 12 1M9 7 17 12 9 17 9 7"},
      {"database",
       "M3 5 6 3 12 2 18 3 21 5 18 7 12 8 6 7 3 5M3 5 3 19 6 21 12 22 18 21 21 19 21 5M3 12 6 14 12 15 18 14 "
       "21 12"},
      {"payment_provider", "M1 4 23 4 23 20 1 20 1 4M1 9 23 9M5 16 11 16"},
      {"service", "M5 19 2 18 0 15 2 11 5 10 7 6 11 4 15 5 18 9 22 11 24 15 22 18 19 19 5 19"},
      {"cache", "M14 1 4 14 11 14 10 23 20 10 13 10 14 1"},
      {"relay", "M2 14 2 21 22 21 22 14M12 16 12 3M7 8 12 3 17 8"},
      {"scheduler", "M12 2 17 3 21 7 22 12 21 17 17 21 12 22 7 21 3 17 2 12 3 7 7 3 12 2M12 6 12 12 16 15"},
  };
  for (const auto& icon : kIcons) {
    if (icon[0] == kind) return icon[1];
  }
  return "M3 3 21 3 21 21 3 21 3 3";
}

int estimated_width(char32_t code) {
  constexpr char32_t kFirstWide = 0x2E80;
  if (code >= kFirstWide || code == 'm' || code == 'w') return 12;
  if (code >= 'A' && code <= 'Z') return 9;
  return std::u32string_view(U" ,.:()fijlrt").find(code) != std::u32string_view::npos ? 4 : 8;
}

}  // namespace

TextBlock::TextBlock(std::string_view text, int most_width) {
  while (!text.empty()) {
    std::size_t end = 0, word_end = 0;
    int used = 0, used_by_words = 0;
    while (end < text.size()) {
      const Character next = first_character(text.substr(end));
      // A number stays with the word before it, as in "job 4".
      const bool precedes_number = end + 1 < text.size() && text[end + 1] >= '0' && text[end + 1] <= '9';
      if ((next.code == ' ' && !precedes_number) ||
          (end > 0 && (text[end - 1] == '_' || text[end - 1] == '-'))) {
        word_end = end;
        used_by_words = used;
      }
      if (end > 0 && used + estimated_width(next.code) > most_width) break;
      used += estimated_width(next.code);
      end += next.bytes;
    }
    const bool breaks_at_word = end < text.size() && word_end > 0;
    width = std::max(width, breaks_at_word ? used_by_words : used);
    text.remove_prefix(lines.emplace_back(text.substr(0, breaks_at_word ? word_end : end)).size());
    if (text.starts_with(' ')) text.remove_prefix(1);
  }
}

void Figure::add(FigureShape::Kind kind, Tone tone, FigurePoint from, FigurePoint to) {
  shapes.push_back({kind, tone, {from, to}});
}

void Figure::add_text(FigureShape::Kind kind, Tone tone, FigurePoint top_center, const TextBlock& block) {
  FigurePoint center{top_center.x, top_center.y + kFigureLineHeight / 2};
  for (const std::string& line : block.lines) {
    shapes.push_back({kind, tone, {center}, line});
    center.y += kFigureLineHeight;
  }
}

void Figure::add_arrow_head(Tone tone, FigurePoint from, FigurePoint tip) {
  const int length = std::max({1, std::abs(from.x - tip.x), std::abs(from.y - tip.y)});
  const FigurePoint back{(from.x - tip.x) * 8 / length, (from.y - tip.y) * 8 / length};
  for (const int side : {-2, 2})
    add(FigureShape::Kind::line, tone, tip, {tip.x + back.x + back.y / side, tip.y + back.y - back.x / side});
}

void Figure::add_cross(Tone tone, FigurePoint center) {
  for (const int side : {-5, 5})
    add(FigureShape::Kind::line, tone, {center.x - 5, center.y - side}, {center.x + 5, center.y + side});
}

void Figure::add_icon(std::string_view kind, Tone tone, FigurePoint center) {
  const std::string_view path = icon_path(kind);
  for (const char *at = path.data(), *end = at + path.size(); at != end;) {
    if (*at == 'M') shapes.push_back({FigureShape::Kind::line, tone, {}});
    FigurePoint point;
    at = std::from_chars(at + 1, end, point.x).ptr;
    at = std::from_chars(at + 1, end, point.y).ptr;
    shapes.back().points.push_back({center.x + point.x - kIconSide / 2, center.y + point.y - kIconSide / 2});
  }
}

}  // namespace ackboard
