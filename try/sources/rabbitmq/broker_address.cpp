#include "try/sources/rabbitmq/broker_address.hpp"

#include <cctype>
#include <cstdlib>

#include "try/core/url.hpp"

namespace ackboard::trial {
namespace {

std::string escaped(std::string_view text) {
  constexpr std::string_view kHexDigits = "0123456789ABCDEF";
  std::string url;
  for (const char character : text) {
    const auto code = static_cast<unsigned char>(character);
    const bool is_plain = std::isalnum(code) != 0 || character == '-' || character == '_' || character == '.';
    if (is_plain) {
      url += character;
    } else {
      url += {'%', kHexDigits[code >> 4U], kHexDigits[code & 15U]};
    }
  }
  return url;
}

}  // namespace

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
  return "amqp://" + escaped(broker.user) + ":" + escaped(broker.password) +
         "@127.0.0.1:" + std::to_string(port) + "/" + escaped(broker.virtual_host) + broker.query;
}

std::string broker_address_error(std::string_view url) {
  if (read_broker_address(url)) return "";
  return url.starts_with("amqps://")
             ? "Ackboard cannot proxy TLS: use amqp:// and the broker's unencrypted port, usually 5672"
             : "the broker URL must have the form amqp://USER:PASSWORD@127.0.0.1:PORT/VIRTUAL-HOST";
}

}  // namespace ackboard::trial
