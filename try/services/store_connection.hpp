// Ackboard's own connection to a store. It stays open between snapshots, and never waits for long.
#pragma once

#include "try/core/net/address.hpp"

namespace ackboard::trial {

class StoreConnection {
 public:
  explicit StoreConnection(Loop& loop) : socket_(std::make_shared<tcp::socket>(loop.io())) {}

  // `host` must have passed resolve_allowed(). After a failure, receive() returns false.
  Task<> open(std::string host, int port);
  Task<> send(std::string bytes);
  // Appends to pending(). Closes the connection and returns false if the server is gone or silent, or if one
  // message exceeds limits::kMessage.
  Task<bool> receive();
  void close();

  [[nodiscard]] bool is_open() const { return socket_->is_open(); }
  [[nodiscard]] std::string_view pending() const { return std::string_view(buffer_).substr(taken_); }
  // The result is valid until the next receive().
  std::string_view take(std::size_t size) {
    return std::string_view(buffer_).substr(std::exchange(taken_, taken_ + size), size);
  }

 private:
  // Closes the socket unless the result is destroyed in time.
  [[nodiscard]] std::unique_ptr<asio::steady_timer> deadline() const;

  std::shared_ptr<tcp::socket> socket_;
  std::string buffer_;
  std::size_t taken_ = 0;
};

}  // namespace ackboard::trial
