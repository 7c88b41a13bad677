// A write to a connected UDP socket cannot be watched. So the process gets another socket, which is connected
// to one of Ackboard's. It has the same local address, and what it sends stays on this machine.
#pragma once

#include "try/process/system_calls.hpp"

namespace ackboard::trial {

class DatagramSinks {
 public:
  // Completes a paused connect(). `denial` is the error for any data that follows, and may be empty.
  void divert(SystemCallWatch& watch, const SystemCall& call, const std::string& denial);
  // The error of a sink that has received data since the last call, or an empty string.
  std::string take_denial();

 private:
  asio::io_context io_;
  std::map<std::pair<asio::ip::address, std::string>, asio::ip::udp::socket> sinks_;  // by address and denial
};

}  // namespace ackboard::trial
