// Keeps the values of rows that no report would show out of a shard file.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// Replaces the values of secret columns, and those that the consumer left unchanged, with numbered labels.
// Equal values of a column get equal labels, so the judge finds the same differences. A hash would do that
// too, but would let a reader confirm a guessed password.
void conceal_rows(History& history);

// The tokens that the stores keep beyond one payment, each with a label, and the longest first. The consumer
// may copy them into any text.
std::vector<std::pair<std::string, std::string>> stored_tokens(const History& history);

}  // namespace ackboard::trial
