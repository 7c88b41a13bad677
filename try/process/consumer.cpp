#include "try/process/consumer.hpp"

#include "try/process/processes.hpp"

namespace ackboard::trial {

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
  if (got > 0 && has_tls) return true;  // a client that waits for a response sends only TLS's last message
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

}  // namespace ackboard::trial
