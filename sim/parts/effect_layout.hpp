// Finds the effects of a board's jobs, and resolves the names by which steps and schedulers refer to them.
#pragma once

#include <vector>

#include "sim/board.hpp"

namespace ackboard {

// A step of a consumer's `handler` or `on_giving_up`, as the file states it.
struct StatedStep {
  const HandlerStep& step;
  std::size_t place;  // in its list
  bool is_giving_up;

  [[nodiscard]] std::string_view list() const { return is_giving_up ? "on_giving_up" : "handler"; }
  // Whether the step runs only for a job that has not gone well.
  [[nodiscard]] bool is_recovery() const {
    return is_giving_up || !step.undoes.empty() || step.unless == kEnough;
  }
};

std::vector<StatedStep> stated_steps(const Part& consumer);
// The source of one of Part::steps. For a condition, it is the step that the condition guards.
StatedStep stated_step(const Part& consumer, const BoardStep& step);

// The error for a name that is no effect or status of the board.
Sentence no_such_effect(const Board& board, const std::string& name);

// The effect that the step applies, undoes or reads, with the part at which the step runs.
Effect effect_of_step(const Board& board, const Part& part, const HandlerStep& step);

// Fills Part::effects, the required effects first. This runs before the consumers are laid out.
void lay_out_effects(Board& board);

// Sets BoardStep::effect and what follows from it. This runs after every part is laid out.
void resolve_effect_names(Board& board, std::vector<BoardProblem>& problems);

}  // namespace ackboard
