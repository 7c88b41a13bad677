// Finds how much longer than assumed a single fault may last before it violates a goal.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/search/probes.hpp"

namespace ackboard {

inline constexpr Duration kLongestMargin = 30 * 24h;

struct Margin {
  Assumption assumption = nullptr;
  std::string where;      // the component that is down or paused; empty for retries and redrives
  Duration safe_up_to{};  // the longest duration that passed with every fault that was tried
  // The shortest counterexample; its last fault has the duration. Empty if none was found up to
  // kLongestMargin, or before the runs became too long to simulate.
  Break limit{};
};

// One margin for each assumption and component. Precondition: the search with these options passed. Returns
// nothing if options.stop ends it.
std::optional<std::vector<Margin>> find_margins(const Board& board, const std::vector<Goal>& goals,
                                                const SearchOptions& options);

}  // namespace ackboard
