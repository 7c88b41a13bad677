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
  bool had_recovery = false;  // see courses.hpp

  // Adds what that subscriber owes, if it was the last to change whether the effect stands.
  void add_obligations(const EndRules& rules, std::size_t effect, SubscriberId changed_by);
};

struct JobEnd {
  std::optional<std::size_t> outcome{};  // in Board::outcomes
  EffectSet missing{};                   // should stand, but do not
  EffectSet not_undone{};                // stand, although a scheduled handler had to undo them
  EffectSet conflicting{};               // stand, although they exclude each other
  EffectSet surplus{};                   // stand, although the job's case is spared them
  bool has_wrong_status = false;         // it has finished with another status than that of its case
  bool is_wrong = false;                 // it counts in `wrong_outcomes`
  bool is_applied = false, is_undone = false, is_declined = false;
  bool is_withdrawn = false;  // it is not applied, but may end like this
  bool is_partial = false;    // it has some effects, and is neither applied nor withdrawn
  EffectSet spared{};         // neither stand nor are owed, because of the job's status or case

  // Whether the job has that effect, or should have it.
  [[nodiscard]] bool expects(std::size_t effect) const { return !is_withdrawn && !spared[effect]; }
};

JobEnd end_of(const Board& board, const EndRules& rules, const JobEffects& job);
JobEffects effects_in(const Simulation& simulation, JobId job);
JobEnd end_of(const Simulation& simulation, JobId job);

inline const EndRules& end_rules_of(const Board& board, JobId job) {
  const Part& users = board.users_of(job);
  return board.groups[index(users.group)].end_rules[users.first_rules + Board::case_number(users, job)];
}

// Whether the outcomes leave some job a choice.
inline bool has_job_with_several_outcomes(const Board& board) {
  return std::ranges::any_of(board.groups, [](const JobGroup& group) {
    return std::ranges::any_of(group.end_rules, [](const EndRules& rules) { return rules.choices > 1; });
  });
}
// The status and then the effects that stand at the end of the case's walk.
std::vector<std::string> end_of_case_names(const Board& board, const EndRules& rules);

// Whether a message for that subscriber can still change which effects the job is owed: by a recovery or a
// transition.
bool can_change_course(const Board& board, JobId job, SubscriberId subscriber);

// The outcome that differs least from these effects. Precondition: the rules allow some outcome.
const EndRules::Allowed& nearest_outcome(const EndRules& rules, const EffectSet& standing);

// Whether further steps could still bring a job with these effects to an allowed end.
bool can_still_end_well(const Board& board, const EndRules& rules, const EffectSet& standing);

// The effects without which some allowed outcome would be a wrong one.
EffectSet effects_that_outcomes_need(const EndRules& rules);
// The effects whose absence alone can show in JobEnd::missing.
EffectSet effects_that_can_be_missing(const EndRules& rules);

}  // namespace ackboard
