// A mail server that counts the mails of each payment and delivers none.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct Smtp {
  static constexpr std::array kOptions{
      OptionSpec{"smtp", "", "Count mails at a mock mail server, at $SMTP_HOST and $SMTP_PORT",
                 "Whether Ackboard provides a mail server that counts mails and can fail.",
                 OptionSpec::Scope::portable, OptionSpec::Form::flag}};
  static const ServiceKind kKind;
};

}  // namespace ackboard::trial
