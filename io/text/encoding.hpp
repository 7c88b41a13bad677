// Decodes text files. Ackboard reads UTF-8, and UTF-16 that starts with a byte order mark.
#pragma once

#include <expected>
#include <string>
#include <string_view>

#include "io/document/document.hpp"

namespace ackboard {

// Converts UTF-16 to UTF-8, and removes a byte order mark. Text without a mark keeps its bytes. Damaged
// UTF-16 ends with invalid text at the position of the damage. Converting a result again does not change
// it.
std::string as_utf8(std::string_view bytes);

// Fails at the first byte of `text` that is NUL or not UTF-8, with the command that converts `file`.
// `text` is a result of as_utf8(). `file` is empty or "-" if the text has no file.
std::expected<void, Problem> check_encoding(std::string_view text, const std::string& file = {});

void append_utf8(std::string& text, char32_t code);

}  // namespace ackboard
