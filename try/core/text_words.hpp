// Splits a text into words that stay the same when the text is quoted, escaped or wrapped.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

namespace ackboard::trial {

// A run of letters and digits, or one character of a script that uses no spaces.
struct TextWord {
  std::size_t start = 0, end = 0;  // in the text
  std::size_t bytes = 0;           // without escapes
  // Both hashes cover only the first 16 bytes, so they survive a cut. The first one ignores ASCII case.
  std::uint64_t hash = 0, exact_hash = 0;
  bool has_letter = false, has_digit = false;
};

// Decodes the escapes of URLs and JSON.
std::vector<TextWord> words_of_text(std::string_view text);

}  // namespace ackboard::trial
