// The grade of a board on a level, for people and for programs.
#pragma once

#include <string>
#include <vector>

#include "io/json/json.hpp"
#include "io/text/layout.hpp"
#include "levels/level/grading.hpp"

namespace ackboard {

std::string answer_text(const AnswerResult& result, const Style& style);

// Why the board lacks its next star, in a few words. Empty if it has all three.
std::string missing_star_words(const AnswerResult& result);

Json answer_json(const AnswerResult& result);

}  // namespace ackboard
