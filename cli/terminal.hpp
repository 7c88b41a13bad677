// Where a command reads and writes, and how text is laid out there: its colour, its width, and where it is
// broken. Text from outside is made fit to be shown by `printable`, which comes with it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <iosfwd>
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

// How a command says how far it is.
enum class ProgressShown : std::uint8_t {
  never,
  in_lines,  // a new one now and then, for the log of a pipeline
  in_place,  // one line that is drawn again and again, on a terminal that a person may be watching
};

// Passed in, so that a test needs neither a process nor a terminal.
struct Console {
  std::istream& in;
  std::ostream& out;    // results
  std::ostream& error;  // all else
  Style out_style = {};
  Style error_style = {};
  ProgressShown progress = ProgressShown::never;  // on `error`

  // The same where a program reads standard output, and what people read goes beside it.
  [[nodiscard]] Console with_text_beside() const {
    return {in, error, error, error_style, error_style, progress};
  }
};

// The console of this process. Colour only on a terminal, and not if NO_COLOR is set to something or TERM is
// "dumb". The width is COLUMNS if that is set, else that of the terminal, else 100. No progress if
// ACKBOARD_NO_PROGRESS is set to something.
Console process_console();

// How a command writes its results.
enum class Format : std::uint8_t { text, json, markdown };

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
// than a line. Always at least one line.
std::vector<std::string> wrapped(std::string_view text, std::size_t width);

// The wrapped text as one string: the first line begins with `first`, the others with as many spaces.
std::string paragraph(std::string_view first, std::string_view text, std::size_t width);

// "1,234,567".
std::string number_text(std::uint64_t number);

}  // namespace ackboard
