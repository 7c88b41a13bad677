// A proxy in front of a local emulator of AWS. It compares DynamoDB's tables, and counts what is published.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct Aws {
  static constexpr std::array kOptions{OptionSpec{
      "emulator", "http://...", "A local emulator of SQS, DynamoDB, SNS and EventBridge, such as moto",
      "The URL of a local AWS emulator, such as moto. With `sqs`, the default is $AWS_ENDPOINT_URL.",
      OptionSpec::Scope::local}};
  static const ServiceKind kKind;
};

}  // namespace ackboard::trial
