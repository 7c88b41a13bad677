// A program that finds its own work and runs to its end, such as a billing run. --setup makes a payment due.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct Cron {
  static constexpr std::array kOptions{OptionSpec{
      "cron", "", "Test a scheduled job that runs to its end; --setup creates the work that is due",
      "Whether the command is a scheduled job that runs to its end. Then setup creates the work that is due.",
      OptionSpec::Scope::portable, OptionSpec::Form::flag}};
  static const SourceKind kKind;
};

}  // namespace ackboard::trial
