#include "try/core/guess/operations.hpp"

#include <algorithm>

#include "try/core/guess/account_fields.hpp"

namespace ackboard::trial {

std::vector<std::string> operations_of(const Run& fault_free, const CompareRule& rule) {
  std::vector<std::string> operations;
  for (const Job& job : fault_free.jobs) {
    for (const auto& each : job.charges) {
      const std::string& operation = each.first;
      const bool is_cached =
          !fault_free.jobs.back().charges.contains(operation) && !is_payment_operation(operation);
      // "not *" is about the stores.
      const bool is_excluded = std::ranges::any_of(rule.entries(), [&](const CompareRule::Entry& entry) {
        return !entry.is_compared && entry.pattern.find('/') != std::string::npos && entry.matches(operation);
      });
      if (!is_cached && !is_excluded && std::ranges::count(operations, operation) == 0)
        operations.push_back(operation);
    }
  }
  return operations;
}

bool reverses_charge(const std::string& operation) {
  return std::ranges::any_of(std::array{"refund", "cancel", "void", "revers"},
                             [&](const char* word) { return operation.find(word) != std::string::npos; });
}

bool is_payment_operation(const std::string& operation) {
  if (const std::size_t path = operation.find('/'); path != 0 && path != operation.npos)  // after a host
    return !words_in(operation.substr(path)).empty() && is_payment_operation(operation.substr(path));
  return words_in(operation).empty() || names_asset(operation) ||
         has_word(operation,
                  " charge pay payment transfer refund capture order invoice invoiceitem checkout "
                  "transaction subscription bill billing ");
}

bool is_charge(const std::string& operation) {
  return is_payment_operation(operation) && !is_api_operation(operation) &&
         !has_word(operation, " transfer payout ");
}

std::string charge_verb(const History& history, const std::string& operation) {
  const bool is_only = history.baseline.operations.size() == 1 && is_charge(operation);
  return is_only ? "charged" : "sent to " + operation;
}

std::string terms_text(const Values& terms) {
  std::string text;
  for (const auto& [name, value] : terms)
    text.append(text.empty() ? "" : ", ").append(name).append(" ").append(value);
  return text;
}

}  // namespace ackboard::trial
