// The level and the board that a command was asked for, and what is said if there is none.
#pragma once

#include <cstddef>
#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "cli/console.hpp"
#include "levels/level/answer_input.hpp"
#include "levels/level/level.hpp"

namespace ackboard {

// The levels that `level` may mean, as levels_known_as() gives them. Reports an error if there is none.
std::vector<Level> chosen_levels(const std::string& level, Format format, Console& console);

// The level of a file, built in or not; nothing after a report of what is wrong.
std::optional<Level> read_level_file(const std::string& file, Format format, Console& console);

// `level` may be empty for a code, which names its level; a code may have blanks around it. The board goes to
// the first of chosen_levels() that accepts it. Nothing after a report of what is wrong.
std::optional<AnswerInput> read_answer_input(const std::string& board, const std::string& level,
                                             Format format, Console& console);

// Like read_answer_input(), but it returns an error instead of reporting it.
std::expected<AnswerInput, InputError> read_file_or_code(const std::string& board, const std::string& level,
                                                         Console& console);

struct NamedAnswer {
  std::string name;
  std::expected<AnswerInput, InputError> read;
};

// Each line has a code or a link with one, and optionally a name. A header, empty lines and lines that begin
// with # are skipped. No line is ever taken for the name of a file.
std::vector<NamedAnswer> read_code_list(const std::string& text, const std::string& level);

}  // namespace ackboard
