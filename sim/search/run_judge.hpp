// Runs a fault schedule to its end and checks the goals. It recognizes a run that loops.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/search/search.hpp"
#include "sim/simulation.hpp"

namespace ackboard {

class JobCycle;

// Marks a run that neither finishes nor reaches `until`. It has endless injection points.
inline constexpr MissedGoals kEndlessRun = MissedGoals{1} << kMostSearchedGoals;

// More events than most runs of this board take.
inline std::uint64_t usual_run_length(const Board& board) { return 1000 + std::uint64_t{board.jobs} * 50; }

// Each thread of a search has its own.
class RunJudge {
 public:
  // With a `cycle`, judge() ends a run as soon as only fault-free jobs remain. It may be null.
  RunJudge(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options,
           const JobCycle* cycle = nullptr);

  [[nodiscard]] RunOptions run_options() const;
  Simulation& simulation() { return simulation_; }

  // Both return nothing if the search was stopped. judge() also gives up after `most_events`, if that is set.
  std::optional<MissedGoals> judge(std::span<const Injection> faults, std::uint64_t most_events = 0);
  std::optional<MissedGoals> judge_rest();  // continues simulation() from its present state

  // Polls SearchOptions::stop, and returns whether the search has been stopped.
  bool ask_to_stop() { return stopped_ = stopped_ || (options_.stop && options_.stop()); }
  [[nodiscard]] bool was_stopped() const { return stopped_; }
  [[nodiscard]] Ending last_ending() const { return last_ending_; }
  // The first violated invariant of the engine in any run. Empty if there was none.
  [[nodiscard]] const std::string& fault() const { return fault_; }
  void report_fault(const std::string& fault) {
    if (fault_.empty()) fault_ = fault;
  }

  static constexpr std::uint64_t kEventsBetweenPolls = 4096;

 private:
  struct Loop {
    Duration time{};
    std::uint64_t events = 0;  // of one round
    bool has_effects = false;
  };
  struct LastArrival {
    Time at;  // kNever if the run ends before it
    Simulation::Snapshot before;
  };
  bool resume_at_last_job(std::span<const Injection> faults);
  bool ends_idle(std::span<const Injection> faults);
  std::optional<MissedGoals> judge_up_to(std::uint64_t most_events);
  bool run_to(std::uint64_t events);
  bool loops_for_ever(std::uint64_t most_events);
  std::optional<Loop> find_loop(std::uint64_t most_events);
  bool outlives_keys(const Loop& loop);

  const Board& board_;
  const std::vector<Goal>& goals_;
  const SearchOptions& options_;
  const JobCycle* cycle_;
  std::uint64_t event_limit_;
  bool has_long_faults_;
  bool may_loop_;        // nothing outside the state can end a loop
  bool judges_settled_;  // a goal says whether a run must finish
  bool may_skip_;        // no goal depends on the number of a loop's rounds
  Simulation simulation_;
  std::array<std::optional<LastArrival>, 2> last_arrivals_;  // without and with RunOptions::has_long_faults
  Ending last_ending_ = Ending::drained;
  std::string fault_;
  bool stopped_ = false;
};

}  // namespace ackboard
