// What Linux shows of the TCP sockets of other processes.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "try/core/timeouts.hpp"

namespace ackboard::trial {

// The times are real, in steps of up to 10 ms.
struct TcpTraffic {
  bool is_connecting = false;
  Millis since_sent{0}, since_received{0};
};

struct TcpSocket {
  std::string name;  // as open_files() gives it, or empty if no process has the socket open
  std::uint16_t peer_port = 0;
  std::size_t unread_bytes = 0;
  TcpTraffic traffic{};  // only connections_to() always sets this
};

// Looks in the network of the process, which may be private. A listening socket has the peer port 0.
std::optional<TcpSocket> find_socket(std::uint16_t port, std::uint16_t peer_port, pid_t process);

// The names of the TCP sockets that listen at a port, or of the UDP sockets there, in the thread's network.
std::vector<std::string> sockets_bound_to(std::uint16_t port, bool is_datagram, pid_t thread);

// The open and the opening connections to a port in Ackboard's network. Returns nothing if Linux does not
// tell.
std::optional<std::vector<TcpSocket>> connections_to(std::uint16_t port);

}  // namespace ackboard::trial
