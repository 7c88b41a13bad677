#include "sim/parts/end_rule_layout.hpp"

#include <algorithm>
#include <set>
#include <string>

#include "sim/measure_kind.hpp"
#include "sim/parts/effect_layout.hpp"
#include "sim/parts/scheduler.hpp"
#include "sim/parts/status_layout.hpp"

namespace ackboard {
namespace {

using StepList = std::vector<const BoardStep*>;

// The tests of the step's `if` and `unless`.
std::span<const BoardStep> conditions_of(const Part& consumer, const BoardStep& step) {
  const BoardStep* first = &step;
  while (first != consumer.steps.data() && (first - 1)->role == StepRole::tests) --first;
  return {first, static_cast<std::size_t>(&step - first)};
}

bool is_ever_undone(const Board& board, const Part& consumer, std::size_t effect) {
  return std::any_of(board.parts.begin(), board.parts.end(), [&](const Part& part) {
    return std::any_of(part.steps.begin(), part.steps.end(), [&](const BoardStep& step) {
      return step.undoes && step.effect == effect && board.origin_of(part) == board.origin_of(consumer);
    });
  });
}

// The effect that every scan of the queue's schedulers asks for, if only they feed it.
EffectSet effects_of_selected_jobs(const Board& board, const BrokerQueue& queue) {
  std::set<std::uint8_t> needed;
  for (const PartId id : board.schedulers) {
    if (board.links[index(board.parts[index(id)].links.front())].server == queue.broker)
      needed.insert(board.params<SchedulerParams>(id).needed);
  }
  if (!queue.fed_by.empty() || needed.size() != 1 || needed.contains(BoardStep::kNoRequirement)) return {};
  return EffectSet().set(*needed.begin());
}

// A condition that only skips work that is done already does not make that work optional. Nor does an `if` on
// one of the `earlier` effects, which the job has by then.
bool is_unconditional(const Board& board, const Part& consumer, const BoardStep& step,
                      const EffectSet& earlier) {
  const std::span<const BoardStep> tests = conditions_of(consumer, step);
  return std::all_of(tests.begin(), tests.end(), [&](const BoardStep& test) {
    if (test.condition.on == Condition::On::newer) return true;  // what it skips counts as applied
    if (test.condition.on != Condition::On::effect) return false;
    if (test.condition.wants && earlier[test.effect] && !is_ever_undone(board, consumer, test.effect))
      return true;
    return has_effect(step.role) && test.effect == step.effect && test.condition.wants == step.undoes;
  });
}

void add_consequences(const Board& board, const BoardStep& step, StepList& steps,
                      const EffectSet& earlier = {});

void add_unconditional_steps(const Board& board, QueueId queue, StepList& steps,
                             const EffectSet& given = {}) {
  for (const LinkId link : board.queues[index(queue)].consumers) {
    const Part& consumer = board.parts[index(board.links[index(link)].client)];
    EffectSet earlier = given;
    for (const BoardStep& step : consumer.handler()) {
      if (step.kind->sets_status) break;  // StatusRules say what follows from it
      if (!is_unconditional(board, consumer, step, earlier)) continue;
      if (has_effect(step.role)) earlier[step.effect] = true;
      add_consequences(board, step, steps, earlier);
    }
  }
}

// Adds the step, and each step downstream that has to run once it has.
void add_consequences(const Board& board, const BoardStep& step, StepList& steps, const EffectSet& earlier) {
  if (std::find(steps.begin(), steps.end(), &step) != steps.end()) return;
  steps.push_back(&step);
  for (const PartId broker : brokers_fed_by(board, step)) {
    for (const QueueId queue : board.parts[index(broker)].queues)
      add_unconditional_steps(board, queue, steps, earlier);
  }
}

EffectSet effects_changed_by(const StepList& steps, bool by_undo) {
  EffectSet effects;
  for (const BoardStep* step : steps) {
    if (has_effect(step->role) && step->undoes == by_undo) effects[step->effect] = true;
  }
  return effects;
}

// Whether a scheduler feeds the queue, directly or through other handlers, and no producer does.
bool is_scheduled_queue(const Board& board, const BrokerQueue& queue) {
  const auto feeds_it = [&](PartId scheduler) {
    return board.links[index(board.parts[index(scheduler)].links.front())].server == queue.broker;
  };
  const auto is_scheduled = [&board](QueueId above) {
    return is_scheduled_queue(board, board.queues[index(above)]);
  };
  return queue.is_for_recovery && (std::any_of(board.schedulers.begin(), board.schedulers.end(), feeds_it) ||
                                   std::any_of(queue.fed_by.begin(), queue.fed_by.end(), is_scheduled));
}

EffectSet effects_named(const Part& origin, const std::string& name) {
  EffectSet effects;
  for (std::size_t at = 0; at < origin.effects.size(); ++at) effects[at] = origin.effects[at].name == name;
  return effects;
}

bool has_effects_of(const Part& origin, const AllowedOutcome& outcome) {
  return std::all_of(outcome.effects.begin(), outcome.effects.end(),
                     [&origin](const std::string& name) { return effects_named(origin, name).any(); });
}

class EndRuleFinder {
 public:
  EndRuleFinder(const Board& board, const Part& origin) : board_(board), origin_(origin) {}

  EndRules find() {
    for (std::size_t at = 0; at < origin_.effects.size(); ++at)
      rules_.required[at] = origin_.effects[at].is_required;
    add_outcomes();
    for (std::size_t at = 0; at < board_.queues.size(); ++at) {
      const BrokerQueue& queue = board_.queues[at];
      if (board_.parts[index(queue.broker)].origin != origin_.origin) continue;
      if (rules_.allowed.empty() && is_scheduled_queue(board_, queue))
        add_obligation(QueueId{static_cast<std::uint8_t>(at)});
      for (std::size_t total = 0; board_.has_minimum && total < origin_.effects.size(); ++total)
        add_exclusions(queue, total);
    }
    return std::move(rules_);
  }

 private:
  [[nodiscard]] const Part& consumer_at(LinkId link) const {
    return board_.parts[index(board_.links[index(link)].client)];
  }

  void add_outcomes() {
    for (std::size_t at = 0; at < board_.outcomes.size(); ++at) {
      if (!has_effects_of(origin_, board_.outcomes[at])) continue;
      EffectSet effects;
      for (const std::string& name : board_.outcomes[at].effects) effects |= effects_named(origin_, name);
      rules_.allowed.push_back({at, effects});
      rules_.listed |= effects;
    }
    if (rules_.listed.none()) return rules_.allowed.clear();
    StepList steps;
    for (const QueueId queue : origin_.queues) add_unconditional_steps(board_, queue, steps);
    rules_.unconditional = effects_changed_by(steps, false) & rules_.required;
  }

  void add_obligation(QueueId queue) {
    StepList own, owed;
    for (const LinkId link : board_.queues[index(queue)].consumers) {
      for (const BoardStep& step : consumer_at(link).handler()) own.push_back(&step);
    }
    add_unconditional_steps(board_, queue, owed,
                            effects_of_selected_jobs(board_, board_.queues[index(queue)]));
    const EndRules::Obligation found{queue, effects_changed_by(own, false), effects_changed_by(own, true),
                                     effects_changed_by(owed, false), effects_changed_by(owed, true)};
    if ((found.may_apply | found.may_undo).any() && (found.must_apply | found.must_undo).any())
      rules_.obligations.push_back(found);
  }

  // The outcomes decide about two effects that they both list.
  void add_exclusions(const BrokerQueue& queue, std::size_t total) {
    const auto add = [this](const EffectSet& if_enough, const EffectSet& unless_enough) {
      if (if_enough.any() && unless_enough.any()) rules_.exclusions.push_back({if_enough, unless_enough});
    };
    const EffectSet if_enough = effects_only_of(branch_of(queue, total, true)),
                    unless_enough = effects_only_of(branch_of(queue, total, false));
    add(if_enough & ~rules_.listed, unless_enough);
    add(if_enough & rules_.listed, unless_enough & ~rules_.listed);
  }

  // The steps that run if that total is enough, or those that run if it is not.
  [[nodiscard]] StepList branch_of(const BrokerQueue& queue, std::size_t total, bool is_enough) const {
    StepList steps;
    for (const LinkId link : queue.consumers) {
      const Part& consumer = consumer_at(link);
      for (const BoardStep& test : consumer.handler()) {
        if (test.role == StepRole::tests && test.condition.on == Condition::On::enough &&
            test.effect == total && test.condition.wants == is_enough)
          add_consequences(board_, consumer.steps[test.condition.guards], steps);
      }
    }
    return steps;
  }

  // An effect that the ordinary work of a job also applies elsewhere does not show which branch ran.
  [[nodiscard]] EffectSet effects_only_of(const StepList& branch) const {
    EffectSet effects = effects_changed_by(branch, false);
    for (const Part& part : board_.parts) {
      if (effects.none() || part.role != Role::consumer || board_.origin_of(part) != origin_.origin ||
          is_scheduled_queue(board_, board_.queues[index(board_.links[index(part.links.front())].queue)]))
        continue;
      for (const BoardStep& step : part.handler()) {
        if (has_effect(step.role) && !step.undoes &&
            std::find(branch.begin(), branch.end(), &step) == branch.end())
          effects[step.effect] = false;
      }
    }
    return effects;
  }

  const Board& board_;
  const Part& origin_;
  EndRules rules_;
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
  const auto has_all = [&outcome](const Part& part) { return has_effects_of(part, outcome); };
  if (problems.size() == before && std::none_of(board.parts.begin(), board.parts.end(), has_all))
    problems.push_back({path, "lists effects of different producers' jobs, so no job can have them all"});
}

}  // namespace

std::vector<PartId> brokers_fed_by(const Board& board, const BoardStep& step) {
  const LinkId link = step.topic != kNoLink ? step.topic : step.link;
  if (link == kNoLink) return {};
  const PartId id = board.links[index(link)].server;
  const Part& server = board.parts[index(id)];
  if (step.role == StepRole::calls && !step.undoes && server.notifies != kNoPart) return {server.notifies};
  if (step.role != StepRole::publishes) return {};
  if (server.role == Role::broker) return {id};
  std::vector<PartId> brokers;
  for (const LinkId each : server.links) {
    if (const Link& read = board.links[index(each)]; read.talk == Talk::relaying)
      brokers.push_back(board.links[index(board.parts[index(read.client)].links.front())].server);
  }
  return brokers;
}

void lay_out_end_rules(Board& board, std::vector<BoardProblem>& problems) {
  for (const AllowedOutcome& outcome : board.outcomes) check_outcome(board, outcome, problems);
  board.judges_outcomes = !board.outcomes.empty();
  for (Part& part : board.parts) {
    if (part.effects.empty()) continue;
    part.end_rules = EndRuleFinder(board, part).find();
    part.end_rules.statuses = lay_out_transitions(board, part, problems);
    for (const EndRules::Allowed& each : part.end_rules.allowed) {
      if ((each.effects & part.end_rules.statuses.all).count() > 1)
        problems.push_back({"outcomes." + board.outcomes[each.outcome].name,
                            "lists several statuses, but a job ends with only one"});
    }
    board.judges_outcomes = board.judges_outcomes || !part.end_rules.exclusions.empty();
    board.has_obligations = board.has_obligations || !part.end_rules.obligations.empty();
  }
}

}  // namespace ackboard
