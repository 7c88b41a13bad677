// Invokes a Lambda function with batches of SQS messages, through the Lambda Runtime API.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct Lambda {
  static constexpr std::array kOptions{
      OptionSpec{"lambda", "MODULE.HANDLER", "Invoke this Lambda handler with SQS batches",
                 "The Lambda handler to invoke with SQS batches, such as app.handler. Python and Node need "
                 "no command."},
      OptionSpec{"function", "NAME=VALUE",
                 "Set Lambda's Runtime, Timeout, BatchSize or ReportBatchItemFailures (repeatable)",
                 "The Lambda settings Runtime, Timeout (in seconds), BatchSize and ReportBatchItemFailures.",
                 OptionSpec::Scope::portable, OptionSpec::Form::pairs}};
  static const SourceKind kKind;
};

}  // namespace ackboard::trial
