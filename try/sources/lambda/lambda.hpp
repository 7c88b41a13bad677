// Invokes a Lambda function through the Lambda Runtime API, with the events and retries of its trigger.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct TrialOptions;

struct Lambda {
  static constexpr std::array kOptions{
      OptionSpec{"lambda", "MODULE.HANDLER", "Invoke this Lambda handler",
                 "The Lambda handler to invoke, such as app.handler. Python and Node need "
                 "no command."},
      OptionSpec{
          "trigger", "NAME", "Lambda's trigger: sqs (default), sns, eventbridge, rest-api or http-api",
          "What invokes the Lambda handler: sqs, sns, eventbridge, or API Gateway's rest-api or http-api."},
      OptionSpec{"function", "NAME=VALUE",
                 "Set Lambda's Runtime, Timeout, BatchSize or another setting (repeatable)",
                 "The Lambda settings Runtime, Timeout (in seconds), BatchSize, ReportBatchItemFailures and "
                 "MaximumRetryAttempts.",
                 OptionSpec::Scope::portable, OptionSpec::Form::pairs}};
  static const SourceKind kKind;
  // kKind, with the advice and the limits that fit --trigger.
  static const SourceKind& kind_for_trigger(const TrialOptions& options);
};

}  // namespace ackboard::trial
