#include "sim/parts/case_layout.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "sim/parts/case_walk.hpp"
#include "sim/parts/effect_layout.hpp"
#include "sim/parts/subscriber_layout.hpp"
#include "sim/parts/users.hpp"

namespace ackboard {
namespace {

std::vector<FirstMessage> first_messages(const Board& board, const EndRules& rules) {
  const Part& producer = board.parts[index(rules.producer)];
  std::vector<FirstMessage> messages{{producer.destination, {}}};
  for (const PartId follower : producer.followers) {
    const auto& params = board.params<UsersParams>(follower);
    if (params.if_case.empty() || params.if_case == rules.job_case)
      messages.push_back({board.parts[index(follower)].destination, params.delay});
  }
  return messages;
}

void find_reachable_effects(const Board& board, const JobGroup& group, EndRules& rules) {
  SubscriberSet reached;
  for (const RouteId route : rules.entries) reached |= board.routes[index(route)].reaches;
  for (const PartId id : board.schedulers) {
    const Part& scheduler = board.parts[index(id)];
    if (&board.groups[index(scheduler.group)] == &group)
      reached |= board.route_of(scheduler.destination).reaches;
  }
  for (std::size_t at = 0; at < group.effects.size(); ++at) {
    const Effect& effect = group.effects[at];
    rules.reachable[at] =
        (effect.appliers & reached).any() || (effect.is_status && effect.name == kFirstStatus);
    rules.optional[at] = !effect.is_required;
  }
  const SubscriberSet usual = usually_reached(board, rules.entries);
  for (const BoardHandler& handler : board.handlers) {
    for (const BoardStep& step :
         usual[index(handler.subscriber)] ? handler.handler() : std::span<const BoardStep>()) {
      if (has_effect(step.role) && !stated_step(handler, step).is_recovery()) rules.required.set(step.effect);
    }
  }
}

void add_rules_of(Board& board, JobGroup& group, PartId id) {
  Part& producer = board.parts[index(id)];
  const auto is_plain = [](const Part& part) { return part.cases.empty() && part.followers.empty(); };
  const auto shared = std::ranges::find_if(group.end_rules, [&](const EndRules& rules) {
    return is_plain(producer) && is_plain(board.parts[index(rules.producer)]) &&
           rules.entries.front() == board.destinations[index(producer.destination)].route;
  });
  producer.first_rules = static_cast<std::size_t>(shared - group.end_rules.begin());
  if (shared != group.end_rules.end()) return;
  for (std::size_t at = 0; at < producer.case_count(); ++at) {
    EndRules rules;
    rules.producer = id;
    if (!producer.cases.empty()) rules.job_case = board.cases[producer.cases[at]];
    for (const FirstMessage& message : first_messages(board, rules))
      rules.entries.push_back(board.destinations[index(message.destination)].route);
    find_reachable_effects(board, group, rules);
    group.end_rules.push_back(std::move(rules));
  }
}

// A case is spared an effect that only the others apply, or that it undoes itself.
void spare_effects(JobGroup& group, const std::vector<CaseEnd>& ends) {
  EffectSet applied;
  for (const CaseEnd& end : ends) applied |= end.applied;
  for (std::size_t at = 0; at < ends.size(); ++at) {
    EndRules& rules = group.end_rules[at];
    rules.is_walked = true;
    rules.end = ends[at].standing;
    if (ends.size() == 1) continue;
    rules.undone = ends[at].undone;
    rules.spared = ((applied & ~ends[at].applied) | (ends[at].undone & ~ends[at].standing)) & ~rules.optional;
    // Without a case of its own, a job that cannot reach an effect needs no excuse.
    if (rules.job_case.empty()) rules.spared &= rules.reachable;
    rules.required &= ~rules.spared;
  }
}

}  // namespace

void lay_out_cases(Board& board, GroupId id, std::vector<BoardProblem>& problems) {
  JobGroup& group = board.groups[index(id)];
  for (const PartId producer : group.producers) add_rules_of(board, group, producer);
  if (!board.has_services && group.end_rules.size() == 1) return;
  std::vector<CaseEnd> ends;
  for (const EndRules& rules : group.end_rules) {
    const auto end = walk_case(board, id, case_of(board, rules), first_messages(board, rules));
    if (end) {
      ends.push_back(*end);
      continue;
    }
    return problems.push_back({board.path_of(board.handlers[index(end.error())]),
                               {"is part of a cycle that a job of `{1}` never leaves, even without faults; "
                                "end it with a status guard, "
                                "a condition or a `record`",
                                {board.parts[index(rules.producer)].drafted}}});
  }
  spare_effects(group, ends);
}

std::optional<std::uint8_t> case_of(const Board& board, const EndRules& rules) {
  if (rules.job_case.empty()) return std::nullopt;
  return static_cast<std::uint8_t>(std::ranges::find(board.cases, rules.job_case) - board.cases.begin());
}

}  // namespace ackboard
