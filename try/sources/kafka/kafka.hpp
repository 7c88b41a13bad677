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
                 "number of partitions."}
          .only_for_source()};
  static constexpr std::array kSupport{SourceSupport{
      .option = "kafka",
      .properties = {SourceProperty::retries_in_consumer, SourceProperty::pulls_work,
                     SourceProperty::duplicates_in_second_process, SourceProperty::has_message_properties},
      .supported = {Feature::consumer_group, Feature::batch_twin},
      .gaps = {Feature::rival}}};
  static const SourceKind kKind;
};

}  // namespace ackboard::trial
