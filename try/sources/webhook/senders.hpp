// The webhook senders that have an option of their own, such as --github.
#pragma once

#include <expected>
#include <span>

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
};

// Returns nullptr if no option selects a sender.
const NamedSender* sender_of(const TrialOptions& options);
// The sender's headers for the event that its option names.
std::string headers_of(const NamedSender& sender, const TrialOptions& options);
// Sets the variables from which the sender's SDKs and samples read the secret.
void add_secret_variables(const TrialOptions& options, std::map<std::string, std::string>& variables);
// Adds a note if the sender's redeliveries differ from Ackboard's.
void add_sender_notes(const TrialOptions& options, std::set<std::string>& notes);
// Supplies the sender's default for --payload or --id.
std::expected<void, std::string> expand_sender(TrialOptions& options);

}  // namespace ackboard::trial
