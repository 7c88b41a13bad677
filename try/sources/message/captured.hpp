// Turns a captured message into a template, so that each payment gets IDs of its own.
#pragma once

#include <expected>

#include "try/trial.hpp"

namespace ackboard::trial {

// Replaces the IDs that --id names with placeholders: in --payload, in --older, and in the options that are
// filled in for each payment. Clears --id.
std::expected<void, std::string> expand_captured_ids(TrialOptions& options);

// Braces in a captured message, as in the route /orders/{id}, are no placeholders.
std::string with_literal_braces(std::string text);

// Fails if --payload or --older is the same for all payments.
std::expected<void, std::string> check_payment_ids(const TrialOptions& options);

}  // namespace ackboard::trial
