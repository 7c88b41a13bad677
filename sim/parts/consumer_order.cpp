#include "sim/parts/consumer_order.hpp"

#include <algorithm>
#include <string>

#include "sim/parts/consumer.hpp"

namespace ackboard {
namespace {

// The stated steps in the order of Part::steps, which lacks `ack` if the worker has `auto_ack`.
std::vector<const HandlerStep*> stated_steps(const Part& consumer) {
  const auto& params = std::any_cast<const ConsumerParams&>(consumer.params);
  std::vector<const HandlerStep*> steps;
  for (const HandlerStep& step : params.handler.steps) {
    if (!params.auto_ack || step.kind->role != StepRole::acknowledges) steps.push_back(&step);
  }
  return steps;
}

bool is_applied_by(const Board& board, const Part& consumer, std::size_t steps, const std::string& name) {
  return std::any_of(consumer.steps.data(), consumer.steps.data() + steps, [&](const BoardStep& step) {
    return has_effect(step.role) && board.effects_of(consumer)[step.effect].name == name;
  });
}

// An effect of that name that another queue's consumers apply.
std::uint8_t foreign_effect(const Board& board, const Part& consumer, const std::string& name) {
  const std::vector<Effect>& effects = board.effects_of(consumer);
  const QueueId own = board.links[index(consumer.links.front())].queue;
  const auto found = std::find_if(effects.begin(), effects.end(),
                                  [&](const Effect& each) { return each.name == name && each.queue != own; });
  return found == effects.end() ? BoardStep::kNoRequirement
                                : static_cast<std::uint8_t>(found - effects.begin());
}

bool has_entities(const Board& board, PartId origin) {
  return std::any_of(board.parts.begin(), board.parts.end(),
                     [&](const Part& part) { return part.entities > 0 && board.origin_of(part) == origin; });
}

Sentence why_unsatisfiable(const Board& board, const Part& consumer, const std::string& place,
                           const std::string& name) {
  if (is_applied_by(board, consumer, consumer.steps.size(), name))
    return {"step {1} requires `{2}`, which only this step or a later one applies", {place, name}};
  std::string names;
  for (const Effect& effect : board.effects_of(consumer))
    names += (names.empty() ? "`" : ", `") + effect.name + '`';
  return {"step {1} requires `{2}`, but no step applies an effect of that name; the job's effects are {3}",
          {place, name, names}};
}

void check_order_of_steps(const Board& board, const Part& consumer, std::vector<BoardProblem>& problems) {
  const std::vector<const HandlerStep*> steps = stated_steps(consumer);
  const HandlerStep* const first = std::any_cast<const ConsumerParams&>(consumer.params).handler.steps.data();
  const std::string path = "board." + consumer.drafted + ".handler";
  for (std::size_t at = 0; at < steps.size(); ++at) {
    const std::string place = std::to_string(steps[at] - first + 1);
    const std::string& required = steps[at]->required;
    if (!required.empty() && consumer.steps[at].required == BoardStep::kNoRequirement &&
        !is_applied_by(board, consumer, at, required))
      problems.push_back({path, why_unsatisfiable(board, consumer, place, required)});
    if (steps[at]->only_if_newer && !has_entities(board, board.origin_of(consumer))) {
      problems.push_back(
          {path,
           {"step {1} has \"only_if\", but the jobs have no versions; set \"entities\" on the users",
            {place}}});
    }
  }
}

}  // namespace

// A handler sees its own earlier writes, even before it commits them.
void lay_out_requirements(Board& board, Part& consumer) {
  const std::vector<const HandlerStep*> steps = stated_steps(consumer);
  for (std::size_t at = 0; at < steps.size(); ++at) {
    BoardStep& step = consumer.steps[at];
    if (step.sets) board.parts[index(board.origin_of(consumer))].effects[step.effect].sets = true;
    if (!steps[at]->required.empty() && !is_applied_by(board, consumer, at, steps[at]->required))
      step.required = foreign_effect(board, consumer, steps[at]->required);
  }
}

void check_orders(const Board& board, std::vector<BoardProblem>& problems) {
  for (std::size_t at = 0; at < board.parts.size(); ++at) {
    const Part& part = board.parts[at];
    if (part.role == Role::consumer && part.first_replica == at) check_order_of_steps(board, part, problems);
    if (part.entities == 0) continue;
    const std::vector<Effect>& effects = board.effects_of(part);
    if (std::any_of(effects.begin(), effects.end(), [](const Effect& effect) { return effect.sets; }))
      continue;
    problems.push_back(
        {"board." + part.drafted + ".entities",
         "is stated, but no step writes an entity's value; add \"does\": \"set\" to an effect"});
  }
}

}  // namespace ackboard
