// Turns a captured message into a template, so that each payment gets IDs of its own.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

// Replaces the IDs that --id names with placeholders: in --payload, in --older, and in the options that are
// filled in for each payment. Clears --id, and returns an error.
std::string expand_captured_ids(TrialOptions& options);

// Braces in a captured message, as in the route /orders/{id}, are no placeholders.
std::string with_literal_braces(std::string text);

// Returns an error if --payload or --older is the same for all payments.
std::string missing_id_error(const TrialOptions& options);

}  // namespace ackboard::trial
