// Produces jobs to a Kafka topic, which the consumer reads through a proxy at $KAFKA_BOOTSTRAP_SERVERS.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct Kafka {
  static constexpr std::array kOptions{
      OptionSpec{"kafka", "TOPIC", "Produce payments to this Kafka topic",
                 "The Kafka topic that your consumer reads."},
      OptionSpec{"topics", "NAMES", "Create these Kafka topics first: \"receipts, payments:6\"",
                 "Kafka topics to create before your consumer starts, separated by commas. A colon adds the "
                 "number of partitions."}};
  static const SourceKind kKind;
};

}  // namespace ackboard::trial
