// Publishes jobs to a RabbitMQ queue, which the consumer reads through a proxy.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct RabbitMq {
  static constexpr std::array kOptions{
      OptionSpec{"queue", "NAME", "Publish payments to this RabbitMQ queue",
                 "The RabbitMQ queue that your worker reads. Set either this or webhook."},
      OptionSpec{"task", "NAME", "Send each payment as this Celery task, with --payload as its arguments",
                 "The name of a Celery task to send to the queue. The payload is its arguments."},
      OptionSpec{"broker", "URL", "Use this amqp:// or kafka:// broker (default: start a temporary one)",
                 "The URL of a test RabbitMQ or Kafka. By default, Ackboard starts a temporary one.",
                 OptionSpec::Scope::local}};
  static constexpr std::array kSupport{SourceSupport{
      .option = "queue",
      .properties = {SourceProperty::pulls_work, SourceProperty::duplicates_in_second_process,
                     SourceProperty::has_inferred_board, SourceProperty::has_message_properties},
      .publishes_to = ServiceId::amqp}};
  static const SourceKind kKind;
};

}  // namespace ackboard::trial
