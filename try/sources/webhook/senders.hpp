// The webhook senders that have an option of their own, such as --github.
#pragma once

#include <expected>
#include <span>

#include "try/core/history.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

struct SenderEvent {
  std::string_view name;  // the start of the event's name
  std::string_view id;    // the default of --id for a captured event
  std::string_view body;  // the default of --payload, if any; {action} is the part of the name after a dot
};

struct NamedSender {
  std::string_view option, example;
  std::string_view headers;  // in the form of --headers; {event} is the name up to a dot
  std::span<const SenderEvent> events;
  std::span<const char* const> secret_variables;
  std::string_view title;
  Millis timeout;  // for a response
};

// Returns nullptr if no option selects a sender.
const NamedSender* sender_of(const TrialOptions& options);
// The sender's headers for the event that its option names.
std::string headers_of(const NamedSender& sender, const TrialOptions& options);
// Sets the variables from which the sender's SDKs and samples read the secret.
void add_secret_variables(const TrialOptions& options, std::map<std::string, std::string>& variables);
// How long the sender waits for a response. Stripe publishes no such time.
Millis response_timeout(const TrialOptions& options);
// For the response of a warm process in a run without faults. Records a loss if the sender has given up.
void check_response_time(const TrialOptions& options, History& history, const Job& job, Millis time);
// Adds a question if the sender, unlike Ackboard, never redelivers.
void assume_redelivery(const TrialOptions& options, TrialAssumptions& assumptions);
// Supplies the sender's default for --payload or --id.
std::expected<void, std::string> expand_sender(TrialOptions& options);

}  // namespace ackboard::trial
