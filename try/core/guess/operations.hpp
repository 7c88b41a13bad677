// What the name of an operation at the provider says about it.
#pragma once

#include "try/core/guess/names.hpp"
#include "try/core/history.hpp"

namespace ackboard::trial {

// The operations that every payment must have. One that only the first payment of a process makes, and that
// moves no money, is not among them.
std::vector<std::string> operations_of(const Run& fault_free, const CompareRule& rule);

bool reverses_charge(const std::string& operation);
// False for a request to another kind of API, such as a comment on an issue.
bool is_payment_operation(const std::string& operation);
// Whether a sentence may call the operation a charge.
bool is_charge(const std::string& operation);
// "charged", or "sent to /v1/transfers".
std::string charge_verb(const History& history, const std::string& operation);
// "amount 999, currency usd".
std::string terms_text(const Values& terms);

}  // namespace ackboard::trial
