// Reads Kafka's messages from a connection.
#pragma once

#include "try/core/net/address.hpp"
#include "try/sources/kafka/kafka_wire.hpp"

namespace ackboard::trial::kafka {

// Returns nothing at the end of the stream. Throws Malformed or LimitExceeded.
inline Task<std::optional<std::string>> read_message(tcp::socket& socket, std::string& buffer) {
  for (;;) {
    std::optional<std::string> message = take_message(buffer);
    if (message) co_return message;
    const bool has_more = co_await read_more(socket, buffer);
    if (!has_more) co_return std::nullopt;
  }
}

}  // namespace ackboard::trial::kafka
