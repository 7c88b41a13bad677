#include "try/protection/datagram_sinks.hpp"

#include "try/core/net/address.hpp"

namespace ackboard::trial {

void DatagramSinks::divert(SystemCallWatch& watch, const SystemCall& call, const std::string& denial) {
  using asio::ip::udp;
  try {
    udp::socket route(io_), replacement(io_, call.has_ipv6_socket ? udp::v6() : udp::v4());
    route.connect({unmapped_address(call.server.address()), call.server.port()});
    const asio::ip::address own = route.local_endpoint().address();
    auto sink = sinks_.find({own, denial});
    if (sink == sinks_.end()) sink = sinks_.emplace(std::pair(own, denial), udp::socket(io_, {own, 0})).first;
    udp::endpoint peer = sink->second.local_endpoint();
    if (call.has_ipv6_socket && own.is_v4())
      peer.address(asio::ip::make_address_v6(asio::ip::v4_mapped, own.to_v4()));
    replacement.connect(peer);
    if (!watch.replace_socket(call, replacement.native_handle())) watch.resume(call, ENETUNREACH);
  } catch (const boost::system::system_error& error) {
    watch.resume(call, error.code().value());
  }
}

std::string DatagramSinks::take_denial() {
  std::string denial;
  for (auto& [key, sink] : sinks_) {
    for (char byte = 0; !key.second.empty() && recv(sink.native_handle(), &byte, 1, MSG_DONTWAIT) >= 0;)
      denial = key.second;
  }
  return denial;
}

}  // namespace ackboard::trial
