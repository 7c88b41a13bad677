// Turns --sequence into TrialOptions::sequence.
#pragma once

#include <expected>

#include "try/trial.hpp"

namespace ackboard::trial {

// Reads a list of messages. If no option chooses the usual message, the first listed one becomes it.
std::expected<void, std::string> read_sequence(TrialOptions& options);
// Call this once the usual message is a template. It builds a built-in sequence, or checks the listed one.
std::expected<void, std::string> complete_sequence(TrialOptions& options);

// For Traits::optional_messages.
std::map<Form, std::string> optional_messages(const TrialOptions& options);
// A consumer may reject the usual message until an earlier one has come. The sequence's first message can
// then take its place.
bool has_message_before_usual(const TrialOptions& options);
void make_first_message_usual(TrialOptions& options);

}  // namespace ackboard::trial
