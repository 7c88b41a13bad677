// Says which faults a star covers, and what a level's best answer does not survive.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "levels/level/lesson.hpp"

namespace ackboard {

// "lost message or crash". It fits after "any one".
std::string fault_kinds_words(std::span<const FaultKind* const> kinds);

// The kinds that `ackboard search` tries besides these.
std::vector<const FaultKind*> untried_kinds(std::span<const FaultKind* const> tried);

// "Not covered: any error, slow step or other fault, and pairs of faults." It names only the kinds that a
// beginner knows.
std::string untried_words(std::span<const FaultKind* const> tried);

// "Even the best answer has a limit. ... The level “Charged once” deals with that."
std::string limit_words(const AnswerLimit& limit);

}  // namespace ackboard
