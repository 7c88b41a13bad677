// Compares a payment's operations at the provider, with their amounts, currencies and recipients, with those
// of the fault-free run.
#pragma once

#include "try/core/guess/names.hpp"
#include "try/core/history.hpp"

namespace ackboard::trial {

// The operations that every payment must have. One that only the first payment of a process makes, and that
// moves no money, is not among them.
std::vector<std::string> operations_of(const Run& fault_free, const CompareRule& rule);
// The job's operations that no fault-free run has, and that --compare does not exclude.
std::vector<std::string> unexpected_operations(const History& history, const Job& job);
// The terms of each execution, without those that differ between payments.
std::vector<Values> expected_terms(const History& history, const std::string& operation);

struct OperationDifference {
  Harm harm;
  std::uint32_t times = 0;  // of a duplicate
  std::string values{};     // "amount 999 instead of 499"
};
std::optional<OperationDifference> compare_operation(const History& history, const Job& job,
                                                     const std::string& operation);

bool reverses_charge(const std::string& operation);
// False for a request to another kind of API, such as a comment on an issue.
bool is_payment_operation(const std::string& operation);
// Whether a sentence may call the operation a charge.
bool is_charge(const std::string& operation);
// "charged", or "sent to /v1/transfers".
std::string charge_verb(const History& history, const std::string& operation);
// "amount 999, currency usd".
std::string terms_text(const Values& terms);
// "amount 999 instead of 499".
std::string differing_terms(Values wrong, Values right);

}  // namespace ackboard::trial
