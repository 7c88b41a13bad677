// A program that finds its own work, such as a billing run. It exits after each run, or has its own timer.
// --setup makes a payment due.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct Cron {
  static constexpr std::array kOptions{
      OptionSpec{"cron", "",
                 "Test a scheduled job that exits, or with --every one that has its own timer; --setup "
                 "creates the work that is due",
                 "Whether the command is a scheduled job that runs to its end. Then setup creates the work "
                 "that is due.",
                 OptionSpec::Scope::portable, OptionSpec::Form::flag},
      OptionSpec{
          "every", "TIME",
          "The period of --cron or of its timer, such as 1d: the run after a fault comes that much later",
          "The period of a scheduled job, such as 1d. The run after a fault comes that much later."}};
  static const SourceKind kKind;
};

}  // namespace ackboard::trial
