// Finds the routes of a board, and gives each subscription a queue for each topic name that it takes.
#pragma once

#include <vector>

#include "sim/board.hpp"

namespace ackboard {

// A handler's messages can come to a route.
struct Feed {
  HandlerId from{};
  RouteId to{};
  bool is_usual = true;  // also for a job that goes well
};

// A handler takes a route from a queue.
struct Intake {
  HandlerId handler{};
  RouteId route{};
  QueueId queue{};
};

struct Wiring {
  std::vector<Feed> feeds;
  std::vector<Intake> intakes;  // in the order of the links
};

// Fills Board::routes without their takers, Board::destinations, Board::queues and a Link for each queue of a
// consumer. Precondition: no part has a problem of its own.
Wiring lay_out_routes(Board& board, std::vector<BoardProblem>& problems);

// Returns kNoDestination if the step sends no message.
DestinationId destination_of_step(const Board& board, const BoardHandler& handler, const HandlerStep& step);

}  // namespace ackboard
