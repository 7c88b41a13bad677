// Describes a board on which every job repeats what an earlier job did: jobs arrive at a fixed interval,
// nothing is random, and without faults the board is idle again before each arrival.
//
// On such a board, a fault starts an *episode* that lasts until the board is idle again. What happens in an
// episode does not depend on when it starts, and its damage adds to that of other episodes. episodes.hpp
// builds on this.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/search/search.hpp"
#include "sim/simulation.hpp"

namespace ackboard {

// Whether nothing is left of any job that has arrived, and everything is up. Precondition: the next event is
// an arrival.
bool is_idle(const Simulation& simulation);

class JobCycle {
 public:
  // For each goal, how far faults have moved its measure from the fault-free value.
  using Damage = std::array<std::int64_t, 12>;

  // Idle states differ in whose turn it is. A phase is one such state, with the first job that meets it.
  struct Phase {
    std::uint32_t job = 0;  // from 0
    std::vector<std::uint32_t> turns;
    Simulation::Snapshot start;
    std::uint64_t events = 0;  // that its job takes
    std::size_t next = 0;      // the phase after that job
  };

  // Null if the board or a goal does not qualify.
  static std::unique_ptr<JobCycle> of(const Board& board, const std::vector<Goal>& goals,
                                      const RunOptions& run);
  JobCycle(const Board& board, const std::vector<Goal>& goals);

  [[nodiscard]] const std::vector<Phase>& phases() const { return phases_; }
  [[nodiscard]] std::uint32_t period() const { return period_; }
  [[nodiscard]] std::uint32_t arrived(const Simulation& simulation) const;
  // The phase of an idle simulation. Nothing if the fault-free run has not met that phase by the same job.
  [[nodiscard]] std::optional<std::size_t> phase_of(const Simulation& simulation) const;

  // The damage to the first `jobs` jobs, which must be finished. No fault may have touched any later job.
  // Sets `fault` if it is empty and the engine violated an invariant.
  Damage damage_of(Simulation& simulation, std::uint32_t jobs, std::string& fault) const;
  [[nodiscard]] MissedGoals missed(const Damage& damage) const;

  // Call this now and then after a run's last fault, with `touched` empty at first. Returns a number
  // of jobs once those are finished and all later ones are certain to run as without faults.
  std::optional<std::uint32_t> recovered(const Simulation& simulation,
                                         std::optional<std::uint32_t>& touched) const;
  // Whether the `touched` jobs end the same however many jobs follow: each has a single copy left, so nothing
  // can race.
  [[nodiscard]] bool are_later_jobs_irrelevant(const Simulation& simulation,
                                               std::optional<std::uint32_t> touched) const;

 private:
  bool find_phases(const RunOptions& run);
  [[nodiscard]] std::vector<std::uint32_t> turns_of(const Simulation& simulation) const;

  const Board& board_;
  const std::vector<Goal>& goals_;
  PartId users_{};
  std::uint64_t effects_per_job_ = 0;
  std::vector<Phase> phases_;
  std::uint32_t period_ = 1;
  std::vector<std::optional<std::int64_t>> fault_free_;  // the value of each goal's measure
  bool ignores_backlog_ = false;                         // a job runs the same however long it has waited
  bool ignores_waiting_ = false;                         // so does a redelivery, at any consumer
};

}  // namespace ackboard
