// Sends jobs to a queue of a local SQS emulator, which the consumer reads through a proxy at
// $AWS_ENDPOINT_URL.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct Sqs {
  static constexpr std::array kOptions{
      OptionSpec{"sqs", "NAME", "Send payments to this queue of a local SQS emulator",
                 "The SQS queue that your worker reads. Ackboard creates it if it is missing."}};
  static constexpr std::array kSupport{
      SourceSupport{.option = "sqs",
                    .properties = {SourceProperty::pulls_work, SourceProperty::duplicates_in_second_process,
                                   SourceProperty::uses_aws_api, SourceProperty::has_inferred_board,
                                   SourceProperty::carries_only_text}}};
  static const SourceKind kKind;
};

}  // namespace ackboard::trial
