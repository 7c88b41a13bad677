// How long faults may last. A scenario states these under "search": {"assume": ...}.
#pragma once

#include <optional>

#include "sim/time.hpp"

namespace ackboard {

class Board;

// Each member is empty if the scenario does not state it. The functions below add the defaults.
struct Assumptions {
  std::optional<Duration> outage{};          // a crash, or a disconnect that both ends notice
  std::optional<Duration> pause{};           // a slow step, a silent disconnect, or a frozen process
  std::optional<Duration> retry_within{};    // from a user's request to its repeat
  std::optional<Duration> redrive_within{};  // from dead-lettering a message to moving it back
};

// Returns `stated` with a default in every empty member.
Assumptions with_defaults(Assumptions stated, const Board& board);

}  // namespace ackboard
