#include "verdict/repair/out_of_reach.hpp"

#include <algorithm>

#include "io/text/quoted_text.hpp"
#include "sim/parts/effect_layout.hpp"
#include "verdict/search/coverage.hpp"

namespace ackboard {
namespace {

bool has_run_recovery(const Board& board, const Reach& reach, const Part& part) {
  const Reach::OfPart reached = reach_of(board, reach, part);
  return reached.has_selected || (part.compensates() && reached.begun >> part.handler_steps != 0);
}

// An undo that only looks up its own effect skips nothing that it should have done.
bool has_new_condition(const Part& original, const HandlerStep& step) {
  const std::vector<StatedStep> old = stated_steps(original);
  // A new undo may take over the `unless` of its handler. That disables nothing, even if only a pair of
  // faults needs the undo.
  const bool spares_same_jobs =
      std::none_of(old.begin(), old.end(),
                   [&](const StatedStep& each) { return each.step.undoes == step.undoes; }) &&
      !step.undoes.empty();
  const auto is_new = [&](std::string HandlerStep::*condition) {
    return names_effect(step.*condition) && step.*condition != step.undoes &&
           !(condition == &HandlerStep::unless && spares_same_jobs) &&
           std::none_of(old.begin(), old.end(), [&](const StatedStep& each) {
             return each.step.kind == step.kind && each.step.name == step.name &&
                    each.step.undoes == step.undoes && each.step.*condition == step.*condition;
           });
  };
  return is_new(&HandlerStep::if_true) || is_new(&HandlerStep::unless);
}

bool has_new_guard(const Part& original, const HandlerStep& step) {
  const std::vector<StatedStep> old = stated_steps(original);
  return !step.from.empty() && std::none_of(old.begin(), old.end(), [&](const StatedStep& each) {
    return each.step.name == step.name && each.step.from == step.from;
  });
}

}  // namespace

std::string recovery_out_of_reach(const Board& original, const Reach& before, const Board& changed,
                                  const Reach& after) {
  for (const Part& part : original.parts) {
    const std::optional<PartId> id = changed.find_part(part.drafted);
    if (has_run_recovery(original, before, part) &&
        !(id && has_run_recovery(changed, after, changed.parts[index(*id)])))
      return (part.role == Role::scheduler ? "the scan of " : "the compensation of ") +
             in_quotes(part.drafted);
  }
  return {};
}

bool has_disabled_step(const Board& original, const Board& changed, const Reach& after) {
  for (const Part& part : changed.parts) {
    const std::optional<PartId> old = original.find_part(part.drafted);
    const auto begun = reach_of(changed, after, part).begun;
    for (std::size_t at = 0; old && at < part.steps.size(); ++at) {
      const bool has_never_matched = at > 0 && at != part.handler_steps &&
                                     part.steps[at - 1].kind->sets_status && (begun >> (at - 1) & 3U) == 1;
      if (has_never_matched &&
          has_new_guard(original.parts[index(*old)], stated_step(part, part.steps[at - 1]).step))
        return true;
      if ((begun >> at & 1U) == 0 &&
          has_new_condition(original.parts[index(*old)], stated_step(part, part.steps[at]).step))
        return true;
    }
  }
  return false;
}

}  // namespace ackboard
