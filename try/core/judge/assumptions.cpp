#include "try/core/judge/assumptions.hpp"

#include <algorithm>

#include "try/core/compare/batch_messages.hpp"
#include "try/core/compare/expiring_keys.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/compare/sequence.hpp"
#include "try/core/compare/sibling_events.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/findings.hpp"
#include "try/core/judge/lost_notifications.hpp"
#include "try/core/judge/progress.hpp"
#include "try/core/judge/recovery.hpp"
#include "try/core/judge/refusals.hpp"
#include "try/core/judge/sibling_state.hpp"

namespace ackboard::trial {
namespace {

void assume_batches(const History& history, TrialAssumptions& all) {
  for (const std::string& destination : history.baseline.destinations) {
    const auto has_one = [&](const Run& run) { return has_batch_message(history, run, destination); };
    if (std::ranges::any_of(finished_runs(history), has_one))
      all["batch:" + destination] = {
          "one message to " + destination + " stands for a whole batch",
          "To test that each payment is covered, put the payments' IDs into the message."};
  }
}

void assume_untested(const TrialOptions& options, const History& history, TrialAssumptions& all) {
  for (const Run& run : finished_runs(history)) {
    if (run.went_astray) assume_untested_is_safe(run.gap, all);
    if (run.hits == 0 && gap_of(options, history, run) == kUnnamedStepMissed)
      assume_untested_is_safe(kUnnamedStepMissed, all);
  }
  if (history.traits.unattributed_requests > 0)
    all["unnamed requests"] = {"the provider requests that it could not count for any payment are right",
                               "Put the payment's ID into each request."};
  if (history.traits.replica_fails)
    all["one process"] = {"you never run two processes; a second one did not start beside the first",
                          "If you never run two, even during a deployment, add --replicas 1."};
}

// Ackboard cannot end the lifetime of a hash's field, so it asks about each one.
void assume_retry_window(const TrialOptions& options, const History& history, TrialAssumptions& all) {
  const auto assume = [&](const std::string& keys, Millis lifetime, const std::string& result) {
    all["expiry:" + keys] = {"each redelivery comes within " + recovery_text(lifetime) + ", after which " +
                                 keys + " has expired" + result,
                             "Keep each deduplication record for as long as a redelivery can come. " +
                                 std::string(source_of(options).retry_window)};
  };
  for (const Run& run : finished_runs(history)) {
    const std::string keys = keys_beyond_known_retries(history, run);
    if (keys.empty() || gap_of(options, history, run).empty()) continue;
    std::int64_t lifetime_s = 0;
    for (const StorePlace& place : run.expired)
      lifetime_s = std::max(lifetime_s, info_at(history, place).lifetime_s);
    assume(keys, std::chrono::seconds(lifetime_s), " (" + judge_end_state(history, run).finding.found + ")");
  }
  for (const auto& [key, lifetime] : history.traits.expiring_keys) {
    if (key.find(" (field ") != key.npos &&
        lifetime < std::chrono::seconds(history.traits.further.retry_window_s))
      assume(with_ids_named(key, history.fault_free().jobs.back().id), lifetime, "");
  }
}

void assume_superseded(const History& history, TrialAssumptions& all) {
  for (const std::string& place : places_without_superseded(history))
    all["superseded:" + place] = {"a message that is overtaken or absent rightly adds nothing to " + place,
                                  "If each message must have its effect there, count it with --effect."};
}

}  // namespace

TrialAssumptions assumptions_of(const TrialOptions& options, const History& history,
                                const TrialAnswer& answer) {
  TrialAssumptions all = history.traits.assumptions;
  if (ignores_event_types(history))
    all["one event type"] = {
        "your endpoint receives only one type of event; an event of an unrelated type had the effects of a "
        "payment",
        "Check the event's type, or subscribe the endpoint to only that type."};
  assume_batches(history, all);
  assume_untested(options, history, all);
  assume_retry_window(options, history, all);
  assume_superseded(history, all);
  assume_retries(history, *answer.source, all);
  assume_lost_notifications(history, *answer.source, all);
  assume_prevented_effects(history, answer, all);
  return all;
}

}  // namespace ackboard::trial
