// A small client of a broker: publishes the jobs of a trial and looks at their queue.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "try/process/processes.hpp"
#include "try/sources/rabbitmq/amqp_socket.hpp"
#include "try/sources/rabbitmq/broker_address.hpp"

namespace ackboard::trial {

struct OutgoingMessage {
  std::string exchange, routing_key;
  std::string properties;  // as in a content header, from the flags on
  std::string body;
};

struct QueueCounts {
  std::uint64_t messages = 0, consumers = 0;
};

class AmqpClient {
 public:
  explicit AmqpClient(asio::io_context& loop) : socket_(loop) {}

  // Its host is in numbers. False: there is nobody, or one who refuses us; `trouble` says which.
  Task<bool> connect(const BrokerAddress& broker);
  [[nodiscard]] const std::string& trouble() const { return trouble_; }

  // Nothing: there is no such queue.
  Task<std::optional<QueueCounts>> look_at(std::string queue);
  // Makes a durable queue.
  Task<bool> declare(std::string queue);
  // Takes a name that one client at a time can have, until it is gone. False: somebody else has it.
  Task<bool> claim(std::string name);
  Task<bool> has_exchange(std::string exchange);
  // Makes a durable topic exchange, and binds the queue to it.
  Task<bool> bind_to_new_exchange(std::string queue, std::string exchange, std::string key);
  // True once the broker has routed and confirmed them all.
  Task<bool> publish(std::vector<OutgoingMessage> messages);
  Task<> purge(std::string queue);
  // The same if Ackboard is killed while this client lives.
  void purge_if_killed(const std::string& queue);

 private:
  Task<bool> send(Frame frame);
  // The answer to a method; nothing if the broker closes the channel or the connection instead.
  Task<std::optional<Frame>> answer(Method expected);
  Task<bool> open_channel();
  Task<std::optional<Frame>> declare_as(std::string queue, std::uint8_t bits);
  // Sends a method on a channel of its own. Returns nothing if the broker refuses it.
  Task<std::optional<Frame>> call(std::string method, Method expected);
  Task<> close_channel();

  tcp::socket socket_;
  std::optional<LastWords> last_words_;
  std::string trouble_;
  std::uint16_t most_channels_ = 2047;  // the broker may lower both limits
  std::size_t largest_frame_ = 131'072;
  std::uint16_t channel_ = 0;  // a new one for each act, for the broker closes it when it dislikes one
};

}  // namespace ackboard::trial
