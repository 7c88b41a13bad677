#include "sim/job_end.hpp"

#include <algorithm>
#include <string_view>
#include <tuple>

#include "sim/courses.hpp"
#include "sim/owed_effects.hpp"
#include "sim/simulation.hpp"
#include "sim/waivers.hpp"

namespace ackboard {
namespace {

bool is_subset(const EffectSet& some, const EffectSet& all) { return (some & ~all).none(); }

EffectSet conflicts_in(const EndRules& rules, const EffectSet& standing) {
  EffectSet conflicting;
  for (const EndRules::Exclusion& each : rules.exclusions) {
    if ((standing & each.if_enough).any() && (standing & each.unless_enough).any())
      conflicting |= standing & (each.if_enough | each.unless_enough);
  }
  return conflicting;
}

JobEnd end_without_outcomes(const EndRules& rules, const JobEffects& job) {
  JobEnd end;
  end.missing = job.must_apply & ~job.applied;
  end.not_undone = job.must_undo & job.standing & ~job.undone;
  const bool is_owed = end.missing.any() || end.not_undone.any();
  const bool has_some = (job.standing & ~job.waived & rules.required).any();
  end.is_applied = has_some && is_subset(rules.required, job.standing) && !is_owed;
  end.is_undone = !has_some && (job.undone & rules.required).any();
  end.is_declined = job.is_declined;
  end.is_withdrawn = !has_some && (end.is_undone || end.is_declined) && !is_owed;
  end.is_partial = !end.is_applied && (has_some || is_owed);
  if (!end.is_undone && !end.is_declined) end.missing |= rules.required & ~job.standing;
  return end;
}

// The outcome that the job was on its way to. Names break ties, so the order of the file changes no count.
const EndRules::Allowed& intended_outcome(const Board& board, const EndRules& rules,
                                          const EffectSet& listed) {
  const auto rank = [&](const EndRules::Allowed& each) {
    return std::tuple((listed & ~each.effects).count(), (each.effects & ~listed & ~rules.required).count(),
                      (each.effects & ~listed).count(), std::string_view(board.outcomes[each.outcome].name));
  };
  return *std::min_element(rules.allowed.begin(), rules.allowed.end(),
                           [&rank](const auto& one, const auto& other) { return rank(one) < rank(other); });
}

// Whether these are the listed effects of a job for which nothing goes wrong.
bool is_success(const EndRules& rules, const EffectSet& listed) {
  return listed.any() && listed == (rules.required & rules.listed);
}

// What a job has lost if it vanishes without any effect.
EffectSet first_writes(const EndRules& rules) {
  return rules.unconditional.any() ? rules.unconditional : rules.required & rules.listed;
}

// Outcomes replace the default goal on `applied` also for the producers that they do not mention.
void judge_unmentioned_job(const Board& board, const JobEffects& job, JobEnd& end) {
  for (std::size_t at = 0; at < board.outcomes.size() && job.standing.none(); ++at) {
    if (board.outcomes[at].effects.empty()) end.outcome = at;
  }
  end.is_wrong = !end.outcome && !end.is_applied && !end.is_withdrawn;
}

std::optional<std::size_t> matching_outcome(const EndRules& rules, const JobEffects& job) {
  std::optional<std::size_t> outcome;
  for (const EndRules::Allowed& each : rules.allowed) {
    // An outcome may list a waived effect or not. The one that does not is the better match.
    const bool fits = is_subset(each.effects ^ (job.standing & rules.listed), job.waived);
    if (fits && (!outcome || (each.effects & job.waived).none())) outcome = each.outcome;
  }
  return outcome;
}

// The listed effects that no outcome has together with the job's status.
EffectSet effects_of_other_statuses(const EndRules& rules, const JobEffects& job) {
  EffectSet others = rules.listed;
  for (const EndRules::Allowed& each : rules.allowed) {
    if (((each.effects ^ job.standing) & rules.statuses.all & rules.listed).none()) others &= ~each.effects;
  }
  return others;
}

// Once a recovery has ended the job in a listed status, two kinds of transitions call for nothing more: those
// of a handler whose own `on_giving_up` did that, and those into an unlisted status, which only marked work
// in progress. This returns the job's transitions without them.
std::uint32_t binding_transitions(const EndRules& rules, const JobEffects& job) {
  const std::vector<StatusRules::Transition>& all = rules.statuses.transitions;
  std::uint32_t binding = job.transitions;
  for (std::size_t last = 0; last < all.size(); ++last) {
    const StatusRules::Transition& end = all[last];
    if ((job.transitions >> last & 1U) == 0 || !job.standing[end.status] || !rules.listed[end.status] ||
        rules.required[end.status])
      continue;
    for (std::size_t at = 0; at < all.size(); ++at) {
      const bool is_given_up = end.is_giving_up && all[at].subscriber == end.subscriber;
      const bool is_taken_over = all[at].subscriber != end.subscriber && !rules.listed[all[at].status];
      if ((is_given_up || is_taken_over) && !all[at].is_giving_up && all[at].status != end.status)
        binding &= ~(1U << at);
    }
  }
  return binding;
}

// The effects that the transitions of a job in an allowed outcome still call for.
EffectSet owed_after_recovery(const EndRules& rules, JobEffects job) {
  job.transitions = binding_transitions(rules, job);
  return owed_after(rules.statuses, job, rules.statuses.all).to_apply;
}

JobEnd end_with_status(const EndRules& rules, const JobEffects& job) {
  const StatusRules& statuses = rules.statuses;
  const EffectSet written = EffectSet(job.standing).reset(statuses.first), gone = job.undone & ~job.standing;
  const EffectSet usual = owed_from_start(statuses, job).to_apply & rules.required & ~job.standing;
  const OwedEffects owed = owed_after(statuses, job, statuses.all);
  const EffectSet lacking = usual | (owed.to_apply & ~job.standing) | (job.must_apply & ~job.applied);
  const EffectSet of_present_status =
      lacking.any() ? owed_after(statuses, job, job.standing).to_apply & lacking : lacking;
  const bool has_effects = (written & ~statuses.all & ~job.waived).any();
  JobEnd end;
  // The empty outcome does not fit a job that has stopped between two statuses. After a recovery's status,
  // only the rest of that recovery is due, even if a redrive could still finish the job.
  const EffectSet status = written & statuses.all;
  const EffectSet& due = (status & rules.required).any() ? lacking : of_present_status;
  const bool is_stuck = (job.standing & rules.listed).none() && status.any() && (due & statuses.all).any();
  if (!is_stuck) end.outcome = matching_outcome(rules, job);
  end.is_wrong = !rules.allowed.empty() && !end.outcome;
  end.is_declined = job.is_declined;
  end.is_undone = gone.any() && (end.outcome || is_subset(gone, owed.to_undo) ||
                                 (written & ~statuses.all & rules.required).none());
  end.not_undone = (owed.to_undo | job.must_undo) & job.standing & ~job.undone;
  const bool is_recovered = end.outcome && (written & ~rules.required).any();
  end.missing = end.is_undone || end.is_declined ? (of_present_status | job.must_apply) & ~job.applied
                : is_recovered                   ? lacking & owed.to_apply
                                                 : lacking;
  if (is_recovered && !end.is_undone && !end.is_declined && end.missing.any())
    end.missing &= owed_after_recovery(rules, job);
  if (end.outcome) {
    end.not_undone &= ~rules.listed;
    if ((end.missing & statuses.all).none()) end.missing &= ~effects_of_other_statuses(rules, job);
  }
  const bool is_complete = end.missing.none() && end.not_undone.none();
  end.is_applied = is_complete && lacking.none() && job.applied.any() && !is_recovered && !end.is_undone &&
                   !end.is_declined;
  end.is_withdrawn = is_complete && !end.is_applied && !end.is_wrong;
  // An allowed outcome on the way to another status is not half done.
  const bool may_stop =
      end.outcome && ((end.missing & statuses.all).any() || (end.missing & of_present_status).none());
  end.is_partial =
      end.not_undone.any() || (!is_complete && !may_stop && (has_effects || of_present_status.any()));
  end.spared = ~(job.standing | end.missing);
  return end;
}

JobEnd end_with_outcomes(const Board& board, const EndRules& rules, const JobEffects& job) {
  JobEnd end;
  const EffectSet listed = job.standing & rules.listed;
  end.outcome = matching_outcome(rules, job);
  end.is_wrong = !end.outcome;
  end.is_declined = job.is_declined;
  const bool has_undo = (job.undone & ~job.standing).any();
  const EffectSet intended =
      end.is_wrong ? intended_outcome(board, rules, listed & ~job.waived).effects : listed;
  end.missing = intended & ~listed;
  // A job that has merely stopped, without a decline or a recovery, may be in an allowed state. Its remaining
  // writes are lost all the same if its message is gone.
  if (!has_undo && !job.is_declined && is_subset(intended, rules.required) &&
      (is_success(rules, intended) || is_subset(job.standing, rules.required)))
    end.missing |= (job.standing.any() ? rules.unconditional : first_writes(rules)) & ~job.standing;
  end.is_applied = rules.required.any() && is_subset(rules.required, job.standing) && end.missing.none();
  const bool may_stop =
      !end.is_applied && !end.is_wrong && (end.missing.none() || !is_success(rules, listed));
  end.is_withdrawn = may_stop && end.missing.none();
  end.is_undone = has_undo && (end.is_withdrawn || (job.standing & rules.required).none());
  end.is_partial = !end.is_applied && !may_stop && job.standing.any();
  return end;
}

JobEnd end_by_rules(const Board& board, const EndRules& rules, const JobEffects& job) {
  return rules.statuses.all.any() ? end_with_status(rules, job)
         : rules.allowed.empty()  ? end_without_outcomes(rules, job)
                                  : end_with_outcomes(board, rules, job);
}

bool ends_like_another_case(const Board& board, const EndRules& rules, const JobEffects& job) {
  const JobGroup& group = board.groups[index(board.parts[index(rules.producer)].group)];
  return std::ranges::any_of(group.end_rules, [&](const EndRules& other) {
    return other.end != rules.end && other.end == (job.standing & ~(rules.optional & ~other.end));
  });
}

// Holds the job to the end of its case. A recovery, or a total that is not enough, frees it from that end.
JobEnd end_of_case(const Board& board, const EndRules& rules, JobEffects job) {
  job.undone &= ~rules.spared;  // that is the case's own course, and no compensation
  JobEnd end = end_by_rules(board, rules, job);
  const EffectSet& statuses = rules.statuses.all;
  const bool has_left_course =
      job.had_recovery || job.is_declined || job.undone.any() || (job.applied & rules.optional).any();
  const bool has_own_status = ((job.standing ^ rules.end) & statuses).none();
  const bool has_outcomes = !rules.allowed.empty();
  end.spared |= rules.spared & ~job.standing & ~end.missing;
  // A job that has merely stopped on its way can look like a case with fewer effects.
  const bool has_turned =
      job.undone.any() || job.is_declined || !is_subset(job.standing & ~rules.optional, rules.required);
  if (has_left_course && has_turned && !has_outcomes && ends_like_another_case(board, rules, job)) {
    return {.is_undone = job.undone.any(),
            .is_declined = job.is_declined,
            .is_withdrawn = true,
            .spared = ~job.standing};
  }
  if (statuses.any() && has_own_status && !has_left_course) {
    end.missing |= rules.end & ~job.standing;
    end.spared &= ~end.missing;
  }
  const EffectSet surplus = job.standing & ~job.waived & rules.spared & ~statuses;
  const bool is_finished = end.missing.none() && end.not_undone.none();
  if (!has_outcomes) {
    end.surplus = surplus;
    end.has_wrong_status = is_finished && !has_own_status && !has_left_course;
    end.is_wrong = end.is_wrong || surplus.any() || end.has_wrong_status;
  }
  const bool has_own_end = has_own_status && surplus.none() && is_subset(rules.end, job.standing);
  if (is_finished && has_own_end && !end.is_wrong && !has_left_course && rules.spared.any()) {
    return {.outcome = end.outcome, .is_applied = true, .spared = end.spared};
  }

  const bool stays_applied = is_finished && surplus.none() && !end.has_wrong_status;
  end.is_partial = end.is_partial || (end.is_applied && !is_finished);
  end.is_withdrawn = (end.is_withdrawn || (end.is_applied && !stays_applied)) && is_finished && !end.is_wrong;
  end.is_applied = end.is_applied && stays_applied;
  return end;
}

}  // namespace

void JobEffects::add_obligations(const EndRules& rules, std::size_t effect, SubscriberId changed_by) {
  for (const EndRules::Obligation& each : rules.obligations) {
    if (each.subscriber != changed_by || !(standing[effect] ? each.may_apply : each.may_undo)[effect])
      continue;
    must_apply |= each.must_apply;
    must_undo |= each.must_undo;
  }
}

JobEnd end_of(const Board& board, const EndRules& rules, const JobEffects& job) {
  JobEnd end = rules.is_walked ? end_of_case(board, rules, job) : end_by_rules(board, rules, job);
  if (rules.allowed.empty() && !board.outcomes.empty()) judge_unmentioned_job(board, job, end);
  end.conflicting = conflicts_in(rules, job.standing & ~job.waived);
  if (end.conflicting.any()) {
    end.is_wrong = true;
    end.outcome.reset();
  }
  return end;
}

JobEffects effects_in(const Simulation& simulation, JobId job) {
  const State& state = simulation.state();
  const std::size_t effects = simulation.board().effects_of(job).size();
  JobEffects found;
  found.had_recovery = has_had_recovery(simulation, job);
  if (simulation.board().has_statuses) found.transitions = transitions_of(simulation, job);
  for (std::size_t effect = 0; effect < effects; ++effect) {
    const std::size_t place = simulation.effect_place(job, effect);
    found.applied[effect] = state.effects[place].effects > 0;
    found.standing[effect] = simulation.stands(job, effect);
    found.waived[effect] = is_waived(simulation, job, effect);
    if (state.undos.empty()) continue;
    const UndoRow& row = state.undos[place];
    found.undone[effect] = row.cancelled > 0;
    found.is_declined = found.is_declined || row.is_declined;
    if (row.changed_by != UndoRow::kUnscheduled)
      found.add_obligations(end_rules_of(simulation.board(), job), effect, row.changed_by);
  }
  return found;
}

JobEnd end_of(const Simulation& simulation, JobId job) {
  return end_of(simulation.board(), end_rules_of(simulation.board(), job), effects_in(simulation, job));
}

std::vector<std::string> end_of_case_names(const Board& board, const EndRules& rules) {
  const std::vector<Effect>& effects = board.effects_of_source(board.parts[index(rules.producer)]);
  std::vector<std::string> names;
  for (const bool are_statuses : {true, false}) {
    for (std::size_t at = 0; at < effects.size(); ++at) {
      if (rules.end[at] && effects[at].is_status == are_statuses) names.push_back(effects[at].name);
    }
  }
  return names;
}

bool can_change_course(const Board& board, JobId job, SubscriberId subscriber) {
  const std::vector<StatusRules::Transition>& all = end_rules_of(board, job).statuses.transitions;
  return board.subscribers[index(subscriber)].is_for_recovery ||
         std::ranges::contains(all, subscriber, &StatusRules::Transition::subscriber);
}

const EndRules::Allowed& nearest_outcome(const EndRules& rules, const EffectSet& standing) {
  const EffectSet listed = standing & rules.listed;
  const auto distance = [&listed](const EndRules::Allowed& each) {
    return std::pair((each.effects ^ listed).count(), (listed & ~each.effects).count());
  };
  return *std::min_element(
      rules.allowed.begin(), rules.allowed.end(),
      [&distance](const auto& one, const auto& other) { return distance(one) < distance(other); });
}

bool can_still_end_well(const Board& board, const EndRules& rules, const EffectSet& standing) {
  const std::vector<Effect>& effects = board.effects_of_source(board.parts[index(rules.producer)]);
  EffectSet lasting = standing & ~rules.statuses.all;
  for (std::size_t at = 0; at < effects.size(); ++at) lasting[at] = lasting[at] && effects[at].undoers.none();
  if (rules.allowed.empty() && (lasting & rules.spared).any()) return false;
  const auto fits = [&](const EndRules::Allowed& each) {
    return is_subset(lasting & rules.listed, each.effects);
  };
  return conflicts_in(rules, lasting).none() &&
         (rules.allowed.empty() || std::any_of(rules.allowed.begin(), rules.allowed.end(), fits));
}

EffectSet effects_that_outcomes_need(const EndRules& rules) {
  EffectSet needed;
  for (const EndRules::Allowed& each : rules.allowed) {
    EffectSet own = each.effects;
    for (const EndRules::Allowed& other : rules.allowed) {
      if ((each.effects ^ other.effects).count() == 1) own &= other.effects;
    }
    needed |= own;
  }
  return needed;
}

EffectSet effects_that_can_be_missing(const EndRules& rules) {
  EffectSet effects = rules.allowed.empty() ? rules.required : effects_that_outcomes_need(rules);
  if (rules.statuses.all.any())
    effects |= rules.required | rules.end | effects_after_transitions(rules.statuses);
  for (const EndRules::Allowed& each : rules.allowed) {
    if (is_subset(each.effects, rules.required))
      effects |= each.effects.any() ? rules.unconditional : first_writes(rules);
  }
  for (const EndRules::Obligation& each : rules.obligations) {
    // A handler's only effect starts its own obligation, so that effect is never owed.
    const bool has_one_change = each.may_apply.count() == 1 && each.may_undo.none();
    effects |= has_one_change ? each.must_apply & ~each.may_apply : each.must_apply;
  }
  return effects;
}

}  // namespace ackboard
