#include "io/text/layout.hpp"

#include <algorithm>
#include <array>
#include <span>

#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

// The colours of the terminal's own palette, so that they suit its background.
constexpr std::string_view sequence(Ink ink) {
  switch (ink) {
    case Ink::plain:
      return "";
    case Ink::bold:
      return "\x1b[1m";
    case Ink::faint:
      return "\x1b[2m";
    case Ink::green:
      return "\x1b[32m";
    case Ink::red:
      return "\x1b[1;31m";
    case Ink::yellow:
      return "\x1b[33m";
  }
  return "";
}

}  // namespace

std::string inked(const Style& style, Ink ink, std::string_view text) {
  if (!style.colour || ink == Ink::plain || text.empty()) return std::string(text);
  return std::string(sequence(ink)) + std::string(text) + "\x1b[0m";
}

namespace {

struct Range {
  char32_t first, last;
};

// Unicode 15, East Asian Width W and F, in broad strokes.
constexpr std::array kWide{
    Range{0x1100, 0x115F},   Range{0x2E80, 0x303E},   Range{0x3041, 0xA4CF},   Range{0xA960, 0xA97C},
    Range{0xAC00, 0xD7A3},   Range{0xF900, 0xFAFF},   Range{0xFE30, 0xFE6F},   Range{0xFF01, 0xFF60},
    Range{0xFFE0, 0xFFE6},   Range{0x1F300, 0x1F64F}, Range{0x1F680, 0x1F6FF}, Range{0x1F900, 0x1F9FF},
    Range{0x20000, 0x3FFFD},
};

constexpr std::array kCombining{
    Range{0x0300, 0x036F}, Range{0x0483, 0x0489}, Range{0x0591, 0x05BD},
    Range{0x064B, 0x065F}, Range{0x0E34, 0x0E3A}, Range{0x200B, 0x200D},
    Range{0x20D0, 0x20FF}, Range{0xFE00, 0xFE0F}, Range{0xFE20, 0xFE2F},
};

bool within(std::span<const Range> ranges, char32_t character) {
  return std::any_of(ranges.begin(), ranges.end(),
                     [&](const Range& range) { return range.first <= character && character <= range.last; });
}

}  // namespace

std::size_t width_of(char32_t character) {
  if (character < 0x300) return 1;
  if (within(kCombining, character)) return 0;
  return within(kWide, character) ? 2 : 1;
}

namespace {

// Takes the longest beginning of `text` that fits into `width` columns, but at least one character.
std::string_view take_columns(std::string_view& text, std::size_t width) {
  std::size_t bytes = 0;
  std::size_t columns = 0;
  while (bytes < text.size()) {
    const Character character = first_character(text.substr(bytes));
    if (bytes > 0 && columns + width_of(character.code) > width) break;
    columns += width_of(character.code);
    bytes += character.bytes;
  }
  const std::string_view taken = text.substr(0, bytes);
  text.remove_prefix(bytes);
  return taken;
}

bool is_copyable_path(std::string_view word) {
  constexpr std::size_t kLongestPath = 400;
  return word.size() <= kLongestPath && word.find('/') != std::string_view::npos &&
         word.find('.') < word.size() - 1;
}

// Takes the next word, and the spaces before it, off the text.
std::string_view take_word(std::string_view& text) {
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  const std::string_view word = text.substr(0, text.find(' '));
  text.remove_prefix(word.size());
  return word;
}

}  // namespace

std::size_t display_width(std::string_view text) {
  std::size_t columns = 0;
  while (!text.empty()) {
    const Character character = first_character(text);
    columns += width_of(character.code);
    text.remove_prefix(character.bytes);
  }
  return columns;
}

std::string padded(std::string_view text, std::size_t width) {
  const std::size_t columns = display_width(text);
  return std::string(text) + std::string(columns < width ? width - columns : 0, ' ');
}

std::string without_end_spaces(std::string line) {
  line.erase(line.find_last_not_of(' ') + 1);
  return line;
}

std::vector<std::string> wrapped(std::string_view text, std::size_t width) {
  width = std::max<std::size_t>(width, 1);
  std::vector<std::string> lines(1);
  for (std::string_view word = take_word(text); !word.empty(); word = take_word(text)) {
    if (!lines.back().empty()) {
      if (display_width(lines.back()) + 1 + display_width(word) <= width) {
        lines.back() += ' ';
        lines.back() += word;
        continue;
      }
      lines.emplace_back();
    }
    lines.back() = take_columns(word, is_copyable_path(word) ? word.size() : width);
    while (!word.empty()) lines.emplace_back(take_columns(word, width));
  }
  return lines;
}

std::string paragraph(std::string_view first, std::string_view text, std::size_t width) {
  const std::size_t indent = display_width(first);
  const std::vector<std::string> lines = wrapped(text, width > indent ? width - indent : 1);
  std::string joined = std::string(first) + lines.front();
  for (std::size_t i = 1; i < lines.size(); ++i) joined += "\n" + std::string(indent, ' ') + lines[i];
  return joined + "\n";
}

std::string number_text(std::uint64_t number) {
  return rounded_text(Quantity::count, static_cast<std::int64_t>(number));
}

std::string hexadecimal(std::uint64_t value) {
  std::string digits(16, '0');
  for (auto digit = digits.rbegin(); digit != digits.rend(); ++digit, value >>= 4) {
    *digit = "0123456789abcdef"[value & 0xF];
  }
  return digits;
}

void add_once(std::vector<std::string>& entries, const std::string& entry) {
  if (!entry.empty() && std::find(entries.begin(), entries.end(), entry) == entries.end())
    entries.push_back(entry);
}

std::string joined(const std::vector<std::string>& parts, std::string_view separator) {
  std::string text;
  for (const std::string& part : parts) text.append(text.empty() ? "" : separator).append(part);
  return text;
}

}  // namespace ackboard
