#include "try/process/free_port.hpp"

#include <unistd.h>

#include <boost/asio/ip/udp.hpp>
#include <deque>
#include <stdexcept>

#include "try/core/net/loop.hpp"

namespace ackboard::trial {

// The program that it is for listens there only seconds later. So it is none of those that the system gives
// to whoever asks for any, which begin at 32768 or above, and other trials begin their search elsewhere.
std::uint16_t free_port() {
  constexpr std::uint32_t kFirst = 10'000, kCount = 22'000, kSpread = 7'919;
  static std::uint32_t next = 0;
  const std::uint32_t start = static_cast<std::uint32_t>(getpid()) * kSpread;
  // Until its program listens there, a port looks free to a trial beside this one. Its twin in UDP says that
  // it is not.
  constexpr std::size_t kMostReserved = 16;
  static asio::io_context loop;
  static std::deque<asio::ip::udp::socket> reserved;
  if (reserved.size() == kMostReserved) reserved.pop_front();
  reserved.emplace_back(loop, asio::ip::udp::v4());
  boost::system::error_code taken;
  for (std::uint32_t tries = 0; tries < kCount; ++tries) {
    const auto port = static_cast<std::uint16_t>(kFirst + (start + next++) % kCount);
    tcp::acceptor acceptor(loop, tcp::v4());
    acceptor.bind({asio::ip::address_v4::loopback(), port}, taken);
    if (!taken) reserved.back().bind({asio::ip::address_v4::loopback(), port}, taken);
    if (!taken) return port;
  }
  throw std::runtime_error("no port is free on this machine");
}

}  // namespace ackboard::trial
