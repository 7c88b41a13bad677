// The address of a RabbitMQ broker, and its form as a URL.
#pragma once

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

namespace ackboard::trial {

struct BrokerAddress {
  std::string user = "guest", password = "guest", host = "127.0.0.1", virtual_host = "/";
  std::uint16_t port = 5672;
  std::string query{};  // for the consumer's client: "?heartbeat=10"
};

// amqp://user:password@host:port/virtual-host; nothing if it is none.
std::optional<BrokerAddress> read_broker_address(std::string_view text);
std::expected<void, std::string> check_broker_address(std::string_view url);
// The same broker at another port of this machine.
std::string url_through(const BrokerAddress& broker, std::uint16_t port);

}  // namespace ackboard::trial
