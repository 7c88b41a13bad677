#include "sim/parts/consumer_order.hpp"

#include <algorithm>
#include <string>

#include "sim/parts/effect_layout.hpp"

namespace ackboard {
namespace {

bool is_applied_by(const Board& board, const BoardHandler& consumer, std::size_t steps,
                   const std::string& name) {
  return std::any_of(consumer.steps.data(), consumer.steps.data() + steps, [&](const BoardStep& step) {
    return has_effect(step.role) && !step.undoes && board.effects_of(consumer)[step.effect].name == name;
  });
}

// An effect of that name that another subscriber applies, or with `may_be_own` any subscriber.
std::uint8_t foreign_effect(const Board& board, const BoardHandler& consumer, const std::string& name,
                            bool may_be_own) {
  const std::vector<Effect>& effects = board.effects_of(consumer);

  const auto found = std::find_if(effects.begin(), effects.end(), [&](const Effect& each) {
    return each.name == name && (may_be_own || each.subscriber != consumer.subscriber ||
                                 (board.has_services && each.appliers.count() > 1));
  });
  return found == effects.end() ? BoardStep::kNoRequirement
                                : static_cast<std::uint8_t>(found - effects.begin());
}

bool has_entities(const Board& board, GroupId group) {
  return std::ranges::any_of(board.groups[index(group)].producers,
                             [&](PartId producer) { return board.parts[index(producer)].entities > 0; });
}

bool has_entity_key(const Board& board, GroupId group) {
  return std::ranges::any_of(board.handlers, [group](const BoardHandler& handler) {
    return handler.group == group && std::ranges::contains(handler.steps, KeyOf::entity, &BoardStep::key);
  });
}

Sentence why_unsatisfiable(const Board& board, const BoardHandler& consumer, const std::string& place,
                           const std::string& name) {
  if (is_applied_by(board, consumer, consumer.steps.size(), name))
    return {"step {1} requires `{2}`, which only this step or a later one applies", {place, name}};
  std::string names;
  for (const Effect& effect : board.effects_of(consumer))
    names += (names.empty() ? "`" : ", `") + effect.name + '`';
  return {"step {1} requires `{2}`, but no step applies an effect of that name; the job's effects are {3}",
          {place, name, names}};
}

// Returns the effect of that name if the first `steps` steps may have skipped, undone or replaced it, and
// kNoRequirement if they always leave it applied. Precondition: is_applied_by().
std::uint8_t uncertain_own_effect(const Board& board, const BoardHandler& consumer, std::size_t steps,
                                  const std::string& name) {
  std::uint8_t effect = BoardStep::kNoRequirement;
  bool is_certain = false, is_status = false;
  for (std::size_t at = 0; at < steps; ++at) {
    const BoardStep& step = consumer.steps[at];
    if (is_status && step.kind->sets_status) is_certain = false;
    if (!has_effect(step.role) || board.effects_of(consumer)[step.effect].name != name) continue;
    const bool may_skip =
        step.on_error == AfterAnswer::go_on || (at > 0 && consumer.steps[at - 1].role == StepRole::tests);
    effect = step.effect;
    is_status = step.kind->sets_status;
    is_certain = !step.undoes && (is_certain || !may_skip);
  }
  return is_certain ? BoardStep::kNoRequirement : effect;
}

// A handler sees its own earlier writes, even before it commits them. `on_giving_up` runs after their
// rollback.
void lay_out_order_of_steps(const Board& board, BoardHandler& consumer, std::vector<BoardProblem>& problems) {
  for (std::size_t at = 0; at < consumer.steps.size(); ++at) {
    BoardStep& step = consumer.steps[at];
    if (step.role == StepRole::tests) continue;
    const StatedStep stated = stated_step(consumer, step);
    const std::string path = board.path_of(consumer, stated.is_giving_up);
    const std::string place = std::to_string(stated.place + 1);
    const std::string& required = stated.step.required;
    if (!required.empty() && (stated.is_giving_up || !is_applied_by(board, consumer, at, required))) {
      step.required = foreign_effect(board, consumer, required, stated.is_giving_up);
      if (step.required == BoardStep::kNoRequirement)
        problems.push_back({path, why_unsatisfiable(board, consumer, place, required)});
    } else if (!required.empty()) {
      step.required = uncertain_own_effect(board, consumer, at, required);
    }
    if (step.only_if_newer && !has_entities(board, consumer.group)) {
      problems.push_back(
          {path,
           {"step {1} has \"only_if\", but the jobs have no versions; set \"entities\" on the producer",
            {place}}});
    }
  }
}

}  // namespace

void lay_out_orders(Board& board, std::vector<BoardProblem>& problems) {
  std::vector<BoardProblem> of_replicas;
  for (const Part& part : board.parts) {
    for (BoardHandler& handler : std::span(board.handlers).subspan(part.first_handler, part.handlers))
      lay_out_order_of_steps(board, handler, is_first_replica(board, handler) ? problems : of_replicas);
    if (part.entities == 0 || part.amount != 0 || has_entity_key(board, part.group)) continue;
    const std::vector<Effect>& effects = board.effects_of_source(part);
    if (std::any_of(effects.begin(), effects.end(), [](const Effect& effect) { return effect.sets; }))
      continue;
    if (board.entity_groups[part.entity_group].is_shared() && board.total_rows > 0) {
      problems.push_back({"board." + part.drafted + ".amount",
                          "is missing, so these jobs change nothing in the entities that they share"});
      continue;
    }
    problems.push_back(
        {"board." + part.drafted + ".entities",
         "is stated, but no step writes an entity's value; add \"does\": \"set\" to an effect"});
  }
}

}  // namespace ackboard
