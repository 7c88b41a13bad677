#include "try/process/consumer.hpp"

#include "try/process/processes.hpp"

namespace ackboard::trial {
namespace {

Task<> accept_all(tcp::acceptor& acceptor, ConsumerPointer consumer, Loop& loop, Serve serve) {
  for (;;) {
    const auto connection = std::make_shared<Connection>(loop, consumer);
    ErrorCode error;
    co_await acceptor.async_accept(connection->socket, asio::redirect_error(kAwait, error));
    if (error || consumer->is_dead) co_return;
    register_connection(connection);
    loop.spawn(serve(connection));
  }
}

}  // namespace

void Connection::close() {
  ErrorCode ignored;
  socket.close(ignored);
}

void Connection::reset() {
  ErrorCode ignored;
  socket.set_option(asio::socket_base::linger(true, 0), ignored);
  close();
}

bool Connection::has_hung_up() {
  char next = 0;
  if (!socket.is_open()) return true;
  const ssize_t got = recv(socket.native_handle(), &next, 1, MSG_PEEK | MSG_DONTWAIT);
  return got == 0 || (got < 0 && errno != EAGAIN);
}

pid_t Connection::process() const {
  ErrorCode closed;
  return holder_of(socket.remote_endpoint(closed).port(), socket.local_endpoint(closed).port(),
                   consumer->group);
}

void register_connection(const ConnectionPointer& connection) {
  ErrorCode ignored;
  connection->socket.set_option(tcp::no_delay(true), ignored);
  connection->consumer->connections.push_back(connection);
}

std::uint16_t listen_for(const ConsumerPointer& consumer, Loop& loop, Serve serve) {
  auto& acceptor =
      consumer->acceptors.emplace_back(loop.io(), tcp::endpoint(asio::ip::address_v4::loopback(), 0));
  loop.spawn(accept_all(acceptor, consumer, loop, std::move(serve)));
  return acceptor.local_endpoint().port();
}

}  // namespace ackboard::trial
