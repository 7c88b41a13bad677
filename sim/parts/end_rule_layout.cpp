#include "sim/parts/end_rule_layout.hpp"

#include <algorithm>
#include <set>
#include <string>

#include "sim/measure_kind.hpp"
#include "sim/parts/case_layout.hpp"
#include "sim/parts/effect_layout.hpp"
#include "sim/parts/scheduler.hpp"
#include "sim/parts/status_layout.hpp"

namespace ackboard {
namespace {

using StepList = std::vector<const BoardStep*>;

// The tests of the step's `if` and `unless`.
std::span<const BoardStep> conditions_of(const BoardHandler& consumer, const BoardStep& step) {
  const BoardStep* first = &step;
  while (first != consumer.steps.data() && (first - 1)->role == StepRole::tests) --first;
  return {first, static_cast<std::size_t>(&step - first)};
}

// The effect that every scan of the subscriber's schedulers asks for, if only they feed it.
EffectSet effects_of_selected_jobs(const Board& board, SubscriberId subscriber) {
  std::set<std::uint8_t> needed;
  for (const PartId id : board.schedulers) {
    const Route& route = board.route_of(board.parts[index(id)].destination);
    if (std::ranges::contains(route.takers, subscriber, &Route::Taker::subscriber))
      needed.insert(board.params<SchedulerParams>(id).needed);
  }
  const auto feeds_it = [subscriber](const Subscriber& other) { return other.feeds[index(subscriber)]; };
  if (std::ranges::any_of(board.subscribers, feeds_it) || needed.size() != 1 ||
      needed.contains(BoardStep::kNoRequirement))
    return {};
  return EffectSet().set(*needed.begin());
}

// Collects the steps that have to run for a job with these rules, once a step or a handler has.
class Consequences {
 public:
  Consequences(const Board& board, const EndRules& rules) : board_(board), rules_(rules) {}

  void add_unconditional_steps(SubscriberId subscriber, const EffectSet& given = {}) {
    for (const HandlerId id : board_.subscribers[index(subscriber)].handlers) {
      const BoardHandler& consumer = board_.handlers[index(id)];
      EffectSet earlier = given;
      for (const BoardStep& step : consumer.handler()) {
        if (step.kind->sets_status) break;  // StatusRules say what follows from it
        if (!is_unconditional(consumer, step, earlier)) continue;
        if (has_effect(step.role)) earlier[step.effect] = true;
        add(step, earlier);
      }
    }
  }

  // Adds the step, and each step downstream that has to run once it has.
  void add(const BoardStep& step, const EffectSet& earlier = {}) {
    if (std::ranges::contains(steps_, &step)) return;
    steps_.push_back(&step);
    for (const Route::Taker& taker : board_.takers_after(step))
      add_unconditional_steps(taker.subscriber, earlier);
  }

  [[nodiscard]] const StepList& steps() const { return steps_; }

 private:
  // A condition that only skips work that is done already does not make that work optional. Nor does an `if`
  // on one of the `earlier` effects, which the job has by then.
  [[nodiscard]] bool is_unconditional(const BoardHandler& consumer, const BoardStep& step,
                                      const EffectSet& earlier) const {
    return std::ranges::all_of(conditions_of(consumer, step), [&](const BoardStep& test) {
      if (test.condition.on == Condition::On::newer) return true;  // what it skips counts as applied
      if (test.condition.on == Condition::On::job_case) return !excludes_case(board_, test, rules_);
      if (test.condition.on != Condition::On::effect) return false;
      if (test.condition.wants && earlier[test.effect] &&
          board_.effects_of(consumer)[test.effect].undoers.none())
        return true;
      return has_effect(step.role) && test.effect == step.effect && test.condition.wants == step.undoes;
    });
  }

  const Board& board_;
  const EndRules& rules_;
  StepList steps_;
};

EffectSet effects_changed_by(const StepList& steps, bool by_undo) {
  EffectSet effects;
  for (const BoardStep* step : steps) {
    if (has_effect(step->role) && step->undoes == by_undo) effects[step->effect] = true;
  }
  return effects;
}

EffectSet effects_named(const JobGroup& group, const std::string& name) {
  EffectSet effects;
  for (std::size_t at = 0; at < group.effects.size(); ++at) effects[at] = group.effects[at].name == name;
  return effects;
}

bool has_effects_of(const JobGroup& group, const AllowedOutcome& outcome, const EffectSet& reachable) {
  return std::ranges::all_of(outcome.effects, [&](const std::string& name) {
    return (effects_named(group, name) & reachable).any();
  });
}

class EndRuleFinder {
 public:
  EndRuleFinder(const Board& board, GroupId group, EndRules& rules)
      : board_(board), id_(group), group_(board.groups[index(group)]), rules_(rules) {}

  void find() {
    add_outcomes();
    for (std::size_t at = 0; at < board_.subscribers.size(); ++at) {
      const Subscriber& subscriber = board_.subscribers[at];
      if (subscriber.group != id_) continue;
      if (rules_.allowed.empty() && subscriber.is_scheduled)
        add_obligation(SubscriberId{static_cast<std::uint8_t>(at)});
      for (std::size_t total = 0; board_.has_minimum && total < group_.effects.size(); ++total)
        add_exclusions(subscriber, total);
    }
  }

 private:
  void add_outcomes() {
    for (std::size_t at = 0; at < board_.outcomes.size(); ++at) {
      if (!has_effects_of(group_, board_.outcomes[at], rules_.reachable)) continue;
      EffectSet effects;
      for (const std::string& name : board_.outcomes[at].effects)
        effects |= effects_named(group_, name) & rules_.reachable;
      rules_.allowed.push_back({at, effects});
      rules_.listed |= effects;
    }
    if (rules_.listed.none()) return rules_.allowed.clear();
    const auto is_end_of_case = [this](const EndRules::Allowed& each) {
      return std::ranges::any_of(group_.end_rules, [&](const EndRules& rules) {
        return !rules.job_case.empty() && (rules.end & rules_.listed) == each.effects;
      });
    };
    const auto ends = static_cast<std::size_t>(std::ranges::count_if(rules_.allowed, is_end_of_case));
    rules_.choices = rules_.allowed.size() - ends + std::min<std::size_t>(ends, 1);
    Consequences usual(board_, rules_);
    for (const RouteId route : rules_.entries) {
      for (const Route::Taker& taker : board_.routes[index(route)].takers)
        usual.add_unconditional_steps(taker.subscriber);
    }
    rules_.unconditional = effects_changed_by(usual.steps(), false) & rules_.required;
  }

  void add_obligation(SubscriberId subscriber) {
    StepList own;
    for (const HandlerId id : board_.subscribers[index(subscriber)].handlers) {
      for (const BoardStep& step : board_.handlers[index(id)].handler()) own.push_back(&step);
    }
    Consequences consequences(board_, rules_);
    consequences.add_unconditional_steps(subscriber, effects_of_selected_jobs(board_, subscriber));
    const StepList& owed = consequences.steps();
    const EndRules::Obligation found{subscriber, effects_changed_by(own, false),
                                     effects_changed_by(own, true), effects_changed_by(owed, false),
                                     effects_changed_by(owed, true)};
    if ((found.may_apply | found.may_undo).any() && (found.must_apply | found.must_undo).any())
      rules_.obligations.push_back(found);
  }

  // The outcomes decide about two effects that they both list.
  void add_exclusions(const Subscriber& subscriber, std::size_t total) {
    const auto add = [this](const EffectSet& if_enough, const EffectSet& unless_enough) {
      if (if_enough.any() && unless_enough.any()) rules_.exclusions.push_back({if_enough, unless_enough});
    };
    const EffectSet if_enough = effects_only_of(branch_of(subscriber, total, true)),
                    unless_enough = effects_only_of(branch_of(subscriber, total, false));
    add(if_enough & ~rules_.listed, unless_enough);
    add(if_enough & rules_.listed, unless_enough & ~rules_.listed);
  }

  // The steps that run if that total is enough, or those that run if it is not.
  [[nodiscard]] StepList branch_of(const Subscriber& subscriber, std::size_t total, bool is_enough) const {
    Consequences branch(board_, rules_);
    for (const HandlerId id : subscriber.handlers) {
      const BoardHandler& consumer = board_.handlers[index(id)];
      for (const BoardStep& test : consumer.handler()) {
        if (test.role == StepRole::tests && test.condition.on == Condition::On::enough &&
            test.effect == total && test.condition.wants == is_enough)
          branch.add(consumer.steps[test.condition.guards]);
      }
    }
    return branch.steps();
  }

  // An effect that the ordinary work of a job also applies elsewhere does not show which branch ran.
  [[nodiscard]] EffectSet effects_only_of(const StepList& branch) const {
    EffectSet effects = effects_changed_by(branch, false);
    for (const BoardHandler& handler : board_.handlers) {
      if (effects.none() || handler.group != id_ || board_.subscriber_of(handler).is_scheduled) continue;
      for (const BoardStep& step : handler.handler()) {
        if (has_effect(step.role) && !step.undoes &&
            std::find(branch.begin(), branch.end(), &step) == branch.end())
          effects[step.effect] = false;
      }
    }
    return effects;
  }

  const Board& board_;
  GroupId id_;
  const JobGroup& group_;
  EndRules& rules_;
};

void check_outcome(const Board& board, const AllowedOutcome& outcome, std::vector<BoardProblem>& problems) {
  std::vector<std::string_view> known = effect_names(board);
  if (board.has_statuses) known.push_back(kFirstStatus);
  const std::string path = "outcomes." + outcome.name;
  const std::size_t before = problems.size();
  for (std::size_t at = 0; at < outcome.effects.size(); ++at) {
    const std::string& name = outcome.effects[at];
    if (std::find(known.begin(), known.end(), name) != known.end()) continue;
    problems.push_back({path + '.' + std::to_string(at), no_such_effect(board, name), name,
                        std::vector<std::string>(known.begin(), known.end())});
  }
  const auto has_all = [&outcome](const JobGroup& group) {
    return has_effects_of(group, outcome, EffectSet().set());
  };
  if (problems.size() == before && std::ranges::none_of(board.groups, has_all))
    problems.push_back({path, "lists effects of different producers' jobs, so no job can have them all"});
}

}  // namespace

void lay_out_end_rules(Board& board, std::vector<BoardProblem>& problems) {
  for (const AllowedOutcome& outcome : board.outcomes) check_outcome(board, outcome, problems);
  board.judges_outcomes = !board.outcomes.empty();
  board.judges_each_write = board.has_statuses;
  for (std::size_t at = 0; at < board.groups.size(); ++at) {
    const GroupId id{static_cast<std::uint8_t>(at)};
    JobGroup& group = board.groups[at];
    lay_out_cases(board, id, problems);
    lay_out_transitions(board, id, problems);
    std::set<std::size_t> ambiguous;
    for (EndRules& rules : group.end_rules) {
      if (!group.effects.empty()) EndRuleFinder(board, id, rules).find();
      for (const EndRules::Allowed& each : rules.allowed) {
        if ((each.effects & rules.statuses.all).count() > 1 && ambiguous.insert(each.outcome).second)
          problems.push_back({"outcomes." + board.outcomes[each.outcome].name,
                              "lists several statuses, but a job ends with only one"});
      }
      board.judges_outcomes = board.judges_outcomes || !rules.exclusions.empty() || rules.spared.any() ||
                              (rules.is_walked && rules.statuses.all.any());
      board.has_obligations = board.has_obligations || !rules.obligations.empty();
      const auto required = std::ranges::count_if(group.effects, &Effect::is_required);
      board.judges_each_write =
          board.judges_each_write || rules.required.count() != static_cast<std::size_t>(required);
    }
  }
  for (BoardHandler& handler : board.handlers) {
    EffectSet undone_by_cases;
    for (const EndRules& rules : board.groups[index(handler.group)].end_rules)
      undone_by_cases |= rules.undone;
    for (BoardStep& step : handler.steps) {
      step.only_counts = step.only_counts && !board.judges_each_write;
      const bool is_recovery =
          stated_step(handler, step).is_giving_up || board.subscriber_of(handler).is_for_recovery;
      board.has_compensations =
          board.has_compensations || (step.undoes && (is_recovery || !undone_by_cases[step.effect]));
    }
  }
}

}  // namespace ackboard
