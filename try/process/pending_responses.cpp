#include "try/process/pending_responses.hpp"

#include <set>

#include "try/process/processes.hpp"

namespace ackboard::trial {

bool may_get_response(const TcpTraffic& traffic) {
  constexpr Millis kLongestResponse{2'000};
  // Equal times leave the order open: a request often follows a handshake or another response at once.
  return traffic.is_connecting ||
         (traffic.since_sent <= traffic.since_received && traffic.since_sent < kLongestResponse);
}

std::optional<bool> awaits_response(std::uint16_t port, const std::vector<pid_t>& groups) {
  const std::optional<std::vector<TcpSocket>> connections = connections_to(port);
  if (!connections) return std::nullopt;
  std::set<std::string> sockets;
  for (const TcpSocket& each : *connections) {
    if (may_get_response(each.traffic)) sockets.insert(each.name);
  }
  if (sockets.empty()) return false;
  for (const pid_t group : groups) {
    for (const pid_t process : processes_of(group)) {
      for (const auto& [descriptor, name] : open_files(process)) {
        if (sockets.contains(name)) return true;
      }
    }
  }
  return false;
}

}  // namespace ackboard::trial
