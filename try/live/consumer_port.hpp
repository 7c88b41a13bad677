// Connects to the port on which the consumer listens.
#pragma once

#include "try/core/net/address.hpp"
#include "try/core/url.hpp"
#include "try/live/ports.hpp"

namespace ackboard::trial {

class ConsumerPort {
 public:
  // Fails the trial if --webhook names a remote host that is not allowed.
  ConsumerPort(const TrialContext& context, const Ports& ports) : loop_(context.loop), ports_(ports) {
    const Url url(context.options.setting("webhook"));
    if (url.scheme != "http" || is_loopback(url.host) || context.options.setting("start").empty()) return;
    ErrorCode refused;
    hosts_ = {
        asio::ip::make_address(resolve_allowed("the endpoint", url.host, context.options, loop_), refused)};
  }

  // Makes one attempt, and returns null if nothing listens.
  [[nodiscard]] Task<ConnectionPointer> open(ConsumerPointer consumer) const {
    for (const asio::ip::address& host : hosts_) {
      const tcp::endpoint endpoint(host, consumer->port);
      auto connection = std::make_shared<Connection>(loop_, consumer);
      ErrorCode error = ports_.open_inside(connection->socket, endpoint);
      if (!error) co_await connection->socket.async_connect(endpoint, asio::redirect_error(kAwait, error));
      if (error) continue;
      // A container's published port accepts connections, and closes them, before the endpoint listens.
      if (consumer->is_external() && consumer->last_job == nullptr) {
        co_await loop_.sleep(Timeouts::kPoll);
        if (connection->has_hung_up()) continue;
      }
      register_connection(connection);
      co_return connection;
    }
    co_return nullptr;
  }

 private:
  Loop& loop_;
  const Ports& ports_;
  // An endpoint that listens on "localhost" may use either address.
  std::vector<asio::ip::address> hosts_{asio::ip::address_v4::loopback(), asio::ip::address_v6::loopback()};
};

}  // namespace ackboard::trial
