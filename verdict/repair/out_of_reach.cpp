#include "verdict/repair/out_of_reach.hpp"

#include <algorithm>

#include "io/text/quoted_text.hpp"
#include "sim/parts/effect_layout.hpp"
#include "verdict/repair/remedy.hpp"
#include "verdict/search/coverage.hpp"

namespace ackboard {
namespace {

bool has_compensated(const Board& board, const Reach& reach, const BoardHandler& handler) {
  return handler.compensates() && reach_of(board, reach, handler).begun >> handler.handler_steps != 0;
}

// An undo that only looks up its own effect skips nothing that it should have done.
bool has_new_condition(const BoardHandler& original, const HandlerStep& step) {
  const std::vector<StatedStep> old = stated_steps(original);
  // A new undo may take over the `unless` of its handler. That disables nothing, even if only a pair of
  // faults needs the undo.
  const bool spares_same_jobs =
      std::none_of(old.begin(), old.end(),
                   [&](const StatedStep& each) { return each.step.undoes == step.undoes; }) &&
      !step.undoes.empty();
  const auto is_new = [&](std::vector<std::string> HandlerStep::*conditions) {
    if (conditions == &HandlerStep::unless && spares_same_jobs) return false;
    return std::ranges::any_of(step.*conditions, [&](const std::string& name) {
      return names_effect(name) && name != step.undoes &&
             std::ranges::none_of(old, [&](const StatedStep& each) {
               return each.step.kind == step.kind && each.step.name == step.name &&
                      each.step.undoes == step.undoes && std::ranges::contains(each.step.*conditions, name);
             });
    });
  };
  return is_new(&HandlerStep::if_true) || is_new(&HandlerStep::unless);
}

bool has_new_guard(const BoardHandler& original, const HandlerStep& step) {
  const std::vector<StatedStep> old = stated_steps(original);
  return !step.from.empty() && std::none_of(old.begin(), old.end(), [&](const StatedStep& each) {
    return each.step.name == step.name && each.step.from == step.from;
  });
}

}  // namespace

std::string recovery_out_of_reach(const Board& original, const Reach& before, const Board& changed,
                                  const Reach& after) {
  for (const Part& part : original.parts) {
    if (part.role == Role::scheduler && reach_of(original, before, part).has_selected) {
      const std::optional<PartId> id = changed.find_part(part.drafted);
      if (!id || !reach_of(changed, after, changed.parts[index(*id)]).has_selected)
        return "the scan of " + in_quotes(part.drafted);
    }
    for (const BoardHandler& handler : original.handlers_of(part)) {
      const HandlerPlace place = place_of(original, handler);
      const BoardHandler* const now = find_handler(changed, place);
      if (has_compensated(original, before, handler) &&
          (now == nullptr || !has_compensated(changed, after, *now)))
        return "the compensation of " + place_words(place);
    }
  }
  return {};
}

bool has_disabled_step(const Board& original, const Board& changed, const Reach& after) {
  for (const BoardHandler& handler : changed.handlers) {
    const BoardHandler* const old = find_handler(original, place_of(changed, handler));
    const std::vector<BoardStep>& steps = handler.steps;
    const auto begun = reach_of(changed, after, handler).begun;
    for (std::size_t at = 0; old != nullptr && at < steps.size(); ++at) {
      const bool has_never_matched = at > 0 && at != handler.handler_steps &&
                                     steps[at - 1].kind->sets_status && (begun >> (at - 1) & 3U) == 1;
      if (has_never_matched && has_new_guard(*old, stated_step(handler, steps[at - 1]).step)) return true;
      if ((begun >> at & 1U) == 0 && has_new_condition(*old, stated_step(handler, steps[at]).step))
        return true;
    }
  }
  return false;
}

}  // namespace ackboard
