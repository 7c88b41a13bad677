// The results of all faults in one episode (job_cycle.hpp), for each number of jobs that the run could have.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/search/job_cycle.hpp"
#include "sim/search/run_judge.hpp"

namespace ackboard {

struct EpisodeTable {
  struct Outcome {
    JobCycle::Damage damage{};
    MissedGoals missed = 0;
  };
  struct Fault {
    Injection injection;
    const FaultKind* kind = nullptr;
    std::uint8_t telling = 0;
    std::uint32_t event = 0;    // since the start of the episode
    std::uint32_t arrived = 0;  // jobs, when it hits
    // Its range of `results`: for a run of `arrived` jobs, of one more, and so on. The last is for all longer
    // runs.
    std::uint32_t first = 0, size = 0;
  };
  // Where the episode ends if no further fault hits.
  struct Idle {
    std::uint32_t arrived = 0;
    std::size_t phase = 0;
    JobCycle::Damage damage{};
  };

  std::vector<Fault> faults;  // in the order of the run, while jobs keep arriving
  std::map<std::uint32_t, std::vector<Fault>> after_last_arrival;  // by the number of jobs
  std::optional<Idle> idle;
  std::vector<std::uint16_t> results;  // indexes into `outcomes`, or kUnknown
  std::vector<Outcome> outcomes;
  std::uint64_t simulated = 0;  // faults
  bool is_complete = false;
  std::string engine_fault;  // a violated invariant
  static constexpr std::uint16_t kUnknown = 0xFFFF;

  // Null if that run was too long.
  [[nodiscard]] const Outcome* outcome_of(const Fault& fault, std::uint32_t jobs) const {
    if (fault.size == 0) return nullptr;
    const std::uint16_t result = results[fault.first + std::min(jobs - fault.arrived, fault.size - 1)];
    return result == kUnknown ? nullptr : &outcomes[result];
  }
};

// Simulates the episode that starts in that phase with `faults`, and each fault that can be added to it.
// `judge` only supplies the options of a run and says when to stop. With `only_lists`, the faults get no
// results.
EpisodeTable simulate_episodes(const Board& board, const JobCycle& cycle, const SearchOptions& options,
                               std::size_t phase, std::span<const Injection> faults, RunJudge& judge,
                               bool only_lists);

}  // namespace ackboard
