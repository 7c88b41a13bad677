#include "io/text/quoted_text.hpp"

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

bool continues(std::string_view text, std::size_t from, std::size_t to) {
  if (text.size() < to) return false;
  for (std::size_t index = from; index < to; ++index) {
    if ((byte_at(text, index) & 0xC0U) != 0x80U) return false;
  }
  return true;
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
  const std::uint8_t first = byte_at(text, 0);
  if (first < 0x80U) return 1;
  const std::uint8_t second = text.size() > 1 ? byte_at(text, 1) : std::uint8_t{0};
  if (first >= 0xC2U && first <= 0xDFU) return continues(text, 1, 2) ? 2 : 0;
  if (first >= 0xE0U && first <= 0xEFU) {
    if (first == 0xE0U && second < 0xA0U) return 0;  // overlong
    if (first == 0xEDU && second > 0x9FU) return 0;  // a surrogate
    return continues(text, 1, 3) ? 3 : 0;
  }
  if (first >= 0xF0U && first <= 0xF4U) {
    if (first == 0xF0U && second < 0x90U) return 0;  // overlong
    if (first == 0xF4U && second > 0x8FU) return 0;  // beyond U+10FFFF
    return continues(text, 1, 4) ? 4 : 0;
  }
  return 0;
}

Character first_character(std::string_view text) {
  const std::size_t bytes = character_length(text);
  if (bytes == 0) return {1, U'\uFFFD'};
  if (bytes == 1) return {1, byte_at(text, 0)};
  char32_t code = byte_at(text, 0) & (0xFFU >> (bytes + 1));
  for (std::size_t at = 1; at < bytes; ++at) code = (code << 6U) | (byte_at(text, at) & 0x3FU);
  return {bytes, code};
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
