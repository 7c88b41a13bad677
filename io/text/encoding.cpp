#include "io/text/encoding.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>

#include "io/text/quoted_text.hpp"

namespace ackboard {
namespace {

constexpr std::string_view kUtf8Mark = "\xEF\xBB\xBF";
constexpr char32_t kMarkCharacter = 0xFEFF;

void append_utf8(std::string& out, char32_t code) {
  const unsigned following = code < 0x80 ? 0 : code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
  constexpr std::array<char32_t, 4> kLeadBits{0x00, 0xC0, 0xE0, 0xF0};
  out += static_cast<char>(kLeadBits[following] | (code >> (6 * following)));
  for (unsigned left = following; left > 0; --left)
    out += static_cast<char>(0x80U | ((code >> (6 * (left - 1))) & 0x3FU));
}

// UTF-16 or UTF-32.
struct WideEncoding {
  std::size_t unit_bytes;
  bool is_big_endian;

  // Removes one code unit from the front. Returns nothing if too few bytes are left.
  std::optional<char32_t> take_unit(std::string_view& bytes) const {
    if (bytes.size() < unit_bytes) return std::nullopt;
    char32_t unit = 0;
    for (std::size_t at = 0; at < unit_bytes; ++at)
      unit = (unit << 8U) | static_cast<std::uint8_t>(bytes[is_big_endian ? at : unit_bytes - 1 - at]);
    bytes.remove_prefix(unit_bytes);
    return unit;
  }

  // Removes one character from the front. Returns nothing if the bytes do not encode a character.
  std::optional<char32_t> take_code_point(std::string_view& bytes) const {
    const std::optional<char32_t> first = take_unit(bytes);
    if (!first || *first > 0x10FFFF) return std::nullopt;
    if (*first < 0xD800 || *first > 0xDFFF) return first;
    if (unit_bytes != 2 || *first > 0xDBFF) return std::nullopt;
    const std::optional<char32_t> second = take_unit(bytes);
    if (!second || *second < 0xDC00 || *second > 0xDFFF) return std::nullopt;
    return 0x10000 + ((*first - 0xD800) << 10U) + (*second - 0xDC00);
  }
};

// A document starts with a byte order mark or an ASCII character, so its first code unit identifies the
// encoding (compare RFC 4627, section 3). UTF-32 is tried first because it also matches the test for UTF-16.
std::optional<WideEncoding> wide_encoding_of(std::string_view bytes) {
  constexpr std::array<WideEncoding, 4> kEncodings{{{4, false}, {4, true}, {2, false}, {2, true}}};
  for (const WideEncoding& encoding : kEncodings) {
    std::string_view rest = bytes;
    const char32_t first = encoding.take_unit(rest).value_or(0);
    if (first == kMarkCharacter || (first > 0 && first < 0x80)) return encoding;
  }
  return std::nullopt;
}

std::string decode_wide(std::string_view bytes, const WideEncoding& encoding) {
  std::string text;
  while (!bytes.empty()) {
    const std::optional<char32_t> code = encoding.take_code_point(bytes);
    // The mark keeps a second conversion from reading the invalid byte as Windows-1252.
    if (!code) return std::string(kUtf8Mark) + text + '\xFF';
    if (*code != kMarkCharacter || !text.empty()) append_utf8(text, *code);
  }
  return text;
}

// The characters 0x80 to 0x9F of Windows-1252; 0 marks an undefined byte. The rest equals Latin-1.
constexpr std::array<char32_t, 32> kWindows1252{
    0x20AC, 0,      0x201A, 0x0192, 0x201E, 0x2026, 0x2020, 0x2021, 0x02C6, 0x2030, 0x0160,
    0x2039, 0x0152, 0,      0x017D, 0,      0,      0x2018, 0x2019, 0x201C, 0x201D, 0x2022,
    0x2013, 0x2014, 0x02DC, 0x2122, 0x0161, 0x203A, 0x0153, 0,      0x017E, 0x0178};

// Returns nothing if the text is probably in another legacy encoding. Western text has only short runs of
// non-ASCII characters, while Cyrillic, Greek and East Asian encodings have whole words of them.
std::optional<std::string> decode_windows_1252(std::string_view bytes) {
  constexpr int kLongestRun = 3;
  constexpr char32_t kNoBreakSpace = 0xA0;
  std::string text;
  int run = 0;
  char32_t previous = 0;
  for (const char byte : bytes) {
    char32_t code = static_cast<std::uint8_t>(byte);
    const bool is_in_table = code >= 0x80 && code < 0xA0;
    if (is_in_table) code = kWindows1252[code - 0x80];
    if (is_in_table && code == 0) return std::nullopt;
    if (code < 0x80 || code == kNoBreakSpace) {
      run = 0;
    } else if (code != previous && ++run > kLongestRun) {  // a line of dashes counts once
      return std::nullopt;
    }
    previous = code;
    append_utf8(text, code);
  }
  return text;
}

struct Utf8Survey {
  bool has_invalid_byte = false;
  bool has_multibyte_character = false;
};

Utf8Survey survey_utf8(std::string_view bytes) {
  Utf8Survey survey;
  while (!bytes.empty()) {
    const std::size_t length = character_length(bytes);
    if (length == 0) survey.has_invalid_byte = true;
    if (length > 1) survey.has_multibyte_character = true;
    bytes.remove_prefix(length == 0 ? 1 : length);
  }
  return survey;
}

}  // namespace

std::string as_utf8(std::string_view bytes) {
  if (const std::optional<WideEncoding> wide = wide_encoding_of(bytes)) return decode_wide(bytes, *wide);
  const Utf8Survey survey = survey_utf8(bytes);
  if (!survey.has_invalid_byte) {
    while (bytes.starts_with(kUtf8Mark)) bytes.remove_prefix(kUtf8Mark.size());
    return std::string(bytes);
  }
  // Damaged UTF-8 would turn into wrong characters if it were read as Windows-1252.
  if (survey.has_multibyte_character) return std::string(bytes);
  std::optional<std::string> text = decode_windows_1252(bytes);
  return text ? std::move(*text) : std::string(bytes);
}

}  // namespace ackboard
