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
                 "Whether the command is a scheduled job: one that exits, or with every one that has its own "
                 "timer. Then setup creates the work that is due.",
                 OptionSpec::Scope::portable, OptionSpec::Form::flag},
      OptionSpec{
          "every", "TIME",
          "The period of --cron or of its timer, such as 1d: the run after a fault comes that much later",
          "The period of a scheduled job, such as 1d. The run after a fault comes that much later."}
          .only_for_source()};
  static constexpr std::array kSupport{
      SourceSupport{.option = "cron",
                    .properties = {SourceProperty::claims_with_any_write, SourceProperty::pulls_work,
                                   SourceProperty::duplicates_in_second_process,
                                   SourceProperty::finds_due_work, SourceProperty::exits_after_work},
                    .supported = {Feature::schedule},
                    .needless = {Feature::race_within, Feature::rival, Feature::next_day,
                                 Feature::older_event, Feature::replay, Feature::sequence, Feature::republish,
                                 Feature::batch, Feature::batch_twin, Feature::unreadable, Feature::expiry},
                    .limits = {Feature::long_outage, Feature::decline, Feature::race, Feature::shutdown,
                               Feature::related, Feature::burst}}};
  static const SourceKind kKind;
};

}  // namespace ackboard::trial
