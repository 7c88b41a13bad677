// Judges single faults and pairs on a board with a JobCycle, and simulates each only at the first job that
// meets it.
//
// A fault at a later job differs in one way: fewer jobs follow it. So before each arrival of an episode, a
// copy of the run continues without further arrivals. That gives the result for the job that has exactly so
// many successors. The results equal those of simulating every schedule; tests/sim/search/episodes_test.cpp
// compares them.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <span>
#include <vector>

#include "sim/search/episode_table.hpp"
#include "sim/search/job_cycle.hpp"
#include "sim/search/run_judge.hpp"

namespace ackboard {

// Shared by the threads of a search.
class Episodes {
 public:
  // With `only_lists`, it finds the faults without judging them, which is enough to count them.
  Episodes(const Board& board, const JobCycle& cycle, const SearchOptions& options, bool only_lists = false);

  struct Found {
    Injection fault;
    std::uint8_t telling = 0;
    std::uint64_t event = 0;            // the number of events before the fault's own; only for single faults
    std::optional<MissedGoals> missed;  // empty if the run is too long for a table
  };
  using Visit = std::function<bool(const Found&)>;

  // Visits every fault that can follow `faults`, in the order of the run, until `visit` returns false.
  // `faults` is empty or has one fault, which came with that `event`. Returns false, before any visit, if the
  // tables cannot answer.
  bool for_each_fault(std::span<const Injection> faults, std::uint64_t event, RunJudge& judge,
                      const Visit& visit);

  // How many schedules with that many faults were simulated.
  [[nodiscard]] std::uint64_t simulated(std::size_t faults) const { return simulated_.at(faults - 1); }

 private:
  struct Slot {
    std::mutex mutex;
    std::unique_ptr<EpisodeTable> table;
    std::vector<Slot> pairs;  // for each fault of a table of single faults
  };
  const EpisodeTable* table_in(Slot& slot, std::size_t phase, std::span<const Injection> faults,
                               RunJudge& judge);
  bool visit_pairs(const Injection& first, std::uint64_t event, RunJudge& judge, const Visit& visit);
  void visit_from(std::uint32_t job, std::size_t phase, const JobCycle::Damage& before,
                  const std::vector<const FaultKind*>& kinds, const Visit& visit) const;

  const Board& board_;
  const JobCycle& cycle_;
  const SearchOptions& options_;
  bool only_lists_;
  std::vector<std::size_t> phase_of_job_;
  std::vector<std::uint64_t> events_before_job_;
  std::vector<Slot> singles_;  // by phase
  std::array<std::atomic<std::uint64_t>, 2> simulated_{};
};

}  // namespace ackboard
