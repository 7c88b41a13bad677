// Which steps, branches, compensations, scans and outcomes a search has reached.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/board.hpp"
#include "sim/reach.hpp"

namespace ackboard {

struct CoveragePoint {
  enum class Kind : std::uint8_t { step, branch, compensation, scan, outcome };
  Kind kind{};
  std::string name;   // the part or the outcome, as the file names it
  std::string path;   // "board.worker.handler.2"
  std::string words;  // "step 3 of worker (call `charge`)"
  bool is_reached = false;
  bool is_implied = false;             // it is only unreached because an earlier point is
  std::optional<HandlerId> handler{};  // of a step, a branch or a compensation
  std::size_t step = 0;                // in BoardHandler::steps
};
std::string_view name_of(CoveragePoint::Kind kind);

// What the handler or the scheduler has reached in any replica.
Reach::OfHandler reach_of(const Board& board, const Reach& reach, const BoardHandler& handler);
Reach::OfScheduler reach_of(const Board& board, const Reach& reach, const Part& scheduler);

// All points of the board, in the order of the file. A condition is a branch that is reached when it skips
// its step. A compensation is an `on_giving_up` list.
std::vector<CoveragePoint> coverage_points(const Board& board, const Reach& reach);

}  // namespace ackboard
