// The grade of a board on a level, for people and for programs.
#pragma once

#include <string>
#include <vector>

#include "io/json/json.hpp"
#include "io/text/layout.hpp"
#include "levels/level/grading.hpp"

namespace ackboard {

std::string answer_text(const AnswerResult& result, const Style& style);

Json answer_json(const AnswerResult& result);

}  // namespace ackboard
