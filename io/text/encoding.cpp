#include "io/text/encoding.hpp"

#include <utf8/checked.h>
#include <utf8/unchecked.h>

#include <cstdint>
#include <expected>
#include <iterator>

#include "io/document/syntax.hpp"
#include "io/text/shell_words.hpp"

namespace ackboard {
namespace {

constexpr std::string_view kUtf8Mark = "\xEF\xBB\xBF", kLittleEndianMark = "\xFF\xFE",
                           kBigEndianMark = "\xFE\xFF";
// Marks where UTF-16 text is damaged. The marker is not UTF-8, so validation stops at it.
constexpr std::string_view kDamagedUtf16 = "\xFF(UTF-16)";

// `bytes` starts with its mark, which becomes the mark of UTF-8.
std::string utf8_of_utf16(std::string_view bytes) {
  const std::size_t high = bytes.starts_with(kBigEndianMark) ? 0 : 1;
  std::u16string units;
  for (; bytes.size() > 1; bytes.remove_prefix(2))
    units += static_cast<char16_t>(static_cast<std::uint8_t>(bytes[high]) << 8U |
                                   static_cast<std::uint8_t>(bytes[1 - high]));
  std::string text;
  try {
    utf8::utf16to8(units.begin(), units.end(), std::back_inserter(text));
  } catch (const utf8::exception&) {
    return text.append(kDamagedUtf16);
  }
  return bytes.empty() ? text : text.append(kDamagedUtf16);
}

}  // namespace

std::string as_utf8(std::string_view bytes) {
  if (bytes.starts_with(kLittleEndianMark) || bytes.starts_with(kBigEndianMark))
    return as_utf8(utf8_of_utf16(bytes));
  while (bytes.starts_with(kUtf8Mark)) bytes.remove_prefix(kUtf8Mark.size());
  return std::string(bytes);
}

std::expected<void, Problem> check_encoding(std::string_view text, const std::string& file) {
  const std::string_view before_nul = text.substr(0, text.find('\0'));
  const auto end = utf8::find_invalid(before_nul.begin(), before_nul.end());
  const std::string_view valid = text.substr(0, static_cast<std::size_t>(end - before_nul.begin()));
  if (valid.size() == text.size()) return {};
  TextCursor cursor(valid);
  cursor.pass(valid.size());
  if (text.substr(valid.size()) == kDamagedUtf16)
    return std::unexpected(
        Problem{cursor.place(), "",
                "This UTF-16 file has only half a character here. Restore the file, or save it again.", ""});
  std::string command = "iconv -f ENCODING -t UTF-8";
  if (!file.empty() && file != "-") {
    const std::string original = file_word(file), converted = file_word(file + ".utf8");
    command += " " + original + " > " + converted + " && mv " + converted + " " + original;
  }
  return std::unexpected(
      Problem{cursor.place(), "",
              "This byte is not UTF-8 text. Replace ENCODING with the file's encoding, such as "
              "WINDOWS-1252 or UTF-16LE, and run `" +
                  command + "`.",
              ""});
}

void append_utf8(std::string& text, char32_t code) {
  utf8::unchecked::append(code, std::back_inserter(text));
}

}  // namespace ackboard
