// Races the handlers of a job's different messages that conflict (sim/search/conflicts.hpp), wherever a fault
// has brought them within one assumed pause of each other. The earlier handler pauses before each conflicting
// step until the other has passed each of its own, and the other then pauses in the same way. That gives both
// orders.
#pragma once

#include <functional>
#include <set>
#include <vector>

#include "sim/search/checkpoints.hpp"
#include "sim/search/conflicts.hpp"
#include "sim/search/run_judge.hpp"

namespace ackboard {

class ConflictRaces {
 public:
  // Gets a schedule, and the time at which its last fault hits. False ends the races.
  using Visit = std::function<bool(const Schedule&, Time)>;

  ConflictRaces(const Board& board, const SearchOptions& options);

  // Visits `base` with one or two pauses of that job's handlers, from that time on. Two handlers are raced
  // once for each set of effects and lasting faults with which they meet, unless all timings are asked for.
  void for_each_race(const Schedule& base, JobId job, Time from, const Visit& visit);

  // Whether the limit on work ended a run in which a rival could still have come.
  [[nodiscard]] bool is_cut_short() const { return is_cut_short_; }

 private:
  // A handler is about to run a step that conflicts with another message's handler, or has just run one.
  struct Sighting {
    FaultPoint point;
    Time at, just_after;
    std::uint64_t standing = 0;    // a digest of the job's effects
    std::uint64_t near_scans = 0;  // a digest of the scans that test this step's write within one pause
  };

  std::vector<Sighting> observe(const Schedule& schedule, Time from, Time to);
  Time end_of_long_waits(Time from, Time to);
  [[nodiscard]] bool is_contested(const FaultPoint& point) const;
  Sighting sighting_at(const FaultPoint& point);
  [[nodiscard]] bool are_rivals(const FaultPoint& one, const FaultPoint& other) const;
  bool is_new_meeting(const Schedule& base, const Sighting& held, std::span<const Sighting> later_ones);
  bool hold(Schedule schedule, const Sighting& held, const Sighting* first, const Visit& visit);

  const Board& board_;
  const SearchOptions& options_;
  Conflicts conflicts_;
  Duration pause_;
  std::vector<std::uint32_t> contested_;  // by handler: its steps that conflict with any handler's
  Simulation simulation_;
  Checkpoints checkpoints_;
  Fork fork_;
  JobId job_{};
  std::vector<FaultPoint> points_;
  std::set<std::vector<std::uint64_t>> meetings_;
  bool is_cut_short_ = false;
};

}  // namespace ackboard
