// The proxy between a consumer and its broker. It reports deliveries, acknowledgments and published messages.
#pragma once

#include "try/sources/rabbitmq/test_queue.hpp"

namespace ackboard::trial {

struct AmqpLink;
struct AmqpMessage;
struct AmqpWork;
using AmqpLinkPointer = std::shared_ptr<AmqpLink>;

class AmqpProxy : private SourceContext {
 public:
  AmqpProxy(const SourceContext& context, TestQueue& queue) : SourceContext(context), queue_(queue) {}

  Task<> serve(ConnectionPointer connection);
  // No job of a run is delivered until all of them are in the queue.
  void hold() { released_ = nullptr; }
  void release(const Run& run) { released_ = &run; }
  // The job is settled only when both of its messages are.
  void expect_second_message(const Job& job) { with_second_message_.insert(&job); }
  // Closes the broker's side of its connections, so that its unacknowledged jobs are redelivered.
  void disconnect(const Consumer& consumer, bool resets_consumer_side);
  // Closes a connection that holds jobs although the consumer has opened a newer one. False if there is none.
  bool close_abandoned(const Consumer& consumer);
  // Purges the queue once the broker has requeued all jobs. New connections wait until that is done.
  void start_purge();
  Task<> until_quiet();
  // The broker stays on real time, so its heartbeats are missing from the time that is skipped.
  void send_skipped_heartbeats();

  // Whether the consumer reads the queue on one connection, and no message is on its way or unacknowledged.
  [[nodiscard]] bool is_at_rest(const Consumer& consumer) const;
  // Whether the broker waits for the consumer to acknowledge a message.
  [[nodiscard]] bool has_deliveries(const Consumer& consumer) const;
  [[nodiscard]] bool has_subscription(const Consumer& consumer, pid_t process) const;
  [[nodiscard]] const std::string& other_queue() const { return other_queue_; }

 private:
  [[nodiscard]] std::vector<AmqpLinkPointer> links_of(const Consumer& consumer) const;
  void close(const AmqpLinkPointer& link);
  Task<> close_politely(AmqpLinkPointer link);
  void end_consumer(AmqpLink& link, std::optional<std::uint16_t> channel);
  Task<> purge();
  void drop(const AmqpMessage& message);
  void close_channel(AmqpLink& link, std::uint16_t channel);
  Task<> read_broker(AmqpLinkPointer link);
  void take_frame(const AmqpLinkPointer& link, const Frame& frame);
  bool holds_duplicate(const AmqpLink& link, const Run& run);
  Task<> deliver(AmqpLinkPointer link);
  Task<bool> read_header(AmqpLinkPointer link);
  Task<> read_consumer(AmqpLinkPointer link);
  Task<bool> publish(AmqpLinkPointer link, const Frame& frame);
  Task<bool> subscribe(AmqpLinkPointer link, const Frame& frame);
  Task<bool> pass_publish(const AmqpMessage& message, Job* job, const ConnectionPointer& connection);
  void count_message(const AmqpMessage& message);
  Task<bool> control_transaction(AmqpLinkPointer link, const Frame& frame);
  Task<bool> settle(AmqpLinkPointer link, const AmqpWork& work, const Frame& frame);

  TestQueue& queue_;
  std::vector<std::weak_ptr<AmqpLink>> links_;
  std::set<const Job*> with_second_message_;
  const Run* released_ = nullptr;
  int closing_ = 0;  // connections whose end the broker has not confirmed yet
  bool is_purging_ = false;
  std::string other_queue_;  // one that the consumer reads, but that --queue does not name
};

}  // namespace ackboard::trial
