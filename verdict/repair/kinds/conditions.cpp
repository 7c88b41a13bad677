// Candidate conditions, for a job that its handler and a recovery can both act on.
#include <algorithm>

#include "io/text/say.hpp"
#include "sim/parts/effect_layout.hpp"
#include "verdict/repair/kinds/all.hpp"
#include "verdict/repair/kinds/steps.hpp"

namespace ackboard {
namespace {

bool changes_something(const HandlerStep& step) {
  return has_effect(step.kind->role) || step.kind->role == StepRole::publishes;
}

// Other changes may have moved the step, or set its key or conditions.
auto find_same_step(Handler& handler, const HandlerStep& step) {
  return std::find_if(handler.steps.begin(), handler.steps.end(), [&step](const HandlerStep& each) {
    return each.kind == step.kind && each.name == step.name && each.to == step.to &&
           each.undoes == step.undoes;
  });
}

// Makes `write` the decision between its own effect and `rival`, and lets the later steps depend on it.
void decide_in_transaction(Handler& handler, const HandlerStep& write, const std::string& own,
                           const std::string& rival) {
  std::vector<HandlerStep>& steps = handler.steps;
  const auto decision = find_same_step(handler, write);
  if (decision == steps.end()) return;
  decision->unless = {rival};
  const auto border = std::find_if(decision, steps.end(), [](const HandlerStep& step) {
    return step.kind->role == StepRole::opens || step.kind->role == StepRole::closes;
  });
  const bool is_inside = border != steps.end() && border->kind->role == StepRole::closes;
  for (auto step = decision + 1; step != steps.end(); ++step) {
    const bool is_guarded =
        !step->unless.empty() || (!step->if_true.empty() && step->if_true != only(step->undoes));
    if (is_guarded || !changes_something(*step)) continue;
    if (step->undoes.empty() && !(is_inside && step < border)) {
      step->if_true = {own};
    } else {
      step->unless = {rival};
    }
  }
  if (is_inside) return;
  const auto commit = steps.insert(decision + 1, {find_step_kind("commit"), std::nullopt});
  steps.insert(commit - 1, {find_step_kind("begin"), std::nullopt});
}

// Proposes the conditions of one step.
class StepConditions {
 public:
  StepConditions(Proposals& proposals, const StatedStep& stated)
      : proposals_(proposals),
        stated_(stated),
        step_(stated.step),
        is_recovery_(is_recovery_list(proposals, stated.is_giving_up)),
        own_(has_effect(step_.kind->role) ? effect_of_step(proposals.board(), proposals.laid_out(), step_)
                                          : Effect{std::string(step_.kind->name), {}}) {}

  void propose_with(const Effect& other) {
    if (other.name == own_.name) return;
    const bool is_rival = other.is_required == is_recovery_;
    if (is_rival && step_.unless.empty())
      guard(&HandlerStep::unless, "unless",
            say("skip `{1}` if `{2}` stands, so that no job gets both.", {own_.name, other.name}),
            other.name);
    if (step_.if_true.empty() && (is_recovery_ || may_be_skipped_before(other.name)))
      guard(&HandlerStep::if_true, "if",
            say("do `{1}` only if `{2}` stands, so that no job gets it alone.", {own_.name, other.name}),
            other.name);
    if (!is_rival || step_.kind->role != StepRole::applies || other.holder != own_.holder ||
        (!step_.unless.empty() && step_.unless != only(other.name)))
      return;
    offer("decide",
          say("write `{1}` in a transaction unless `{2}` stands, and let the later steps depend on that, so "
              "that a job gets only one of the two.",
              {own_.name, other.name}),
          [step = step_, own = own_.name, rival = other.name](Handler& handler) {
            decide_in_transaction(handler, step, own, rival);
          });
  }

  // A step that follows a test of `enough` usually belongs to one of its branches.
  void propose_branches() {
    const std::span<const HandlerStep> steps = proposals_.steps_in(stated_.is_giving_up).steps;
    const auto tests = [](const HandlerStep& step) {
      return step.runs_if(kEnough) || step.runs_unless(kEnough);
    };
    if (!step_.if_true.empty() || !step_.unless.empty() || std::none_of(steps.begin(), steps.end(), tests))
      return;
    guard(&HandlerStep::if_true, "if", say("do `{1}` only if the total has enough.", {own_.name}),
          std::string(kEnough));
    guard(&HandlerStep::unless, "unless", say("do `{1}` only if the job is declined.", {own_.name}),
          std::string(kEnough));
  }

 private:
  [[nodiscard]] bool may_be_skipped_before(const std::string& name) const {
    const auto earlier = std::span(proposals_.steps_in(stated_.is_giving_up).steps).first(stated_.place);
    return std::any_of(earlier.begin(), earlier.end(), [&](const HandlerStep& step) {
      return has_effect(step.kind->role) && !(step.if_true.empty() && step.unless.empty()) &&
             effect_of_step(proposals_.board(), proposals_.laid_out(), step).name == name;
    });
  }

  void guard(std::vector<std::string> HandlerStep::*condition, const char* topic, const std::string& reason,
             const std::string& name) {
    offer(topic, reason, [step = step_, condition, name](Handler& handler) {
      if (const auto found = find_same_step(handler, step); found != handler.steps.end())
        (*found).*condition = {name};
    });
  }

  void offer(const char* topic, const std::string& reason, std::function<void(Handler&)> change) {
    Remedy* remedy = proposals_.change_list(stated_.is_giving_up, own_.name + " " + topic,
                                            kUnapplied | kDuplicated, std::move(change), "{1}", reason);
    if (remedy != nullptr) remedy->may_lose = true;
  }

  Proposals& proposals_;
  const StatedStep& stated_;
  const HandlerStep& step_;
  bool is_recovery_;
  Effect own_;
};

}  // namespace

// recovery.cpp has the conditions of undos.
void propose_conditions(Proposals& proposals) {
  for (const StatedStep& stated : stated_steps(proposals.laid_out())) {
    if (!changes_something(stated.step) || !stated.step.undoes.empty() || stated.step.kind->sets_status)
      continue;
    StepConditions conditions(proposals, stated);
    for (const Effect& other : proposals.effects()) conditions.propose_with(other);
    if (!proposals.board().outcomes.empty()) conditions.propose_branches();
  }
}

}  // namespace ackboard
