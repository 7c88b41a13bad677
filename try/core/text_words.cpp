#include "try/core/text_words.hpp"

#include <charconv>
#include <optional>
#include <string>

#include "io/text/encoding.hpp"

namespace ackboard::trial {
namespace {

std::optional<unsigned> hex_number_at(std::string_view text, std::size_t at, std::size_t digits) {
  if (at + digits > text.size()) return std::nullopt;
  unsigned number = 0;
  const char* const end = &text[at] + digits;
  return std::from_chars(&text[at], end, number, 16).ptr == end ? std::optional(number) : std::nullopt;
}

// The bytes for which the escape at this offset stands, and its size. The size is 0 if there is no escape.
std::pair<std::string, std::size_t> decoded_escape(std::string_view text, std::size_t at) {
  if (text[at] == '%') {
    if (const auto byte = hex_number_at(text, at + 1, 2)) return {{static_cast<char>(*byte)}, 3};
    return {};
  }
  const std::string_view escape = text.substr(at, 2);
  if (escape == "\\n" || escape == "\\r" || escape == "\\t") return {" ", 2};
  const auto code = escape == "\\u" ? hex_number_at(text, at + 2, 4) : std::nullopt;
  if (!code) return {};
  std::string character;
  append_utf8(character, *code);
  return {character, 6};
}

class WordSplitter {
 public:
  // The byte is spelled from `start` to `end` in the text.
  void add(unsigned char byte, std::size_t start, std::size_t end) {
    constexpr std::size_t kHashedBytes = 16;
    constexpr std::uint64_t kFnvBasis = 0xCBF29CE484222325, kFnvPrime = 0x100000001B3;
    const bool is_digit = byte >= '0' && byte <= '9', is_capital = byte >= 'A' && byte <= 'Z';
    if ((byte & 0xC0U) != 0x80U) {
      // In UTF-8, punctuation starts with C2 or E2, and the scripts of East Asia start with E3 or more.
      const Part part =
          byte >= 0xE3U ? Part::ideograph
          : is_digit || is_capital || (byte >= 'a' && byte <= 'z') || (byte > 0xC2U && byte != 0xE2U)
              ? Part::word
              : Part::gap;
      if (part == Part::ideograph || (part == Part::word && part_ != part))
        words.push_back({start, end, 0, kFnvBasis, kFnvBasis});
      part_ = part;
    }
    if (part_ == Part::gap) return;
    TextWord& word = words.back();
    word.end = end;
    (is_digit ? word.has_digit : word.has_letter) = true;
    if (++word.bytes > kHashedBytes) return;
    word.hash = (word.hash ^ (is_capital ? byte | 0x20U : byte)) * kFnvPrime;
    word.exact_hash = (word.exact_hash ^ byte) * kFnvPrime;
  }

  std::vector<TextWord> words;

 private:
  enum class Part : std::uint8_t { gap, word, ideograph };
  Part part_ = Part::gap;
};

}  // namespace

std::vector<TextWord> words_of_text(std::string_view text) {
  WordSplitter splitter;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '%' || text[at] == '\\') {
      if (const auto [bytes, size] = decoded_escape(text, at); size > 0) {
        for (const char byte : bytes) splitter.add(static_cast<unsigned char>(byte), at, at + size);
        at += size - 1;
        continue;
      }
    }
    splitter.add(static_cast<unsigned char>(text[at]), at, at + 1);
  }
  return std::move(splitter.words);
}

}  // namespace ackboard::trial
