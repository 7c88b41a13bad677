#include "try/process/tcp_sockets.hpp"

#include <unistd.h>

#include "tests/support/catch.hpp"
#include "try/core/net/loop.hpp"
#include "try/process/processes.hpp"

namespace ackboard::trial::tcp_sockets_test {

TEST_CASE("sockets: a connection is found by its ports, with its unread bytes") {
  // Only the first address is looked up directly. The second needs the kernel's table.
  const auto address = asio::ip::make_address(GENERATE("127.0.0.1", "127.0.0.2"));
  asio::io_context io;
  tcp::acceptor listener(io, {address, 0});
  tcp::socket client(io);
  client.connect(listener.local_endpoint());
  const std::uint16_t port = listener.local_endpoint().port(), peer = client.local_endpoint().port();
  listener.wait(tcp::acceptor::wait_read);
  CHECK(find_socket(port, peer, getpid()).has_value());
  CHECK(descriptor_between(port, peer, getpid()) == -1);

  tcp::socket server = listener.accept();
  client.send(asio::buffer("abc", 3));
  server.wait(tcp::socket::wait_read);
  CHECK(find_socket(port, peer, getpid()).value_or(TcpSocket()).unread_bytes == 3);
  CHECK(descriptor_between(port, peer, getpid()) == server.native_handle());
  CHECK(descriptor_between(port, 0, getpid()) == listener.native_handle());
  CHECK_FALSE(find_socket(port, 1, getpid()).has_value());
}

}  // namespace ackboard::trial::tcp_sockets_test
