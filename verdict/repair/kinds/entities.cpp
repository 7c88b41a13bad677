// Candidate changes that keep the jobs of one entity from overwriting each other.
#include <algorithm>

#include "io/text/say.hpp"
#include "io/text/unit_text.hpp"
#include "verdict/repair/kinds/all.hpp"
#include "verdict/repair/kinds/steps.hpp"

namespace ackboard {
namespace {

bool sets_at_service(const HandlerStep& step) {
  return step.kind->role == StepRole::calls && step.sets && step.undoes.empty();
}

// The lock comes first, so that it also covers a `fetch` or a `read`.
void lock_entity(Handler& handler, Duration ttl) {
  if (has_job_claim(handler)) return;
  HandlerStep lock = extract_step(handler, "claim");
  extract_step(handler, "complete");
  lock.key = KeyOf::entity;
  handler.steps.insert(handler.steps.begin(), lock);
  set_option(handler, "claim", "ttl", ttl);
  set_option(handler, "claim", "on_busy", {}, "wait");
  set_option(handler, "claim", "release", {}, "always");
}

void fetch_before_writes(Handler& handler) {
  std::vector<HandlerStep>& steps = handler.steps;
  const auto write =
      std::find_if(steps.begin(), steps.end(), [](const HandlerStep& step) { return step.sets; });
  std::stable_partition(write, steps.end(),
                        [](const HandlerStep& step) { return step.kind->role == StepRole::fetches; });
}

void call_only_if_newer(Handler& handler) {
  bool has_compared = false;
  for (HandlerStep& step : handler.steps) {
    if (has_compared && sets_at_service(step) && step.if_true.empty() && !step.runs_unless(kNewer))
      step.if_true = only(kNewer);
    has_compared = has_compared || step.only_if_newer;
  }
}

void send_versions(Handler& handler) {
  for (HandlerStep& step : handler.steps) step.only_if_newer = step.only_if_newer || sets_at_service(step);
}

// A lock in the worker's own memory would not reach its next replica.
void propose_entity_locks(Proposals& proposals) {
  const Handler& handler = proposals.handler();
  const std::vector<LinkId>& links = proposals.part().links;
  const bool has_lock = std::any_of(handler.steps.begin(), handler.steps.end(), is_entity_lock);
  const bool has_store = std::any_of(
      links.begin(), links.end(), [&](LinkId link) { return proposals.server_of(link).role == Role::store; });
  const bool may_need_one = has_step(handler, StepRole::fetches) || proposals.board().shares_entities ||
                            std::any_of(handler.steps.begin(), handler.steps.end(), sets_at_service);
  if (!has_lock && !(has_store && may_need_one)) return;
  for (const Duration ttl : {Duration{30s}, Duration{2min}, Duration{10min}}) {
    proposals.change_handler(
        "entity lock", has_lock ? kReordered | kMiscounted | kUnapplied : kReordered | kMiscounted,
        [ttl](Handler& changed) { lock_entity(changed, ttl); },
        later("wait for a lock on the entity first, and always release it, so that the entity's jobs run one "
              "at a time. The lock expires after {1}, so a longer pause defeats it."),
        exact_text(ttl));
  }
}

}  // namespace

void propose_for_entities(Proposals& proposals) {
  if (!proposals.board().has_entities) return;
  proposals.change_handler(
      "fetch", kReordered, fetch_before_writes,
      later("fetch the current state before the write, so that a late event does not write its own."));
  proposals.change_handler("newer", kReordered, call_only_if_newer,
                           later("skip the call if the conditional write found a newer version, so that a "
                                 "late event does not reach the service."));
  propose_entity_locks(proposals);
  proposals.change_handler("version in call", kReordered, send_versions,
                           later("send the version with the call, so that the service ignores an older one. "
                                 "This works only if the service supports conditional writes."));
}

}  // namespace ackboard
