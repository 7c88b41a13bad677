// Candidate changes to a claim, such as a Redis SET NX guard.
#include "io/text/say.hpp"
#include "io/text/unit_text.hpp"
#include "verdict/repair/kinds/all.hpp"
#include "verdict/repair/kinds/steps.hpp"

namespace ackboard {
namespace {

void remove_claim(Handler& handler) {
  extract_step(handler, "claim");
  extract_step(handler, "complete");
}

void use_claim_as_lock(Handler& handler, Duration ttl) {
  if (!has_job_claim(handler)) return;
  set_option(handler, "claim", "ttl", ttl);
  set_option(handler, "claim", "on_busy", {}, "requeue");
  set_option(handler, "claim", "release", {}, "on_failure_if_owner");
  move_to_end(handler, "complete");
  move_to_end(handler, "ack");
}

}  // namespace

void propose_claim_replacement(Proposals& proposals) {
  if (!has_job_claim(proposals.handler()) || !has_step(proposals.handler(), StepRole::applies)) return;
  proposals.change_handler(
      "transaction", kDuplicated | kUnapplied,
      [database = database_to_name(proposals)](Handler& handler) {
        remove_claim(handler);
        deduplicate_in_transaction(handler, database);
      },
      later("replace the claim with a deduplication table that is written in the same transaction as the "
            "effect, so that a redelivery finds both or neither."));
}

void propose_for_claim(Proposals& proposals) {
  for (const Duration ttl : {Duration{2min}, Duration{30s}, Duration{5s}}) {
    proposals.change_handler(
        "lock", kDuplicated | kUnapplied, [ttl](Handler& handler) { use_claim_as_lock(handler, ttl); },
        later("use the claim as a lock that expires after {1}, fails a copy that finds it, is released on "
              "failure and is completed after the work, so that only finished jobs are skipped."),
        exact_text(ttl));
  }
  proposals.change_handler(
      "complete", kDuplicated, [](Handler& handler) { set_option(handler, "complete", "ttl", kEndless); },
      later(
          "keep each completed key for as long as a duplicate can arrive, so that a late copy is skipped."));
  proposals.change_handler("no claim", kUnapplied | kReordered | kTooSlow, remove_claim,
                           later("remove the claim, so that a retry is not turned away by a claim that a "
                                 "failed attempt left behind."));
}

}  // namespace ackboard
