// A job's status, like the status column of an order. Each status is an effect, and exactly one of them
// stands. stores/rows.cpp tests the guards and locks the row, and owed_effects.hpp says what a transition
// owes.
#pragma once

#include <cstddef>
#include <cstdint>

#include "sim/ids.hpp"

namespace ackboard {

class Board;
class Simulation;
struct BoardStep;

inline constexpr std::size_t kStatusRowsOfJob = 2;  // in State::record

bool is_status(const Board& board, JobId job, std::size_t effect);

// The remaining functions need Board::has_statuses.
std::uint8_t status_of(const Simulation& simulation, JobId job);
// Bit i says that StatusRules::transitions[i] has committed for the job.
std::uint32_t transitions_of(const Simulation& simulation, JobId job);
void commit_status(Simulation& simulation, JobId job, const BoardStep& step);

}  // namespace ackboard
