#include "io/text/quoted_text.hpp"

#include <utf8/unchecked.h>

#include <algorithm>
#include <array>
#include <cstdint>

#include "io/text/say.hpp"
#include "io/text/spelling.hpp"

namespace ackboard {
namespace {

constexpr std::string_view kReplacementCharacter = "\xEF\xBF\xBD";  // U+FFFD
constexpr std::size_t kLongestQuote = 60;
constexpr std::size_t kLongestStep = 200;  // bytes

struct ControlRange {
  char32_t first, last;
};

constexpr std::array kControl{
    ControlRange{0x0000, 0x001F}, ControlRange{0x007F, 0x009F}, ControlRange{0x061C, 0x061C},
    ControlRange{0x200E, 0x200F}, ControlRange{0x2028, 0x202E}, ControlRange{0x2066, 0x2069},
    ControlRange{0xFEFF, 0xFEFF},
};

std::uint8_t byte_at(std::string_view text, std::size_t index) {
  return static_cast<std::uint8_t>(text[index]);
}

void append_escape(std::string& out, char32_t code) {
  constexpr std::string_view digits = "0123456789abcdef";
  out += "\\u";
  for (const unsigned shift : {12U, 8U, 4U, 0U}) out += digits[(code >> shift) & 0xFU];
}

struct TakenCharacter {
  std::string_view bytes;
  char32_t code;
};

// Takes the first character off the text; of a byte that belongs to none, the replacement character.
TakenCharacter take_character(std::string_view& text) {
  const Character character = first_character(text);
  const std::string_view bytes = text.substr(0, character.bytes);
  text.remove_prefix(character.bytes);
  return {character.code == U'\uFFFD' ? kReplacementCharacter : bytes, character.code};
}

}  // namespace

std::size_t character_length(std::string_view text) {
  if (text.empty()) return 0;
  if (byte_at(text, 0) < 0x80U) return 1;
  const std::string_view head = text.substr(0, 4);
  auto end = head.begin();
  if (utf8::find_invalid(end, head.end()) != end) utf8::unchecked::next(end);
  return static_cast<std::size_t>(end - head.begin());
}

Character first_character(std::string_view text) {
  const std::size_t bytes = character_length(text);
  if (bytes == 0) return {1, U'\uFFFD'};
  return {bytes, utf8::unchecked::peek_next(text.begin())};
}

bool is_control(char32_t character) {
  return std::any_of(kControl.begin(), kControl.end(), [&](const ControlRange& range) {
    return range.first <= character && character <= range.last;
  });
}

std::string valid_utf8(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) out += take_character(text).bytes;
  return out;
}

std::string printable(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    const TakenCharacter character = take_character(text);
    out += is_control(character.code) ? " " : character.bytes;
  }
  return out;
}

std::string escaped_json(std::string_view json) {
  std::string out;
  out.reserve(json.size());
  while (!json.empty()) {
    const TakenCharacter character = take_character(json);
    if (character.code >= 0x7F && is_control(character.code)) {  // the others end its lines
      append_escape(out, character.code);
    } else {
      out += character.bytes;
    }
  }
  return out;
}

std::string longer_path(const std::string& path, std::string_view step) {
  std::string longer = path.empty() ? std::string() : path + '.';
  if (step.size() <= kLongestStep) return longer.append(step);
  std::size_t end = kLongestStep;
  while (end > 0 && (byte_at(step, end) & 0xC0U) == 0x80U) --end;  // not inside a character
  return longer.append(step.substr(0, end)) + "...";
}

std::string in_quotes(std::string_view text) {
  std::string out = "\"";
  for (std::size_t count = 0; !text.empty(); ++count) {
    if (count == kLongestQuote) {
      out += "...";
      break;
    }
    const TakenCharacter character = take_character(text);
    if (is_control(character.code) || is_invisible_space(character.code)) {
      append_escape(out, character.code);
      continue;
    }
    if (character.code == '"' || character.code == '\\') out += '\\';
    out += character.bytes;
  }
  return out + '"';
}

std::string listed(const std::vector<std::string>& items) {
  std::string text;
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (i > 0) text += i + 1 == items.size() ? " and " : ", ";
    text += items[i];
  }
  return text;
}

std::string alternatives(const std::vector<std::string>& items) {
  std::string text;
  for (std::size_t at = 0; at < items.size(); ++at) {
    if (at > 0 && at + 1 == items.size()) return say("{1} or {2}", {text, items[at]});
    text += (at > 0 ? ", " : "") + items[at];
  }
  return text;
}

std::string name_as_words(std::string_view name) {
  std::string words(name);
  for (char& letter : words) letter = letter == '_' ? ' ' : letter;
  return words;
}

}  // namespace ackboard
