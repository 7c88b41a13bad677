// Finds the interleavings of two attempts that handle the same job, entity or key at once.
//
// This is delay-bounded scheduling (Emmi, Qadeer and Rakamarić, POPL 2011) with two delays. One attempt
// pauses before a step until the other reaches each of its own steps, and that one then pauses until the
// first has passed each of its remaining steps. Only steps that read or write a key count, since all others
// commute. The delays are ordinary `slow` faults, whose durations are read off a run in which the attempt is
// held for as long as a pause may last.
#pragma once

#include <functional>
#include <vector>

#include "sim/search/conflicts.hpp"
#include "sim/search/probes.hpp"

namespace ackboard {

class JobCycle;

// A longer pause is a fault of its own, and only one replica at a time is assumed to have such a pause.
Duration longest_race_pause(const Board& board, const SearchOptions& options);

// Each thread of a search has its own.
class Races {
 public:
  using Visit = std::function<bool(const Schedule&, Fork)>;
  // `cycle` may be null.
  Races(const Board& board, const SearchOptions& options, const JobCycle* cycle);

  // Visits schedules that have the probe's fault in another timing, or with pauses after it, until `visit`
  // returns false.
  void for_each_race(const Probe& probe, const Visit& visit);
  // Visits the interleavings of two different jobs that share an entity or a key. They need no other fault.
  void for_each_race_of_jobs(const Visit& visit);

 private:
  // An attempt is about to run a step that uses a key, or has just run one.
  struct Sighting {
    FaultPoint point;
    Time at;
    Time just_after;  // before the next event
  };
  std::vector<Sighting> observe(const Schedule& schedule, const Sighting* held, SubscriberId rival = {});
  [[nodiscard]] bool uses_key(const FaultPoint& point) const;
  [[nodiscard]] bool is_rival(const FaultPoint& one, const FaultPoint& other) const;
  [[nodiscard]] bool is_running(const FaultPoint& attempt) const;
  void race_after(const Schedule& schedule, const Visit& visit);
  bool place_repeat(const Probe& probe, const Visit& visit);
  bool outlast_holds(const Probe& probe, const Sighting& held, Duration age, const Visit& visit);
  bool pause_at(const Schedule& schedule, const Sighting& first, SubscriberId rival, const Visit& visit);

  const Board& board_;
  const SearchOptions& options_;
  const JobCycle* cycle_;
  Conflicts conflicts_{board_};
  Duration longest_pause_;
  bool can_race_, races_jobs_ = false;
  Simulation simulation_;
  Checkpoints checkpoints_;
  Fork fork_;  // at the first pause of the present races
  std::vector<FaultPoint> points_;
  std::vector<Sighting> unpaused_;  // with the present fault alone
};

}  // namespace ackboard
