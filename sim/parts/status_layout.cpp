#include "sim/parts/status_layout.hpp"

#include <algorithm>
#include <expected>
#include <set>
#include <string>

#include "sim/parts/case_layout.hpp"
#include "sim/parts/effect_layout.hpp"
#include "sim/statuses.hpp"

namespace ackboard {
namespace {

auto find_status(const std::vector<Effect>& effects, std::string_view name) {
  return std::find_if(effects.begin(), effects.end(),
                      [name](const Effect& each) { return each.is_status && each.name == name; });
}

std::vector<std::string> status_names(const std::vector<Effect>& effects) {
  std::vector<std::string> names;
  for (const Effect& each : effects) {
    if (each.is_status) names.push_back(each.name);
  }
  return names;
}

// Fails if the step, which has an effect, does not fit the statuses of its jobs.
std::expected<void, Sentence> check_status_of_step(const Board& board, const BoardHandler& worker,
                                                   const HandlerStep& step) {
  const std::vector<Effect>& effects = board.effects_of(worker);
  const Effect own = effect_of_step(board, worker, step);
  if (find_status(effects, own.name) == effects.end()) return {};
  if (!step.undoes.empty())
    return std::unexpected(
        Sentence{"undoes `{1}`, which is a status; write another status instead", {own.name}});
  if (!own.is_status)
    return std::unexpected(
        Sentence{"applies the effect `{1}`, which is also a status; rename one of them", {own.name}});
  const PartId holder = find_status(effects, kFirstStatus)->holder;
  if (own.holder == holder) return {};
  return std::unexpected(Sentence{
      "writes the status at `{1}`, but another step writes it at `{2}`; link the workers to one database",
      {board.parts[index(own.holder)].drafted, board.parts[index(holder)].drafted}});
}

void resolve_guard(const Board& board, const BoardHandler& worker, BoardStep& step,
                   std::vector<BoardProblem>& problems) {
  const StatedStep stated = stated_step(worker, step);
  const std::string path = path_of_step(board, worker, step);
  if (auto checked = check_status_of_step(board, worker, stated.step); !checked)
    problems.push_back({path, std::move(checked.error())});
  const std::vector<Effect>& effects = board.effects_of(worker);
  for (const std::string& name : stated.step.from) {
    const auto found = find_status(effects, name);
    step.from.push_back(static_cast<std::uint8_t>(found - effects.begin()));
    if (found == effects.end())
      problems.push_back(
          {path + ".from",
           {R"(names the status `{1}`, which is neither `new` nor the "becomes" of a step)", {name}},
           name,
           status_names(effects)});
  }
}

void add_flow_condition(StatusRules::Step& next, const BoardStep& test) {
  if (test.condition.on == Condition::On::effect)
    (test.condition.wants ? next.needs : next.excludes)[test.effect] = true;
  if (test.condition.on == Condition::On::enough) next.needs_enough = test.condition.wants;
}

void add_flow_work(const Board& board, StatusRules::Step& next, const BoardStep& step) {
  if (has_effect(step.role)) next.effect = step.effect;
  if (step.kind->sets_status) next.transition = step.transition;
  next.undoes = step.undoes;
  if (step.from.empty()) next.from.set();
  for (const std::uint8_t status : step.from) next.from[status] = true;
  for (const Route::Taker& taker : board.takers_after(step)) next.feeds.push_back(taker.subscriber);
}

std::vector<StatusRules::Step> flow_steps(const Board& board, const EndRules& rules,
                                          std::span<const BoardStep> steps) {
  bool is_of_other_case = false;
  std::vector<StatusRules::Step> flow, at_commit;
  StatusRules::Step next;
  for (const BoardStep& step : steps) {
    if (step.role == StepRole::tests) {
      add_flow_condition(next, step);
      is_of_other_case = is_of_other_case || excludes_case(board, step, rules);
    } else if (std::exchange(is_of_other_case, false)) {
      next = {};
    } else if (step.role == StepRole::closes) {
      flow.insert(flow.end(), at_commit.begin(), at_commit.end());
      at_commit.clear();
    } else if (has_effect(step.role) || step.role == StepRole::publishes) {
      add_flow_work(board, next, step);
      (step.is_inside && !step.kind->sets_status ? at_commit : flow).push_back(std::exchange(next, {}));
    }
  }
  return flow;
}

// Competing handlers share their transitions, but two steps of one handler never do.
void number_transitions(BoardHandler& worker, std::vector<StatusRules::Transition>& all) {
  std::set<std::size_t> taken;
  for (BoardStep& step : worker.steps) {
    if (!step.kind->sets_status) continue;
    const StatusRules::Transition own{worker.subscriber, step.effect, stated_step(worker, step).is_giving_up};
    std::size_t at = 0;
    while (at < all.size() && (all[at] != own || taken.contains(at))) ++at;
    if (at == all.size()) all.push_back(own);
    taken.insert(at);
    step.transition = static_cast<std::uint8_t>(at);
  }
}

void add_flows_of(const Board& board, const BoardHandler& worker, EndRules& rules) {
  // Competing handlers have the same effects, so the first stands for the others.
  if (&board.handler_of(worker.subscriber) != &worker) return;
  const std::span<const BoardStep> giving_up = std::span(worker.steps).subspan(worker.handler_steps);
  rules.statuses.flows.push_back({worker.subscriber, true, flow_steps(board, rules, worker.handler())});
  rules.statuses.flows.push_back({worker.subscriber, false, flow_steps(board, rules, giving_up)});
}

}  // namespace

bool writes_status(const BoardHandler& handler) {
  const std::vector<StatedStep> steps = stated_steps(handler);
  return std::any_of(steps.begin(), steps.end(),
                     [](const StatedStep& each) { return each.step.kind->sets_status; });
}

void add_first_statuses(Board& board) {
  for (JobGroup& group : board.groups) {
    std::vector<Effect>& effects = group.effects;
    const auto some =
        std::find_if(effects.begin(), effects.end(), [](const Effect& each) { return each.is_status; });
    if (some == effects.end() || find_status(effects, kFirstStatus) != effects.end()) continue;
    Effect first = *some;
    first.name = kFirstStatus;
    first.is_required = false;
    effects.push_back(std::move(first));
    board.most_effects = std::max(board.most_effects, static_cast<std::uint32_t>(effects.size()));
  }
  board.statuses_at = board.record_rows;
  board.record_rows += kStatusRowsOfJob * board.jobs;
}

void resolve_guards(Board& board, std::vector<BoardProblem>& problems) {
  std::vector<BoardProblem> of_replicas;
  for (BoardHandler& handler : board.handlers) {
    for (BoardStep& step : handler.steps) {
      if (has_effect(step.role))
        resolve_guard(board, handler, step, is_first_replica(board, handler) ? problems : of_replicas);
    }
  }
}

void lay_out_transitions(Board& board, GroupId id, std::vector<BoardProblem>& problems) {
  JobGroup& group = board.groups[index(id)];
  StatusRules common;
  for (std::size_t at = 0; at < group.effects.size(); ++at) common.all[at] = group.effects[at].is_status;
  if (common.all.none()) return;
  common.first = static_cast<std::uint8_t>(find_status(group.effects, kFirstStatus) - group.effects.begin());
  for (BoardHandler& handler : board.handlers) {
    if (handler.group == id) number_transitions(handler, common.transitions);
  }
  if (common.transitions.size() > kMostTransitions)
    return problems.push_back({"board", "has more than 32 different status steps per job"});
  for (EndRules& rules : group.end_rules) {
    // In a group with several entries, the jobs of one may never meet a status.
    if (EffectSet(rules.reachable & common.all).reset(common.first).none() && group.end_rules.size() > 1) {
      rules.end &= ~common.all;
      continue;
    }
    rules.statuses = common;
    for (const RouteId route : rules.entries) {
      for (const Route::Taker& taker : board.routes[index(route)].takers)
        rules.statuses.entries.push_back(taker.subscriber);
    }
    for (const BoardHandler& handler : board.handlers) {
      if (handler.group == id) add_flows_of(board, handler, rules);
    }
  }
}

}  // namespace ackboard
