// What is wrong with an input, for people and for programs.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/command.hpp"
#include "cli/exit_status.hpp"
#include "cli/json.hpp"
#include "cli/terminal.hpp"
#include "io/document/document.hpp"

namespace ackboard {

// FILE:LINE:COLUMN: board.payments.workers: message (did you mean "x"?)
// and below it the line of the source with a caret, where the source is on hand. After twenty problems only
// how many more there are.
std::string problems_text(std::string_view file, const std::vector<Problem>& problems,
                          std::string_view source, const Style& style);

// FILE:LINE:COLUMN: note: board.queue.lease: message
// for what is right but hardly meant; one line each, and as many.
std::string notes_text(std::string_view file, const std::vector<Problem>& notes, const Style& style);

// {"schema_version": 1, "file": ..., "errors": [{"line", "column", "path", "message", "nearest"}]}
// `file` is null for errors of the command line. Lines, columns and nearest names that do not exist are null.
Json problems_json(const std::optional<std::string>& file, const std::vector<Problem>& problems);

// [{"line", "column", "path", "message"}]: what is right but hardly meant.
Json notes_json(const std::vector<Problem>& notes);

// All that is wrong, for people or for programs. `file` as it was given, `name` for people, and its text
// where that is on hand. Returns bad_input.
ExitStatus report_problems(const std::string& file, std::string_view name, std::string_view source,
                           const std::vector<Problem>& problems, Format format, Console& console);

// A sentence about what was asked for on the command line and is not there, for people or for programs;
// `nearest`: the name that may have been meant, or empty. Returns bad_input.
ExitStatus report_bad_input(const std::string& message, const std::string& nearest, Format format,
                            Console& console);

inline Problem too_little_memory() {
  return {{}, "", "There is not enough memory for this scenario; try fewer jobs.", ""};
}

}  // namespace ackboard
