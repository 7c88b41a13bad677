#include "io/text/spelling.hpp"

#include <algorithm>
#include <vector>

#include "io/text/older_names.hpp"
#include "io/text/quoted_text.hpp"

namespace ackboard {
namespace {

constexpr OtherSpelling kOtherSpellings[] = {
    {"acknowledgement", "acknowledgment"},
    {"amqp 0-9-1", "amqp"},
    {"http/1", "http1"},
    {"http/1.1", "http1"},
    {"http/2", "http2"},
    {"pub/sub", "pubsub"},
    {"serialisable", "serializable"},
};

// `text` is in lower case. Where `word` has a separator, `text` may have any separators or none.
bool has_same_parts(std::string_view text, std::string_view word) {
  for (const char letter : word) {
    if (is_word_separator(letter)) {
      while (!text.empty() && is_word_separator(text.front())) text.remove_prefix(1);
    } else if (text.starts_with(letter)) {
      text.remove_prefix(1);
    } else {
      return false;
    }
  }
  return text.empty();
}

}  // namespace

bool is_invisible_space(char32_t character) {
  constexpr std::u32string_view kOthers =
      U"\u00A0\u00AD\u1680\u200E\u200F\u2028\u2029\u202F\u205F\u2060\u3000\uFEFF";
  if (character < 0xA0) return false;
  return (character >= 0x2000 && character <= 0x200B) || kOthers.find(character) != std::u32string_view::npos;
}

std::string with_plain_spaces(std::string_view text) {
  std::string plain;
  while (!text.empty()) {
    const Character character = first_character(text);
    if (character.code != ' ' && character.code != '\t' && !is_invisible_space(character.code)) {
      plain += text.substr(0, character.bytes);
    } else if (!plain.empty() && plain.back() != ' ') {
      plain += ' ';
    }
    text.remove_prefix(character.bytes);
  }
  if (plain.ends_with(' ')) plain.pop_back();
  return plain;
}

std::string lower_case(std::string_view text) {
  std::string lower(text);
  for (char& letter : lower) {
    if (letter >= 'A' && letter <= 'Z') letter = static_cast<char>(letter - 'A' + 'a');
  }
  return lower;
}

bool is_word_separator(char character) {
  return std::string_view(" _-./").find(character) != std::string_view::npos;
}

bool is_spelling_of(std::string_view text, std::string_view word) {
  return standard_word(text, {&word, 1}).has_value();
}

std::optional<std::string_view> standard_word(std::string_view text,
                                              std::span<const std::string_view> words) {
  if (const auto exact = std::find(words.begin(), words.end(), text); exact != words.end()) return *exact;
  const std::string plain = lower_case(with_plain_spaces(text));
  for (const std::string_view word : words) {
    if (has_same_parts(plain, word)) return word;
    for (const OtherSpelling& other : other_spellings()) {
      if (other.word == word && has_same_parts(plain, other.spelling)) return word;
    }
  }
  return std::nullopt;
}

std::optional<std::string> after_word(std::string_view text, std::string_view word) {
  const std::string plain = with_plain_spaces(text);
  if (!lower_case(plain).starts_with(std::string(word) + ' ')) return std::nullopt;
  return plain.substr(word.size() + 1);
}

std::span<const OtherSpelling> other_spellings() {
  static const std::vector<OtherSpelling> all = [] {
    std::vector<OtherSpelling> spellings(std::begin(kOtherSpellings), std::end(kOtherSpellings));
    for (const OlderName& row : older_names()) {
      if (row.scope == NameScope::word) spellings.push_back({row.older, row.name});
    }
    return spellings;
  }();
  return all;
}

}  // namespace ackboard
