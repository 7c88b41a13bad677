#include "sim/owed_effects.hpp"

#include <algorithm>
#include <bitset>
#include <span>

namespace ackboard {
namespace {

// Follows handlers as they would run for the job as it stands now. Without a job, every step runs.
class FlowWalk {
 public:
  FlowWalk(const StatusRules& rules, const JobEffects* job) : rules_(rules), job_(job) {}

  OwedEffects from_start() && {
    for (const SubscriberId entry : rules_.entries) follow(entry, job_->standing);
    return owed_;
  }

  OwedEffects after(const EffectSet& statuses) && {
    for (const StatusRules::Flow& flow : rules_.flows) {
      for (auto step = flow.steps.begin(); step != flow.steps.end(); ++step) {
        if (step->transition && statuses[*step->effect] && (job_ == nullptr || has_committed(*step)))
          follow(std::span(flow.steps).subspan(static_cast<std::size_t>(step - flow.steps.begin()) + 1),
                 job_ != nullptr ? job_->standing : EffectSet{});
      }
    }
    return owed_;
  }

 private:
  [[nodiscard]] bool has_committed(const StatusRules::Step& step) const {
    return step.transition && (job_->transitions >> *step.transition & 1U) != 0;
  }

  [[nodiscard]] bool is_skipped(const StatusRules::Step& step, const EffectSet& standing) const {
    return (step.needs & ~standing).any() || (step.excludes & standing).any() ||
           step.needs_enough == job_->is_declined;
  }

  void follow(SubscriberId subscriber, const EffectSet& standing) {
    if (followed_[index(subscriber)]) return;
    followed_[index(subscriber)] = true;
    for (const StatusRules::Flow& flow : rules_.flows) {
      if (flow.subscriber == subscriber && flow.is_handler) follow(flow.steps, standing);
    }
  }

  void follow(std::span<const StatusRules::Step> steps, EffectSet standing) {
    for (const StatusRules::Step& step : steps) {
      if (job_ != nullptr && has_committed(step)) continue;
      // A call that is skipped only because it is done already has still sent its event.
      const bool is_done = step.effect && !step.transition && !step.undoes && standing[*step.effect];
      const bool is_undone = job_ != nullptr && step.undoes && job_->undone[*step.effect];
      if (job_ != nullptr && !is_done && !is_undone && is_skipped(step, standing)) continue;
      if (job_ != nullptr && step.transition) {
        if (job_->transitions != 0 && (step.from & standing).none()) return;
        standing = (standing & ~rules_.all).set(*step.effect);
      }
      if (step.effect) (step.undoes ? owed_.to_undo : owed_.to_apply)[*step.effect] = true;
      for (const SubscriberId next : step.feeds) follow(next, standing);
    }
  }

  const StatusRules& rules_;
  const JobEffects* job_;
  SubscriberSet followed_;
  OwedEffects owed_;
};

}  // namespace

OwedEffects owed_from_start(const StatusRules& rules, const JobEffects& job) {
  return FlowWalk(rules, &job).from_start();
}

OwedEffects owed_after(const StatusRules& rules, const JobEffects& job, const EffectSet& statuses) {
  return FlowWalk(rules, &job).after(statuses);
}

EffectSet effects_after_transitions(const StatusRules& rules) {
  return FlowWalk(rules, nullptr).after(rules.all).to_apply;
}

}  // namespace ackboard
