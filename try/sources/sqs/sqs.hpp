// Sends jobs to a queue of a local SQS emulator, which the consumer reads through a proxy at
// $AWS_ENDPOINT_URL.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct Sqs {
  static constexpr std::array kOptions{
      OptionSpec{"sqs", "NAME", "Send payments to this queue of a local SQS emulator",
                 "The SQS queue that your worker reads. Ackboard creates it if it is missing."},
      OptionSpec{"emulator", "http://...", "The SQS emulator, such as moto (default: $AWS_ENDPOINT_URL)",
                 "The URL of a local SQS emulator, such as moto. The default is $AWS_ENDPOINT_URL.",
                 OptionSpec::Scope::local}};
  static const SourceKind kKind;
};

}  // namespace ackboard::trial
