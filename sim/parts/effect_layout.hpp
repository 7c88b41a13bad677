// Finds the effects of a board's jobs, and resolves the names by which steps and schedulers refer to them.
#pragma once

#include <vector>

#include "sim/board.hpp"

namespace ackboard {

// A step of a handler or of its `on_giving_up`, as the file states it.
struct StatedStep {
  const HandlerStep& step;
  std::size_t place;  // in its list
  bool is_giving_up;
  const NamedHandler& owner;

  // The dotted path from the worker to the step's list.
  [[nodiscard]] std::string list() const { return owner.path(is_giving_up); }
  // Whether the step runs only for a job that has not gone well.
  [[nodiscard]] bool is_recovery() const {
    return is_giving_up || !step.undoes.empty() || step.runs_unless(kEnough);
  }
};

std::vector<StatedStep> stated_steps(const BoardHandler& handler);
// The source of one of BoardHandler::steps. For a condition, it is the step that the condition guards.
StatedStep stated_step(const BoardHandler& handler, const BoardStep& step);
// The name that a condition tests, as the file states it.
const std::string& tested_name(const BoardHandler& handler, const BoardStep& test);
// The dotted path of the step in the file.
std::string path_of_step(const Board& board, const BoardHandler& handler, const BoardStep& step);
// The handlers of replicas have the same problems as those of the first one.
inline bool is_first_replica(const Board& board, const BoardHandler& handler) {
  return board.part_of(handler).first_replica == index(handler.part);
}

// The error for a name that is no effect or status of the board.
Sentence no_such_effect(const Board& board, const std::string& name);

// The effect that the step applies, undoes or reads, with the part at which the step runs.
Effect effect_of_step(const Board& board, const BoardHandler& handler, const HandlerStep& step);

// Fills JobGroup::effects, the required effects first. This runs before the consumers are laid out.
void lay_out_effects(Board& board);

// Sets BoardStep::effect and what follows from it. This runs after every part is laid out.
void resolve_effect_names(Board& board, std::vector<BoardProblem>& problems);

}  // namespace ackboard
