// The queue of a trial on its broker. Ackboard uses it only if nobody else does, and leaves it empty.
#pragma once

#include <expected>

#include "try/live/source.hpp"
#include "try/sources/rabbitmq/amqp_client.hpp"
#include "try/sources/rabbitmq/own_broker.hpp"

namespace ackboard::trial {

class TestQueue : private TrialContext {
 public:
  explicit TestQueue(const TrialContext& context);

  // Starts a broker if the user named none, connects to it, and locks out other trials.
  Task<> open();
  // Fails if this queue of the user's broker had messages when the trial first met it.
  Task<std::expected<void, std::string>> check_was_empty(std::string queue);
  // Fails the trial and returns false if the consumer must not read, purge or delete that queue.
  Task<bool> may_take_from(std::string queue);
  // Runs when a consumer subscribes. Returns false if the queue has another consumer, or messages that are
  // not disposable.
  Task<bool> verify(ConsumerPointer consumer);
  // Runs at a passive declaration. Spring AMQP repeats that until the queue exists, so a later one on the
  // same connection creates it on a temporary broker. The first does not, because a consumer may go on to
  // declare the queue with its own arguments. `first_at` belongs to the connection.
  Task<> expect(ConsumerPointer consumer, std::optional<Elapsed>& first_at);
  // On a temporary broker, it first makes the exchange and its binding if the consumer has not.
  Task<bool> publish(std::vector<OutgoingMessage> messages);
  Task<> purge();
  // A broker policy can also add a dead-letter exchange, but the proxy cannot see that.
  void learn_declaration(const std::string& queue, const std::string& destination, bool has_dead_letters);
  // A retry queue that holds a message, or an empty string.
  Task<std::string> filled_retry_queue();

  const std::string name;
  BrokerAddress broker;
  AmqpClient client;
  std::set<std::string> retry_queues;  // other queues that were declared with a dead-letter exchange
  std::set<std::string> dead_ends;     // destinations from which no message returns
  std::string transience;              // "auto-delete" or "exclusive", if the consumer declared it so
  bool is_deleted = false;             // for that reason, and the consumer has not subscribed again

 private:
  std::optional<OwnBroker> own_broker_;
  bool is_checked_ = false, is_ours_ = false;
};

}  // namespace ackboard::trial
