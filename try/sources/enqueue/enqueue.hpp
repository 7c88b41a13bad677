// A queue that lives in a proxied store, such as BullMQ in Redis. The user's commands add jobs and list them.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct Enqueue {
  static constexpr std::array kOptions{
      OptionSpec{"enqueue", "COMMAND", "Shell command that adds payment {id} to a queue in a proxied store",
                 "A shell command that adds one payment to your queue. It gets {id}, {number} and {uuid} "
                 "substituted, and the payload in $PAYLOAD."},
      OptionSpec{
          "unfinished", "COMMAND",
          "Shell command that prints the payments that this queue still holds (default: read its store)",
          "A shell command that prints the IDs or payloads of all jobs that are waiting, delayed or "
          "active. Without it, Ackboard reads the queue's keys or tables."},
      OptionSpec{
          "enqueue-stdin", "",
          "Start --enqueue once; it reads one ID from each line of its input, and prints the line back",
          "Starts the command of enqueue only once. Each line of its input is a payment's ID, or the "
          "payload if you set one. It must print that line after it has added the job.",
          OptionSpec::Scope::portable, OptionSpec::Form::flag}
          .only_for_source()};
  static constexpr std::array kSupport{SourceSupport{
      .option = "enqueue",
      .properties = {SourceProperty::hides_deliveries, SourceProperty::adds_by_command,
                     SourceProperty::retries_in_consumer, SourceProperty::pulls_work,
                     SourceProperty::duplicates_in_second_process, SourceProperty::carries_only_text},
      .gaps = {Feature::unreadable}}};
  static const SourceKind kKind;
};

}  // namespace ackboard::trial
