#include "io/document/strict_json.hpp"

#include <cstddef>

#include "io/document/syntax.hpp"

namespace ackboard {

std::string strict_json(std::string_view text) {
  constexpr std::size_t kNoComma = std::string_view::npos;
  std::string strict(text);
  TextCursor cursor(text);
  bool follows_value = false;
  std::size_t comma = kNoComma;  // the offset of the previous token, if that is a comma after a value
  while (!cursor.at_end()) {
    const std::size_t start = cursor.offset();
    if (const std::size_t blank = blank_length(cursor.rest()); blank > 0) {
      const bool is_ascii = static_cast<unsigned char>(cursor.peek()) < 0x80U;
      if (!is_ascii) strict.replace(start, blank, blank, ' ');
      cursor.pass(blank);
      continue;
    }
    if (cursor.rest().starts_with("/*")) break;  // the comment is never closed, so the parser stops here
    const char first = cursor.pass_token().front();
    if ((first == '}' || first == ']') && comma != kNoComma) strict[comma] = ' ';
    comma = first == ',' && follows_value ? start : kNoComma;
    follows_value = std::string_view("{[,:").find(first) == std::string_view::npos;
  }
  return strict;
}

}  // namespace ackboard
