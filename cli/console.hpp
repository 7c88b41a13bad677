// The streams that a command reads and writes.
#pragma once

#include <cstdint>
#include <iosfwd>

#include "io/text/layout.hpp"

namespace ackboard {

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

}  // namespace ackboard
