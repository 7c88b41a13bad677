// Finds the customer in a payload by the names of its fields, so that two payments can share one.
#pragma once

#include <expected>

#include "try/core/history.hpp"

namespace ackboard::trial {

// Puts the job's account into a JSON text that was made for the job. Without an account, nothing changes.
// `field` names a member that belongs to the account, besides those whose names say so.
std::string with_account(const std::string& json, const Job& job, const std::string& field);
// Whether a payload's template has an account, and still tells two payments apart if they share it.
bool can_relate(const std::string& payload, bool has_event_id, const std::string& field = "");
// Fails if payments cannot share the field that --account names.
std::expected<void, std::string> check_account_field(const std::string& payload, const std::string& field);
// Whether a provider operation creates or changes the account, and moves no money.
bool is_account_operation(const std::string& operation);

}  // namespace ackboard::trial
