#include "try/services/mock/key_notes.hpp"

#include "io/text/unit_text.hpp"
#include "try/core/compare/runs.hpp"

namespace ackboard::trial {
namespace {

std::string ignored_key_note(const ApiCall& call) {
  const bool has_place = call.rules.has_keys == true && call.rules.key_places;
  return "The request to " + call.operation + " has " + call.ignored_key + ", which that API ignores. " +
         (has_place ? "Its idempotency key is " + key_place_text(call.rules.key_places->front()) + "."
                    : "It has no idempotency key for this request.");
}

void warn_of_expiry(const TrialContext& trial, const ApiCall& call) {
  const SourceKind& source = source_of(trial.options);
  const std::chrono::hours window(trial.options.setting("shopify").empty() ? source.retry_hours
                                                                           : kShopifyRetryHours);
  if (!call.rules.key_lifetime || *call.rules.key_lifetime > window) return;
  const std::string lifetime =
      exact_text(Quantity::duration, std::chrono::nanoseconds(*call.rules.key_lifetime).count());
  trial.traits.notes.insert("Only its key stops a repeat of " + call.operation +
                            " for a finished payment, and that key may expire after " + lifetime + ". " +
                            std::string(source.retry_window) +
                            " Record each finished payment, and check that record before the request.");
}

}  // namespace

void add_key_notes(const TrialContext& trial, const Job& job, const ApiCall& call,
                   const ProviderAnswer& answer) {
  const Run& run = trial.history.runs.at(job.run);
  if (answer.is_for_other_route && run.is_baseline())
    trial.traits.doubts["the request to " + call.operation +
                        " was not executed, because another operation had used its idempotency key"] =
        "Give each operation a key of its own. At this API, a key is unique in the whole account.";
  if (call.effect == ApiEffect::idempotent || call.request.method == "DELETE") return;
  if (!call.ignored_key.empty() && run.is_baseline()) trial.traits.notes.insert(ignored_key_note(call));
  const bool is_stopped_by_key = answer.is_replay || answer.is_key_reused;
  if (is_stopped_by_key && !call.guessed_key.empty())
    trial.traits.assumptions["deduplicates:" + call.host.name] = {
        call.host.name + " deduplicates requests by " + call.guessed_key,
        R"(Check that API's documentation, and set "idempotency_keys" to true or false in its response file, as in --mock ')" +
            call.host.name + R"(={"idempotency_keys": true}'.)"};
  // An object in the path keeps its state for good, and so refuses the repeat without any key.
  const bool has_other_guard = call.request.sets || call.rules.unique.value_or("").starts_with("{path.") ||
                               (call.host.is_provider() && !call.appends && !answer.id.empty() &&
                                call.request.path.find(answer.id) != std::string::npos);
  if ((is_stopped_by_key || answer.is_duplicate) && !has_other_guard && run.hits > 0 &&
      repeats_finished_job(trial.history, run))
    warn_of_expiry(trial, call);
}

}  // namespace ackboard::trial
