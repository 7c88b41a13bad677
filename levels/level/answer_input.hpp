// Reads a board for a level, from a code or from the text of a scenario.
#pragma once

#include <expected>
#include <string>

#include "io/scenario/scenario_file.hpp"
#include "levels/level/judge.hpp"
#include "levels/level/level.hpp"

namespace ackboard {

struct AnswerInput {
  Level level;
  ReadAnswer answer;     // with a variant
  bool is_code = false;  // it was given as a code
};

// For a name or number for which levels_known_as() finds nothing.
InputError unknown_level_error(const std::string& level);
// Fails unless `level` names a level, which a board file needs.
std::expected<void, InputError> check_level_name(const std::string& level);

// `level` may be empty, because a code names its level. The code may have blanks around it.
std::expected<AnswerInput, InputError> read_answer_code(const std::string& code, const std::string& level);

// The board goes to the first of levels_known_as() that accepts it. `file` is a path or "-", and `name` is
// for people. Precondition: check_level_name() succeeds.
std::expected<AnswerInput, InputError> read_answer_text(const std::string& file, const std::string& name,
                                                        const std::string& text, const std::string& level);

}  // namespace ackboard
