// Invokes a Lambda function through the Lambda Runtime API, with the events and retries of its trigger.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct Lambda {
  static constexpr std::array kOptions{
      OptionSpec{"lambda", "MODULE.HANDLER", "Invoke this Lambda handler",
                 "The Lambda handler to invoke, such as app.handler. Python and Node need "
                 "no command."},
      OptionSpec{
          "trigger", "NAME", "Lambda's trigger: sqs (default), sns, eventbridge, rest-api or http-api",
          "What invokes the Lambda handler: sqs, sns, eventbridge, or API Gateway's rest-api or http-api."}
          .only_for_source(),
      OptionSpec{"function", "NAME=VALUE",
                 "Set Lambda's Runtime, Timeout, BatchSize or another setting (repeatable)",
                 "The Lambda settings Runtime, Timeout (in seconds), BatchSize, ReportBatchItemFailures and "
                 "MaximumRetryAttempts.",
                 OptionSpec::Scope::portable, OptionSpec::Form::pairs}
          .only_for_source()};
  static constexpr std::array kSupport{
      SourceSupport{.option = "lambda",
                    .properties = {SourceProperty::pulls_work, SourceProperty::duplicates_in_second_process,
                                   SourceProperty::uses_aws_api, SourceProperty::has_inferred_board,
                                   SourceProperty::has_message_properties},
                    .supported = {Feature::second_event, Feature::batch_twin},
                    .needless = {Feature::race_within, Feature::shutdown}}};
  static const SourceKind kKind;
};

}  // namespace ackboard::trial
