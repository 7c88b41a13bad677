#include "try/sources/unsupported.hpp"

#include <array>
#include <boost/algorithm/string/case_conv.hpp>
#include <expected>

#include "try/core/net/address.hpp"

namespace ackboard::trial {
namespace {

struct OtherBroker {
  std::string_view name, scheme;  // a scheme may go on, as in "pulsar+ssl"
  int port = 0;
};

constexpr std::array kOtherBrokers{OtherBroker{"Kafka", "kafka", 9092},
                                   OtherBroker{"Kafka", "plaintext"},
                                   OtherBroker{"Kafka", "sasl_"},
                                   OtherBroker{"NATS", "nats", 4222},
                                   OtherBroker{"Pulsar", "pulsar", 6650},
                                   OtherBroker{"MQTT", "mqtt", 1883},
                                   OtherBroker{"STOMP", "stomp", 61613},
                                   OtherBroker{"Azure Service Bus", "sb"},
                                   OtherBroker{"Google Pub/Sub", "gcppubsub"}};

// A port decides only where there is no scheme.
std::string_view other_broker_at(const std::string& address) {
  const Url url(address.find("://") == address.npos ? "://" + address.substr(0, address.find(',')) : address);
  for (const OtherBroker& broker : kOtherBrokers) {
    if (url.scheme.empty() ? broker.port != 0 && url.port == broker.port
                           : boost::to_lower_copy(url.scheme).starts_with(broker.scheme))
      return broker.name;
  }
  return {};
}

}  // namespace

std::expected<void, std::string> check_supported_addresses(const TrialOptions& options) {
  const auto error = [](std::string_view name) -> std::string {
    if (name == "Kafka")
      return "Kafka is not supported by this option: use --kafka TOPIC --broker kafka://HOST:PORT";
    if (name == "Google Pub/Sub")
      return "Google Pub/Sub is not supported by this option. For a push subscription, use --webhook with "
             "--payload";
    return std::string(name) +
           " is not supported by this option. Put its server behind --proxy NAME=HOST:PORT, add each payment "
           "with --enqueue COMMAND, and list the open ones with --unfinished COMMAND";
  };
  const SourceKind& source = source_of(options);
  std::vector<std::string_view> addresses{"broker", "emulator"};
  if (!source_has(source, SourceProperty::adds_by_command)) addresses.push_back(source.selector.name);
  for (const std::string_view option : addresses) {
    const std::string_view name = other_broker_at(options.setting(option));
    if (!name.empty() && name != source.sender.title) return std::unexpected(error(name));
  }
  // Kafka tells its clients the brokers' own addresses, so they would bypass a proxy.
  for (const auto& [name, address] : options.pairs("proxy")) {
    if (other_broker_at(address) == "Kafka") return std::unexpected(error("Kafka"));
  }
  for (const std::string option : {"broker", "queue"}) {
    const Url url(options.setting(option));
    if (url.scheme.starts_with("redis") || url.scheme.starts_with("postgres"))
      return std::unexpected("a queue in Redis or PostgreSQL is not supported by --" + option +
                             ": use --enqueue");
    if (url.scheme == "sqs" || url.host.starts_with("sqs."))
      return std::unexpected("SQS is not supported by --" + option +
                             ": use --sqs NAME with a local emulator");
  }
  return {};
}

}  // namespace ackboard::trial
