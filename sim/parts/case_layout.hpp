// Finds the effects that the jobs of each producer and case must have.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/board.hpp"

namespace ackboard {

// Adds the group's EndRules, with their entries, their required and spared effects and their ends. Producers
// without cases share their rules if their jobs enter at the same route.
void lay_out_cases(Board& board, GroupId group, std::vector<BoardProblem>& problems);

// The place of the rules' case in Board::cases, if they have one.
std::optional<std::uint8_t> case_of(const Board& board, const EndRules& rules);

// Whether the condition tests a case, and never lets a job with these rules through.
inline bool excludes_case(const Board& board, const BoardStep& test, const EndRules& rules) {
  return test.condition.on == Condition::On::job_case &&
         (board.cases[test.condition.job_case] == rules.job_case) != test.condition.wants;
}

}  // namespace ackboard
