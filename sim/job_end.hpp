// Judges the effects that a job has ended with. The tally and the explanations both ask here.
#pragma once

#include <cstddef>
#include <optional>

#include "sim/board.hpp"

namespace ackboard {

class Simulation;

// What has happened to the effects of one job.
struct JobEffects {
  EffectSet standing;
  EffectSet applied, undone;        // at least once
  EffectSet must_apply, must_undo;  // by the obligations of scheduled handlers
  EffectSet waived;                 // stand only because `newer` skipped their steps
  std::uint32_t transitions = 0;    // see transitions_of()
  bool is_declined = false;

  // Adds what the handler of that queue owes, if it was the last to change whether the effect stands.
  void add_obligations(const EndRules& rules, std::size_t effect, QueueId changed_by);
};

struct JobEnd {
  std::optional<std::size_t> outcome;  // in Board::outcomes
  EffectSet missing;                   // should stand, but do not
  EffectSet not_undone;                // stand, although a scheduled handler had to undo them
  EffectSet conflicting;               // stand, although they exclude each other
  bool is_wrong = false;               // it counts in `wrong_outcomes`
  bool is_applied = false, is_undone = false, is_declined = false;
  bool is_withdrawn = false;  // it is not applied, but may end like this
  bool is_partial = false;    // it has some effects, and is neither applied nor withdrawn
  EffectSet spared;           // neither stand nor are owed, because of the job's status

  // Whether the job has that effect, or should have it.
  [[nodiscard]] bool expects(std::size_t effect) const { return !is_withdrawn && !spared[effect]; }
};

JobEnd end_of(const Board& board, const EndRules& rules, const JobEffects& job);
JobEffects effects_in(const Simulation& simulation, const Part& origin, JobId job);
JobEnd end_of(const Simulation& simulation, JobId job);

inline const EndRules& end_rules_of(const Board& board, JobId job) {
  return board.parts[index(board.origin_of(board.users_of(job)))].end_rules;
}

// Whether a message in that queue can still change which effects the job is owed: by a recovery or a
// transition.
bool can_change_course(const Board& board, JobId job, QueueId queue);

// The outcome that differs least from these effects. Precondition: the rules allow some outcome.
const EndRules::Allowed& nearest_outcome(const EndRules& rules, const EffectSet& standing);

// Whether further steps could still bring a job with these effects to an allowed end.
bool can_still_end_well(const Board& board, const Part& origin, const EffectSet& standing);

// The effects without which some allowed outcome would be a wrong one.
EffectSet effects_that_outcomes_need(const EndRules& rules);
// The effects whose absence alone can show in JobEnd::missing.
EffectSet effects_that_can_be_missing(const EndRules& rules);

}  // namespace ackboard
