#include "try/sources/rabbitmq/broker_address.hpp"

#include <cstdlib>
#include <expected>

#include "io/text/percent_coding.hpp"
#include "try/core/url.hpp"

namespace ackboard::trial {

std::optional<BrokerAddress> read_broker_address(std::string_view text) {
  const Url url(text);
  if (url.scheme != "amqp" || url.has_bad_port()) return std::nullopt;
  BrokerAddress broker;
  const std::string path = url.rest.substr(0, url.rest.find('?'));
  if (path.size() > 1) broker.virtual_host = percent_decoded(path.substr(1));
  broker.query = url.rest.substr(path.size());
  if (!url.credentials.empty()) {
    const std::string who = url.credentials.substr(0, url.credentials.size() - 1);
    broker.user = percent_decoded(who.substr(0, who.find(':')));
    if (who.find(':') != who.npos) broker.password = percent_decoded(who.substr(who.find(':') + 1));
  }
  if (url.port) broker.port = static_cast<std::uint16_t>(*url.port);
  if (!url.host.empty()) broker.host = url.host;
  return broker;
}

std::string url_through(const BrokerAddress& broker, std::uint16_t port) {
  return "amqp://" + percent_encoded(broker.user) + ":" + percent_encoded(broker.password) +
         "@127.0.0.1:" + std::to_string(port) + "/" + percent_encoded(broker.virtual_host) + broker.query;
}

std::expected<void, std::string> check_broker_address(std::string_view url) {
  if (read_broker_address(url)) return {};
  return std::unexpected(
      url.starts_with("amqps://")
          ? "Ackboard cannot proxy TLS: use amqp:// and the broker's unencrypted port, usually 5672"
          : "the broker URL must have the form amqp://USER:PASSWORD@127.0.0.1:PORT/VIRTUAL-HOST");
}

}  // namespace ackboard::trial
