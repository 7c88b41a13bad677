// Text from outside, made fit for a sentence, a terminal and a JSON report.
//
// A scenario may hold anything: a key of a megabyte, escape sequences that move a terminal's cursor, bytes
// that are no UTF-8. Whatever a message repeats goes through here first.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace ackboard {

// A character at the start of a text: how many bytes it has and which one it is. A byte that begins no UTF-8
// character stands for U+FFFD.
struct Character {
  std::size_t bytes;
  char32_t code;
};

// `text` must not be empty.
Character first_character(std::string_view text);

// It moves the cursor, rings the bell or turns the direction of the text around: not to be shown as it is.
bool is_control(char32_t character);

// Bytes of the UTF-8 character that `text` begins with (RFC 3629: nothing overlong, no surrogates, at most
// U+10FFFF); 0 if it begins with none.
std::size_t character_length(std::string_view text);

// The text with every byte that belongs to no UTF-8 character replaced by U+FFFD.
std::string valid_utf8(std::string_view text);

// Text from outside made fit for a terminal: what `is_control` says becomes spaces, bytes that are no UTF-8
// become U+FFFD. Names and summaries of a scenario go through here before they are shown.
std::string printable(std::string_view text);

// A JSON text with all that `is_control` says as \uXXXX: valid JSON may hold U+007F and above as they are.
std::string escaped_json(std::string_view json);

// The text in double quotes: quotes, backslashes and control characters escaped as in JSON, wrong bytes
// replaced, and cut with "..." after 60 characters.
std::string in_quotes(std::string_view text);

// A dotted path and one step more. A name of a megabyte is cut, or each value below it would repeat it.
std::string longer_path(const std::string& path, std::string_view step);

// "a", "a and b", "a, b and c".
std::string listed(const std::vector<std::string>& items);
// "a", "a or b", "a, b or c", in the reader's language.
std::string alternatives(const std::vector<std::string>& items);

// "payment provider" for payment_provider.
std::string name_as_words(std::string_view name);

}  // namespace ackboard
