// Sends signed events as a payment provider does, and repeats each one until the endpoint responds with 2xx.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct Webhook {
  static constexpr std::array kOptions{
      OptionSpec{"webhook", "URL", "Send payment events to this path or local URL",
                 "The path (/webhook) or local URL where your endpoint receives events."}};
  static const SourceKind kKind;
};

}  // namespace ackboard::trial
