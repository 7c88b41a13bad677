// Derives the subscribers of a board from its routes, what each of them can reach, and the groups of jobs.
#pragma once

#include <span>
#include <vector>

#include "sim/board.hpp"
#include "sim/parts/route_layout.hpp"

namespace ackboard {

void lay_out_subscribers(Board& board, const Wiring& wiring, std::vector<BoardProblem>& problems);

// The subscribers that a job which goes well can reach from these routes.
SubscriberSet usually_reached(const Board& board, std::span<const RouteId> routes);

}  // namespace ackboard
