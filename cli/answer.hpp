// The grade of a board on a level, for people and for programs.
#pragma once

#include <string>
#include <vector>

#include "cli/grading.hpp"
#include "cli/json.hpp"
#include "cli/terminal.hpp"

namespace ackboard {

std::string answer_text(const AnswerResult& result, const Style& style);

Json answer_json(const AnswerResult& result);

}  // namespace ackboard
