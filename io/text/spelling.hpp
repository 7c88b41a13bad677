// Matches the fixed words of the file format as people type them: in any letter case, with any separator and
// with invisible spaces. Names that users choose, and the keys of objects, are never matched this way.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace ackboard {

// True for the non-ASCII characters that look like a space or like nothing, such as the no-break space and
// the zero-width space. They arrive in text that is copied from web pages, chats and word processors.
bool is_invisible_space(char32_t character);

// Replaces each run of spaces, tabs and invisible spaces with one space, and removes those at both ends.
std::string with_plain_spaces(std::string_view text);

// Converts the ASCII letters to lower case.
std::string lower_case(std::string_view text);

// True for the characters that may separate the parts of a word: space, "_", "-", "." and "/".
bool is_word_separator(char character);

// True if `text` is a spelling of `word`. "Payment Provider" is one of "payment_provider", "forever" is one
// of "for ever", and "HTTP/2" is one of "http2".
bool is_spelling_of(std::string_view text, std::string_view word);

// Returns the word that `text` is a spelling of, if there is one.
std::optional<std::string_view> standard_word(std::string_view text, std::span<const std::string_view> words);

// If `text` starts with `word`, in any letter case, and a space, returns the rest: "5 ms" for "Every 5 ms".
std::optional<std::string> after_word(std::string_view text, std::string_view word);

// A spelling that differs from the standard word in more than letter case and separators.
struct OtherSpelling {
  std::string_view spelling;
  std::string_view word;
};
std::span<const OtherSpelling> other_spellings();

}  // namespace ackboard
