// Forwards one connection of --proxy. Each request and each response passes through the injector.
#pragma once

#include "try/services/proxy/proxy_protocol.hpp"

namespace ackboard::trial {

// `first_bytes` is empty for a new connection. Unless the server's protocol is known, the forwarder asks
// again when the consumer has sent something.
using ProtocolChooser = std::function<std::unique_ptr<ProxyProtocol>(std::string_view first_bytes)>;

class ProxyForwarder : private ServiceContext {
 public:
  explicit ProxyForwarder(const ServiceContext& context) : ServiceContext(context) {}

  Task<> serve(ConnectionPointer client, ProxiedServer* target, ProtocolChooser choose);

 private:
  struct Link;
  using LinkPointer = std::shared_ptr<Link>;

  Task<bool> pass(MomentKind point, ProxyRequest request, ConnectionPointer client);
  Task<bool> forward_request(LinkPointer link, std::string bytes);
  Task<> forward_requests(LinkPointer link);
  Task<> forward_responses(LinkPointer link);
};

}  // namespace ackboard::trial
