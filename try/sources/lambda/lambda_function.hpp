// The settings of a function, the command of its runtime, and the meaning of its response.
#pragma once

#include <expected>

#include "try/trial.hpp"

namespace ackboard::trial {

struct LambdaFunction {
  explicit LambdaFunction(const TrialOptions& options);

  // The IDs in `batch` that SQS delivers again after this response.
  [[nodiscard]] std::set<std::string> failures_in(const std::string& response,
                                                  const std::set<std::string>& batch) const;

  std::uint32_t timeout_seconds = 10, batch_size = 10, retries = 2;
  bool reports_failures = true;
  bool states_reporting = false;  // --function has that setting
  std::string runtime;            // AWS's identifier, such as nodejs24.x, or empty
  std::string error;              // in --function
};

// Makes the command start a built-in runtime, if it is empty or only an interpreter.
std::expected<void, std::string> choose_lambda_runtime(TrialOptions& options);

}  // namespace ackboard::trial
