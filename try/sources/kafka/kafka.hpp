// Produces jobs to a Kafka topic, which the consumer reads through a proxy at $KAFKA_BOOTSTRAP_SERVERS.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct Kafka {
  static constexpr std::array kOptions{OptionSpec{"kafka", "TOPIC", "Produce payments to this Kafka topic",
                                                  "The Kafka topic that your consumer reads."}};
  static const SourceKind kKind;
};

}  // namespace ackboard::trial
