#include "try/services/store_connection.hpp"

#include <fcntl.h>

#include "try/core/limits.hpp"

namespace ackboard::trial {

std::unique_ptr<asio::steady_timer> StoreConnection::deadline() const {
  auto timer = std::make_unique<asio::steady_timer>(socket_->get_executor(), Timeouts::kResponse);
  timer->async_wait([weak = std::weak_ptr(socket_)](ErrorCode cancelled) {
    if (const auto socket = weak.lock(); socket && !cancelled) socket->close(cancelled);
  });
  return timer;
}

Task<> StoreConnection::open(std::string host, int port) {
  close();
  const auto timer = deadline();
  const ErrorCode error = co_await connect_to(*socket_, host, static_cast<std::uint16_t>(port));
  if (error) co_return close();
  fcntl(socket_->native_handle(), F_SETFD, FD_CLOEXEC);
}

Task<> StoreConnection::send(std::string bytes) {
  const auto timer = deadline();
  co_await write_bytes(*socket_, bytes);
}

Task<bool> StoreConnection::receive() {
  buffer_.erase(0, std::exchange(taken_, 0));
  const auto timer = deadline();
  const bool has_more = co_await read_more(*socket_, buffer_);
  if (!has_more || buffer_.size() > limits::kMessage.most) close();
  co_return is_open();
}

void StoreConnection::close() {
  ErrorCode ignored;
  socket_->close(ignored);
  buffer_.clear();
  taken_ = 0;
}

}  // namespace ackboard::trial
