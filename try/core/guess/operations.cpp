#include "try/core/guess/operations.hpp"

#include <algorithm>

#include "try/core/compare/account.hpp"
#include "try/core/compare/mails.hpp"
#include "try/core/guess/account_fields.hpp"
#include "try/core/guess/expected_state.hpp"

namespace ackboard::trial {
namespace {

using Executions = std::vector<Values>;

Executions executions_of(const Job& job, const std::string& operation) {
  return job.charges.contains(operation) ? job.charges.at(operation) : Executions();
}

std::multiset<std::string> values_of_term(const Job& job, const std::string& operation,
                                          const std::string& term) {
  std::multiset<std::string> values;
  for (const Values& terms : executions_of(job, operation))
    values.insert(terms.contains(term) ? terms.at(term) : "");
  return values;
}

// The sorted executions of these jobs, without the terms that are not compared.
Executions compared_executions(const History& history, const std::vector<const Job*>& jobs,
                               const std::string& operation) {
  const std::vector<Job>& usual = history.fault_free().jobs;
  const auto is_ignored = [&](const auto& term) {
    if (history.baseline.stores && !history.baseline.stores->rule.says(operation, term.first).value_or(true))
      return true;
    return std::ranges::any_of(usual, [&](const Job& each) {
      return values_of_term(each, operation, term.first) !=
             values_of_term(usual.front(), operation, term.first);
    });
  };
  Executions all;
  for (const Job* const job : jobs)
    std::ranges::move(executions_of(*job, operation), std::back_inserter(all));
  for (Values& terms : all) std::erase_if(terms, is_ignored);
  std::sort(all.begin(), all.end());
  return all;
}

Executions only_in(const Executions& these, const Executions& others) {
  Executions rest;
  std::set_difference(these.begin(), these.end(), others.begin(), others.end(), std::back_inserter(rest));
  return rest;
}

// Keeps each execution at most as often as it is expected, and an unexpected one once.
Executions without_repeats(const Executions& actual, const Executions& expected) {
  Executions kept;
  for (const Values& terms : actual) {
    if (std::ranges::count(kept, terms) < std::max<std::ptrdiff_t>(1, std::ranges::count(expected, terms)))
      kept.push_back(terms);
  }
  return kept;
}

OperationDifference wrong_terms(const Executions& actual, const Executions& expected) {
  return {Harm::wrong_charge, 0,
          differing_terms(only_in(actual, expected).at(0), only_in(expected, actual).at(0))};
}

// A later payment of an account may rightly have another price, but not because of a fault.
std::optional<OperationDifference> compare_related(const History& history, const Job& job,
                                                   const std::string& operation) {
  const Run& run = history.runs[job.run];
  if (&job != related_jobs(run).back() || !has_serial_twin(history, run)) return std::nullopt;
  const Executions actual = compared_executions(history, related_jobs(run), operation),
                   serial =
                       compared_executions(history, related_jobs(history.runs[run.reference]), operation);
  return actual == serial || actual.size() != serial.size() ? std::nullopt
                                                            : std::optional(wrong_terms(actual, serial));
}

// An older event may have an operation of its own, with other terms, such as a partial refund.
bool is_as_in_natural_order(const History& history, const Job& job, const std::string& operation,
                            const Executions& actual) {
  const Run &run = history.runs[job.run], &natural = history.runs[run.reference];
  return run.reference != 0 && !run.account && job.number <= natural.jobs.size() && actual.size() > 1 &&
         std::ranges::adjacent_find(actual) == actual.end() &&
         actual == compared_executions(history, {&natural.jobs[job.number - 1]}, operation);
}

}  // namespace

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

std::vector<std::string> unexpected_operations(const History& history, const Job& job) {
  if (job.charges == history.fault_free().jobs.front().charges) return {};
  Run alone;
  alone.jobs.emplace_back().charges = job.charges;
  std::vector<std::string> unexpected =
      operations_of(alone, history.baseline.stores ? history.baseline.stores->rule : CompareRule());
  std::erase_if(unexpected, [&](const std::string& operation) {
    return std::ranges::any_of(history.fault_free().jobs,
                               [&](const Job& usual) { return usual.charges.contains(operation); });
  });
  return unexpected;
}

std::vector<Values> expected_terms(const History& history, const std::string& operation) {
  return compared_executions(history, {&history.fault_free().jobs.front()}, operation);
}

std::optional<OperationDifference> compare_operation(const History& history, const Job& job,
                                                     const std::string& operation) {
  if (job.account == 0 && job.charges == history.fault_free().jobs.front().charges) return std::nullopt;
  const Run& run = history.runs[job.run];
  const Executions expected = expected_terms(history, operation);
  Executions actual = compared_executions(history, {&job}, operation);
  if (may_repeat_request(history, job, operation)) actual = without_repeats(actual, expected);
  if (job.account != 0) {
    if (is_account_operation(operation)) return std::nullopt;
    // A request that names only the customer may have been counted for the wrong payment.
    const std::vector<const Job*> related = related_jobs(run);
    if (compared_executions(history, related, operation).size() == related.size() * expected.size())
      return compare_related(history, job, operation);
  }
  if (actual.size() < expected.size()) {
    if (!run.owes(job)) return std::nullopt;
    return OperationDifference{Harm::missing_charge, 0,
                               expected.size() > 1 ? terms_text(only_in(expected, actual).front()) : ""};
  }
  if (actual == expected || is_preparation(operation, history.baseline.operations) ||
      is_as_in_natural_order(history, job, operation, actual))
    return std::nullopt;
  if (actual.size() == expected.size())
    return job.account != 0 ? std::nullopt : std::optional(wrong_terms(actual, expected));
  if (expected.size() == 1)
    return OperationDifference{Harm::duplicate_charge, static_cast<std::uint32_t>(actual.size())};
  const Values extra = only_in(actual, expected).front();
  return OperationDifference{Harm::duplicate_charge,
                             std::max(2U, static_cast<std::uint32_t>(std::ranges::count(actual, extra))),
                             terms_text(extra)};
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

std::string differing_terms(Values wrong, Values right) {
  for (const auto& term : wrong) right.emplace(term.first, "none");
  std::string text;
  for (const auto& [name, value] : right) {
    const std::string& sent = wrong.emplace(name, "none").first->second;
    if (sent != value)
      text.append(text.empty() ? "" : ", ")
          .append(name)
          .append(" ")
          .append(sent)
          .append(" instead of ")
          .append(value);
  }
  return text;
}

std::string terms_text(const Values& terms) {
  std::string text;
  for (const auto& [name, value] : terms)
    text.append(text.empty() ? "" : ", ").append(name).append(" ").append(value);
  return text;
}

}  // namespace ackboard::trial
