// Lays text out for a terminal: color, width and line breaks. Pass text from outside through printable()
// first.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "io/text/quoted_text.hpp"

namespace ackboard {

// What a stream can show.
struct Style {
  bool colour = false;
  std::size_t columns = 100;  // text is laid out to fit
};

// Colour as an ornament: the words say everything without it.
enum class Ink { plain, bold, faint, green, red, yellow };

// The text in that ink, or as it is where the style has no colour.
std::string inked(const Style& style, Ink ink, std::string_view text);

// Of one character on a terminal: 0 for combining characters, 2 for wide ones, else 1. Independent of any
// locale.
std::size_t width_of(char32_t character);

// Columns that the text takes on a terminal: two for wide characters (Chinese, Korean, emoji), none for
// combining ones.
std::size_t display_width(std::string_view text);

inline constexpr std::size_t kColumnGap = 2;  // spaces between the columns of a table

// The text with spaces up to that width; longer text is left alone.
std::string padded(std::string_view text, std::size_t width);

std::string without_end_spaces(std::string line);

// The text in lines of at most `width` columns, broken at spaces, and inside a word only where it is longer
// than a line. The path of a file stays whole, so that it can be copied. Always at least one line.
std::vector<std::string> wrapped(std::string_view text, std::size_t width);

// The wrapped text as one string: the first line begins with `first`, the others with as many spaces.
std::string paragraph(std::string_view first, std::string_view text, std::size_t width);

// "1,234,567".
std::string number_text(std::uint64_t number);

// A fingerprint as people and files write it: always 16 digits, in lower case.
std::string hexadecimal(std::uint64_t value);

// Adds the entry unless it is empty or already there.
void add_once(std::vector<std::string>& entries, const std::string& entry);

std::string joined(const std::vector<std::string>& parts, std::string_view separator);

}  // namespace ackboard
