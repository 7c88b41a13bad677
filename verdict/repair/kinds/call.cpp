// Candidate changes to the calls of a handler, and the properties of a called part that can rule out a
// repair.
#include <algorithm>

#include "io/text/quoted_text.hpp"
#include "io/text/say.hpp"
#include "sim/parts/effect_layout.hpp"
#include "verdict/repair/kinds/all.hpp"
#include "verdict/repair/kinds/steps.hpp"

namespace ackboard {
namespace {

void retry_failed_calls(Handler& handler) {
  for (HandlerStep& step : handler.steps) {
    for (std::optional<AfterAnswer>* policy : {&step.on_409, &step.on_error}) {
      if (*policy == AfterAnswer::ack || *policy == AfterAnswer::refuse || *policy == AfterAnswer::go_on)
        policy->reset();
    }
  }
}

void use_default_call_limits(Handler& handler) {
  for (HandlerStep& step : handler.steps) {
    if (step.timeout && *step.timeout < kUsualTimeout) step.timeout.reset();
    if (step.requests && *step.requests < kUsualRequests) step.requests.reset();
  }
}

// Moves the call behind the commit of a deduplication record, so that no redelivery reaches it.
void call_at_most_once(Handler& handler, const std::string& called, const std::string& database) {
  const auto is_it = [&called](const HandlerStep& step) {
    return step.kind->role == StepRole::calls && !step.sets && (step.to.empty() || step.to == called);
  };
  std::vector<HandlerStep> calls = handler.steps;
  std::erase_if(calls, [&is_it](const HandlerStep& step) { return !is_it(step); });
  std::erase_if(handler.steps, is_it);
  for (const std::string_view name : {"claim", "complete", "save_result"}) extract_step(handler, name);
  deduplicate_in_transaction(handler, database);
  for (HandlerStep& call : calls) {
    call.requests = 1;
    handler.steps.insert(handler.steps.end() - 1, call);
  }
}

// An idempotency key stops a concurrent copy, and a lookup stops one that comes after the key has expired.
void propose_lookup(Proposals& proposals, const BoardStep& call) {
  const StatedStep stated = stated_step(proposals.laid_out(), call);
  if (call.undoes || call.key == KeyOf::none || proposals.server_of(call.link).key_lifetime == kEndless)
    return;
  const std::string& effect = proposals.effects()[call.effect].name;
  const auto look_up = [like = stated.step, effect](Handler& handler) {
    for (HandlerStep& step : handler.steps) {
      if (step.kind == like.kind && step.name == like.name && step.to == like.to && step.undoes.empty() &&
          step.unless.empty())
        step.unless = {effect};
    }
  };
  proposals.change_list(stated.is_giving_up, "lookup of " + effect, kDuplicated, look_up,
                        later("look `{1}` up before the call and skip the call if it exists, because a late "
                              "retry can outlive its idempotency key."),
                        effect);
}

}  // namespace

const char* const kHasNoKeys = later("{1} does not accept idempotency keys.");
const char* const kReplaysErrors =
    later("{1} stores an error under its idempotency key and returns it for every retry.");

void propose_for_calls(Proposals& proposals) {
  proposals.change_handler("call policy", kUnapplied, retry_failed_calls,
                           later("retry a call after an error or a 409, because the job may not be done."));
  proposals.change_handler(
      "call limits", kDuplicated | kUnapplied | kTooSlow, use_default_call_limits,
      later("give a call 3 attempts of 10 s each, so that a slow response still counts."));
  for (const BoardStep& step : proposals.laid_out().steps) {
    if (step.role != StepRole::calls || step.sets) continue;
    const Part& called = proposals.server_of(step.link);
    if (param_text(called, "idempotency_keys") == "true") {
      propose_lookup(proposals, step);
      continue;
    }
    const auto once = [name = called.drafted, database = database_to_name(proposals)](Handler& handler) {
      call_at_most_once(handler, name, database);
    };
    Remedy* remedy = proposals.change_handler(
        "once " + called.drafted, kDuplicated, once,
        later("make the call that has no idempotency key once, after the deduplication key is committed, so "
              "that a crash may lose it but never repeats it."));
    if (remedy != nullptr) remedy->may_lose = true;
  }
}

void propose_for_called_part(Proposals& proposals) {
  struct Obstacle {
    const char *param, *wanted, *reason;
  };
  static const Obstacle kObstacles[] = {
      {"idempotency_keys", "true", kHasNoKeys},
      {"remembers_errors", "false", kReplaysErrors},
      {"keys_kept_for", "for ever",
       later("{1} forgets an idempotency key before the last retry can arrive.")},
      {"compares_amount", "false", later("{1} rejects a known idempotency key with a different amount.")},
  };
  const Part& part = proposals.part();
  for (const Obstacle& obstacle : kObstacles) {
    if (param_text(part, obstacle.param) == obstacle.wanted) continue;
    Remedy& change = proposals.add(obstacle.param, kDuplicated | kUnapplied, obstacle.reason);
    change.reason = say(obstacle.reason, {in_quotes(part.drafted)});
    change.settings = {{obstacle.param, obstacle.wanted}};
    change.is_foreign = true;
  }
}

}  // namespace ackboard
