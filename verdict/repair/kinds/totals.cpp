// Candidate changes to the way a handler reads and writes totals.
#include <algorithm>

#include "io/text/say.hpp"
#include "verdict/repair/kinds/all.hpp"
#include "verdict/repair/kinds/steps.hpp"

namespace ackboard {
namespace {

void add_atomically(Handler& handler) {
  for (HandlerStep& step : handler.steps) step.adds_to_read = false;
}

// A lock needs a transaction, which then spans all steps from the first read to the last write.
void lock_reads(Handler& handler) {
  std::vector<HandlerStep>& steps = handler.steps;
  if (!has_step(handler, StepRole::reads)) return;
  for (HandlerStep& step : steps) step.locks = step.kind->role == StepRole::reads;
  const auto is_first = [](const HandlerStep& step) {
    return step.locks || step.kind->role == StepRole::opens;
  };
  const auto first = std::find_if(steps.begin(), steps.end(), is_first) - steps.begin();
  if (check_handler(handler).empty()) return;
  const HandlerStep begin = extract_step(handler, "begin"), commit = extract_step(handler, "commit");
  steps.insert(steps.begin() + first, begin);
  steps.insert(std::find_if(steps.rbegin(), steps.rend(),
                            [](const HandlerStep& step) { return step.kind->joins_transaction; })
                   .base(),
               commit);
}

void decline_without_enough(Handler& handler, const std::string& total) {
  std::vector<HandlerStep>& steps = handler.steps;
  const auto is_work = [](const HandlerStep& step) {
    return has_effect(step.kind->role) || step.kind->role == StepRole::publishes;
  };
  if (!has_step(handler, StepRole::reads))
    steps.insert(std::find_if(steps.begin(), steps.end(), is_work),
                 {find_step_kind("read"), std::nullopt, total});
  bool has_read = false;
  for (HandlerStep& step : steps) {
    has_read = has_read || step.kind->role == StepRole::reads;
    if (has_read && is_work(step) && step.if_true.empty() && !step.runs_unless(kEnough) &&
        step.undoes.empty())
      step.if_true = only(kEnough);
  }
}

}  // namespace

void propose_for_totals(Proposals& proposals) {
  proposals.change_each_list("atomic update", kMiscounted, add_atomically,
                             later("let the database add the amount in one statement, so that no write is "
                                   "based on an outdated read."));
  proposals.change_each_list(
      "row lock", kMiscounted, lock_reads,
      later(
          "lock the row from the read until the commit, so that no other job changes the total in between."));
  for (const BoardStep& step : proposals.laid_out().handler()) {
    if (!proposals.board().has_minimum || step.role != StepRole::applies || step.undoes) continue;
    const Effect& effect = proposals.effects()[step.effect];
    if (!effect.has_total) continue;
    proposals.change_handler(
        "enough", kMiscounted | kUnapplied,
        [name = effect.name](Handler& handler) { decline_without_enough(handler, name); },
        later("do the work only if `{1}` has enough, so that a job that it cannot cover is declined."),
        effect.name);
  }
}

}  // namespace ackboard
