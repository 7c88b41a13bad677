// Candidate changes to compensations and schedulers.

#include "io/text/say.hpp"
#include "verdict/repair/kinds/all.hpp"
#include "verdict/repair/kinds/steps.hpp"

namespace ackboard {
namespace {

std::function<void(Handler&)> for_each_undo(std::function<void(HandlerStep&)> change) {
  return [change = std::move(change)](Handler& handler) {
    for (HandlerStep& step : handler.steps) {
      if (!step.undoes.empty()) change(step);
    }
  };
}

void send_key_with_undo(HandlerStep& step) {
  if (step.kind->role == StepRole::calls) step.key = KeyOf::business_id;
}

void undo_idempotently(HandlerStep& step) {
  step.sets = step.kind->role == StepRole::applies && !step.adds_to_read;
}

void undo_only_what_stands(HandlerStep& step) {
  if (step.if_true.empty() && !step.sets) step.if_true = {step.undoes};
}

// The tests of cases stay.
void test_own_effect(HandlerStep& step, const std::vector<std::string>& cases) {
  const auto is_effect = [&cases](const std::string& name) {
    return names_effect(name) && !std::ranges::contains(cases, name);
  };
  if (std::erase_if(step.if_true, is_effect) > 0) step.if_true.push_back(step.undoes);
}

}  // namespace

void propose_for_undos(Proposals& proposals) {
  if (!proposals.board().has_undos) return;
  proposals.change_each_list(
      "undo key", kDuplicated, for_each_undo(send_key_with_undo),
      later("send an idempotency key with each undo, so that a retried refund is paid once."));
  proposals.change_each_list("idempotent undo", kDuplicated, for_each_undo(undo_idempotently),
                             later("undo a write in one statement that matches only the job's own row, so "
                                   "that it does nothing if that row is missing."));
  proposals.change_each_list(
      "undo if", kDuplicated, for_each_undo(undo_only_what_stands),
      later("look an effect up before undoing it, so that nothing is refunded that was never done."));
  proposals.change_each_list(
      "undo if own", kDuplicated | kUnapplied,
      for_each_undo([cases = proposals.board().cases](HandlerStep& step) { test_own_effect(step, cases); }),
      later("let each undo look up the effect that it cancels, because another effect "
            "does not show whether that one stands."));
  for (const Effect& effect : proposals.effects()) {
    const auto guard = [name = effect.name](HandlerStep& step) {
      if (step.unless.empty() && step.undoes != name && !step.runs_if(name)) step.unless = {name};
    };
    proposals.change_each_list("undo unless", kUnapplied, for_each_undo(guard),
                               later("undo nothing if `{1}` is committed, because an error or a delay does "
                                     "not prove that the job failed."),
                               effect.name);
  }
}

void propose_for_scheduler(Proposals& proposals) {
  constexpr const char* kWaitLonger =
      later("select only jobs that are older than {1}, so that a scan leaves running work alone.");
  static constexpr Tuning kTunings[] = {
      {"replicas", "1", kDuplicated, later("scan in one process, so that a job is selected once.")},
      {"older_than", "10 min", kDuplicated | kUnapplied, kWaitLonger, "0 s"},
      {"older_than", kHigher, kDuplicated | kUnapplied, kWaitLonger},
      {"older_than", kLower, kTooSlow, later("select a job after {1}, so that it recovers sooner.")},
      {"every", kLower, kTooSlow, later("scan every {1}, so that a job recovers sooner.")},
  };
  proposals.tune(kTunings);
  if (!param_text(proposals.part(), "unless").empty()) return;
  for (const Effect& effect : proposals.board().effects_of_source(proposals.part()))
    proposals.set("unless", effect.name, kDuplicated | kUnapplied,
                  later("leave out the jobs that have `{1}`, because they are finished."));
}

}  // namespace ackboard
