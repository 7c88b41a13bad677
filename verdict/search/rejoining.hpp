// Under long traffic, most faults are over long before the last job. A run has *rejoined* the run without
// faults when every job has the same effects, the latest jobs got them at the same instants, and as much work
// is pending. Its remaining jobs then need no simulation.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/search/run_judge.hpp"

namespace ackboard {

class Rejoining {
 public:
  // Precondition: the run without faults violates no goal.
  Rejoining(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options);

  // False if a goal depends on times or deliveries, or if a finished job can affect a later one.
  [[nodiscard]] bool is_possible() const { return !marks_.empty(); }

  // Runs until the run has rejoined after `calm`, when its faults are over. False if it never does.
  bool run(Simulation& simulation, Time calm) const;

 private:
  struct Mark {
    Time at;
    std::uint64_t work, jobs;
  };
  std::uint64_t most_events_ = 0;  // a longer run may be in a loop, which RunJudge recognizes
  std::vector<Mark> marks_;        // digests of the run without faults
};

}  // namespace ackboard
