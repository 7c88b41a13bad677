#include "sim/parts/effect_notes.hpp"

#include <algorithm>

#include "sim/parts/effect_layout.hpp"

namespace ackboard {

Sentence doubt_about_second_subscription(const Board& board, const BoardHandler& consumer,
                                         const BoardStep& step) {
  if (!has_effect(step.role) || step.undoes) return {};
  if (step.sets || stated_step(consumer, step).step.name.empty()) return {};
  const std::vector<Effect>& effects = board.effects_of(consumer);
  const Effect& own = effects[step.effect];
  for (const Effect& other : std::span(effects).first(step.effect)) {
    if (other.name != own.name || other.holder != own.holder) continue;

    return {
        "applies `{1}` in `{2}`, and so does `{3}` from another subscription: each job gets it twice, which "
        "counts as no duplicate; to share the work, give both links the same \"queue\", or else give the "
        "effects two names",
        {own.name, board.parts[index(own.holder)].drafted,
         board.part_of(board.handler_of(other.subscriber)).drafted}};
  }
  return {};
}

// Outcomes, a scan or a compensation show that the handler is meant to stop at the error.
Sentence doubt_about_swallowed_error(const Board& board, const BoardHandler& consumer,
                                     const BoardStep& step) {
  if (step.role != StepRole::calls || step.undoes || step.on_error != AfterAnswer::ack ||
      consumer.compensates() || !board.outcomes.empty() || !board.schedulers.empty())
    return {};
  const auto does_work = [](const BoardStep& each) {
    return has_effect(each.role) || each.role == StepRole::publishes;
  };
  if (std::none_of(&step + 1, consumer.steps.data() + consumer.steps.size(), does_work)) return {};
  return {
      R"(skips its later steps after an error at step {1}; to log the error and go on, write "on_error": "continue")",
      {std::to_string(step.stated + 1)}};
}

}  // namespace ackboard
