// Lets runs that begin alike share their beginning. A fault changes nothing before it hits, so a run can
// start from a copy of the state of a run that lacks its later faults.
#pragma once

#include <array>
#include <span>
#include <vector>

#include "sim/simulation.hpp"

namespace ackboard {

// Before the time `at`, only the first `faults` faults of a schedule can hit.
struct Fork {
  Time at = kStart;
  std::size_t faults = 0;
};

// Keeps the latest fork, so calls are cheapest in the order of their times.
class Checkpoints {
 public:
  // Leaves the simulation just before the fork, with all faults injected. Its injections_hit() counts from
  // there. Preconditions: all calls have the same board, seed and event limit, which is not 0. A simulation
  // other than that of the first call has been reset with them.
  void start(Simulation& simulation, RunOptions options, std::span<const Injection> faults, Fork fork);

 private:
  struct Checkpoint {
    std::vector<Injection> faults;
    Time at = kNever;
    Simulation::Snapshot before;
  };
  std::array<Checkpoint, 2> latest_;  // without and with RunOptions::has_long_faults
};

// Handles the events before that time, unless the run ends first.
void run_until(Simulation& simulation, Time at);

}  // namespace ackboard
