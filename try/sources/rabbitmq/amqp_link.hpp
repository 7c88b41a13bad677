// The state of one proxied connection: its sockets, its channels, and the messages that are on their way.
#pragma once

#include <algorithm>
#include <deque>

#include "try/process/consumer.hpp"
#include "try/sources/rabbitmq/amqp_socket.hpp"

namespace ackboard::trial {

// Writes in order without blocking the caller. `owner` keeps the socket alive meanwhile.
class OrderedWriter {
 public:
  explicit OrderedWriter(tcp::socket& socket) : socket_(socket) {}

  void write(std::string_view bytes, const std::shared_ptr<void>& owner) {
    waiting_ += bytes;
    if (!writing_.empty() || waiting_.empty()) return;
    writing_.swap(waiting_);
    asio::async_write(socket_, asio::buffer(writing_), [this, owner](const ErrorCode& error, std::size_t) {
      writing_.clear();
      if (error) waiting_.clear();
      write("", owner);
    });
  }

 private:
  tcp::socket& socket_;
  std::string waiting_, writing_;
};

// What takes effect at once: one acknowledgment or rejection, or all of a transaction.
struct AmqpWork {
  std::vector<Frame> settlements;
  std::vector<AmqpMessage> messages{};
};

struct AmqpChannel {
  std::map<std::string, bool> is_auto_ack;  // by consumer tag
  std::deque<bool> unnamed_consumers;       // their auto-ack, until the broker gives them a tag
  bool gets_with_auto_ack = false, is_closed = false;
  bool consumes_queue = false;  // that of the trial, with basic.consume
  std::optional<AmqpWork> transaction;
};

struct AmqpLink {
  AmqpLink(ConnectionPointer accepted, Loop& loop) : connection(std::move(accepted)), broker(loop.io()) {}

  ConnectionPointer connection;
  Consumer& consumer = *connection->consumer;
  tcp::socket broker;
  OrderedWriter to_consumer{connection->socket}, to_broker{broker};
  std::map<std::pair<std::uint16_t, std::uint64_t>, Job*> unacknowledged;  // by channel and delivery tag
  std::map<std::uint16_t, AmqpChannel> channels;
  std::map<std::uint16_t, AmqpMessage> arriving, publishing;  // by channel
  std::deque<AmqpMessage> held;                               // until it is their turn
  std::chrono::seconds heartbeat{0};                          // the negotiated timeout; 0 turns it off
  Elapsed skipped_at_heartbeat = skipped_time;
  std::optional<Elapsed> first_passive_declaration;  // of the trial's queue
  bool is_open = false, is_subscribed = false;
  bool is_closing = false, is_closed = false;  // nothing is forwarded any more; the broker has confirmed that
};

}  // namespace ackboard::trial
