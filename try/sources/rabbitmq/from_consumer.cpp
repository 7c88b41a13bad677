// The proxy's handling of the consumer's frames: subscriptions, publishes, acknowledgments and transactions.
#include <tuple>

#include "try/core/guess/messages.hpp"
#include "try/sources/rabbitmq/amqp_link.hpp"
#include "try/sources/rabbitmq/proxy.hpp"

namespace ackboard::trial {
namespace {

// Turns "order.17.paid" into "order.*.paid", because the next job may have other digits.
std::string routing_key_form(const std::string& key) {
  std::string name;
  for (std::size_t start = 0; start <= key.size();) {
    const std::string word = key.substr(start, key.find('.', start) - start);
    name += (start == 0 ? "" : ".") + (word.find_first_of("0123456789") == word.npos ? word : "*");
    start += word.size() + 1;
  }
  return name;
}

// "shipments" for a queue, "events, order.paid" for an exchange. Reply queues have a new name each time.
std::string destination_of(const std::string& exchange, const std::string& key) {
  if (!exchange.empty()) return key.empty() ? exchange : exchange + ", " + routing_key_form(key);
  if (key.starts_with("amq.")) return "a reply queue";
  return routing_key_form(key) == "*" ? "a queue with a number in its name" : routing_key_form(key);
}

struct Settlement {
  std::pair<std::uint16_t, std::uint64_t> key;  // in AmqpLink::unacknowledged
  Job* job;
  bool is_ack, requeues;
};

std::vector<Settlement> settlements_in(const AmqpWork& work, const AmqpLink& link) {
  std::vector<Settlement> settlements;
  for (const Frame& frame : work.settlements) {
    const Method method = method_of(frame);
    FieldReader fields = fields_of(frame);
    const std::uint64_t tag = fields.number(8), bits = fields.number(1);
    const bool is_multiple = method != methods::kReject && (bits & 1U) != 0;
    const bool requeues = method != methods::kAck && (bits & (method == methods::kReject ? 1U : 2U)) != 0;
    for (const auto& [key, job] : link.unacknowledged) {
      const bool is_covered = key.second == tag || (is_multiple && (key.second < tag || tag == 0));
      if (key.first == frame.channel && is_covered &&
          std::ranges::count(settlements, key, &Settlement::key) == 0)
        settlements.push_back({key, job, method == methods::kAck, requeues});
    }
  }
  return settlements;
}

}  // namespace

Task<bool> AmqpProxy::read_header(AmqpLinkPointer link) {
  std::string header(kProtocolHeader.size(), '\0');
  ErrorCode error;
  co_await asio::async_read(link->connection->socket, asio::buffer(header),
                            asio::redirect_error(kAwait, error));
  if (error) co_return false;
  // Some clients of 0-9-1 announce it as 0-9 or 0-8. AMQP 1.0 puts its version into the last three bytes.
  const bool is_amqp_1 = header.starts_with("AMQP") && header.ends_with(std::string_view("\1\0\0", 3));
  if (is_amqp_1)
    loop.refuse("your consumer speaks AMQP 1.0, which is not supported: Ackboard proxies only AMQP 0-9-1");
  if (header.starts_with('\x16'))
    loop.refuse("your consumer uses TLS for the broker, which is not supported: turn it off for the trial");
  if (!loop.is_ok()) co_return false;
  link->to_broker.write(header, link);
  co_return true;
}

Task<> AmqpProxy::read_consumer(AmqpLinkPointer link) {
  bool may_pass = co_await read_header(link);
  while (may_pass) {
    const std::optional<Frame> frame = co_await read_frame(link->connection->socket);
    if (!frame || link->consumer.is_dead) co_return;
    if (link->is_closing) continue;
    const Method method = method_of(*frame);
    link->is_open = link->is_open || method == methods::kOpen;
    if (method == methods::kTuneOk) link->heartbeat = std::chrono::seconds(fields_of(*frame, 6).number(2));
    if (method == methods::kChannelOpen) link->channels.erase(frame->channel);
    if (method == methods::kChannelClose) close_channel(*link, frame->channel);
    std::optional<AmqpWork>& transaction = link->channels[frame->channel].transaction;
    if (method == methods::kConsume || method == methods::kGet) {
      may_pass = co_await subscribe(link, *frame);
    } else if (method == methods::kAck || method == methods::kNack || method == methods::kReject) {
      const AmqpWork work{std::vector<Frame>(1, *frame)};
      if (transaction) transaction->settlements.push_back(*frame);
      if (!transaction) may_pass = co_await settle(link, work, *frame);
    } else if (method.group == methods::kTxCommit.group) {
      may_pass = co_await control_transaction(link, *frame);
    } else if (method == methods::kPublish || link->publishing.contains(frame->channel)) {
      may_pass = co_await publish(link, *frame);
      continue;
    } else if (method == methods::kPurge || method == methods::kDelete) {
      may_pass = co_await queue_.may_take_from(fields_of(*frame, 2).short_text());
    } else if (method == methods::kDeclare) {
      FieldReader fields = fields_of(*frame, 2);
      const std::string queue = fields.short_text();
      constexpr std::uint64_t kPassiveBit = 1, kExclusiveBit = 4, kAutoDeleteBit = 8;
      const std::uint64_t bits = fields.number(1);
      const bool is_passive = (bits & kPassiveBit) != 0;
      if (!is_passive && queue == queue_.name)
        queue_.transience = (bits & kAutoDeleteBit) != 0  ? "auto-delete"
                            : (bits & kExclusiveBit) != 0 ? "exclusive"
                                                          : "";
      // Counting now leaves out the messages that the consumer itself will publish.
      if (!queue.empty() && (bits & kExclusiveBit) == 0) std::ignore = co_await queue_.check_was_empty(queue);
      if (is_passive && queue == queue_.name)
        co_await queue_.expect(link->connection->consumer, link->first_passive_declaration);
      if (!is_passive && !queue.empty())
        queue_.learn_declaration(queue, destination_of("", queue),
                                 frame->payload.find("x-dead-letter-exchange") != std::string::npos);
    }
    if (may_pass && !link->is_closing) link->to_broker.write(bytes_of(*frame), link);
  }
}

// Forwards a message once it is complete.
Task<bool> AmqpProxy::publish(AmqpLinkPointer link, const Frame& frame) {
  AmqpMessage& partial = link->publishing[frame.channel];
  if (method_of(frame) == methods::kPublish) {
    FieldReader fields = fields_of(frame, 2);
    const std::string exchange = fields.short_text();
    partial.destination = destination_of(exchange, fields.short_text());
  }
  if (!partial.add(frame)) co_return true;
  const AmqpMessage message = std::move(partial);
  link->publishing.erase(frame.channel);
  Job* const job = recorder.job_named_in(message.content);
  if (std::optional<AmqpWork>& transaction = link->channels[frame.channel].transaction) {
    transaction->messages.push_back(message);
    if (job != nullptr) ++job->uncommitted_messages;
    link->to_broker.write(message.bytes, link);
    co_return true;
  }
  const bool may_pass = co_await pass_publish(message, job, link->connection);
  if (!may_pass || link->is_closing) co_return may_pass;
  link->to_broker.write(message.bytes, link);
  count_message(message);
  co_return true;
}

Task<bool> AmqpProxy::pass_publish(const AmqpMessage& message, Job* job,
                                   const ConnectionPointer& connection) {
  if (job == nullptr) return injector.at_unnamed_message(message.destination, message.content, connection);
  return injector.at(MomentKind::published, job, connection);
}

void AmqpProxy::count_message(const AmqpMessage& message) {
  Job* const job = recorder.job_named_in(message.content);
  if (job == nullptr) return injector.unnamed_messages.record(message.destination, message.content);
  const auto has_message = [&](const Job& usual) { return usual.messages.contains(message.destination); };
  const bool is_usual = job->run == 0 || std::ranges::any_of(history.fault_free().jobs, has_message);
  if (!is_usual) job->put_aside.push_back(message.destination);
  // A message to the consumer's own queue is a retry, and no effect.
  const bool is_retry = message.destination == destination_of("", queue_.name) ||
                        message.destination == destination_of(queue_.name, queue_.name);
  if (is_usual || !is_retry) record_message(*job, message.destination, message.content);
}

// In a transaction, the commit is the injection point of each publish and acknowledgment before it.
Task<bool> AmqpProxy::control_transaction(AmqpLinkPointer link, const Frame& frame) {
  const Method method = method_of(frame);
  std::optional<AmqpWork>& transaction = link->channels[frame.channel].transaction;
  if (method == methods::kTxSelect && !transaction) transaction.emplace();
  if (method == methods::kTxSelect || !transaction) co_return true;
  const AmqpWork work = std::exchange(*transaction, {});
  for (const AmqpMessage& message : work.messages) {
    Job* const job = recorder.job_named_in(message.content);
    if (job != nullptr) --job->uncommitted_messages;
    if (method == methods::kTxRollback) continue;
    const bool may_pass = co_await pass_publish(message, job, link->connection);
    if (!may_pass || link->is_closing) co_return may_pass;
  }
  if (method == methods::kTxRollback) co_return true;
  co_return co_await settle(link, work, frame);
}

Task<bool> AmqpProxy::subscribe(AmqpLinkPointer link, const Frame& frame) {
  FieldReader fields = fields_of(frame, 2);
  const std::string queue = fields.short_text();
  const bool is_consume = method_of(frame) == methods::kConsume;
  const std::string tag = is_consume ? fields.short_text() : "";
  const bool auto_ack = (fields.number(1) & (is_consume ? 2U : 1U)) != 0;
  AmqpChannel& channel = link->channels[frame.channel];
  if (!is_consume) channel.gets_with_auto_ack = auto_ack;
  if (is_consume && tag.empty()) channel.unnamed_consumers.push_back(auto_ack);
  if (is_consume && !tag.empty()) channel.is_auto_ack[tag] = auto_ack;
  if (!queue.empty() && queue != queue_.name) {
    other_queue_ = queue;
    co_return co_await queue_.may_take_from(queue);
  }
  const bool is_ours = co_await queue_.verify(link->connection->consumer);
  if (!is_ours) co_return false;
  link->is_subscribed = link->consumer.is_subscribed = true;
  if (is_consume) link->channels[frame.channel].consumes_queue = true;
  queue_.is_deleted = false;
  traits.auto_ack = traits.auto_ack || auto_ack;
  loop.notify();
  co_return true;
}

// `frame` is the one that makes the work take effect. The caller forwards it if this returns true.
Task<bool> AmqpProxy::settle(AmqpLinkPointer link, const AmqpWork& work, const Frame& frame) {
  const std::vector<Settlement> settlements = settlements_in(work, *link);
  std::vector<Job*> acknowledged;
  for (const Settlement& each : settlements) {
    Job& job = *each.job;
    if (each.is_ack) {
      acknowledged.push_back(&job);
      continue;
    }
    recorder.run_of(job).trouble = "the worker rejected " + job.name();
    recorder.trace(recorder.run_of(job), "Your consumer rejects " + job.name() +
                                             (each.requeues             ? ", and the broker requeues it."
                                              : traits.has_dead_letters ? ", and the broker dead-letters it."
                                                                        : " without requeuing it."));
    if (!each.requeues) job.put_aside.emplace_back(kRejected);
    if (each.requeues && !job.first_rejected_at) job.first_rejected_at = loop.now();
  }
  const bool may_pass = co_await injector.at_each(MomentKind::acknowledged, acknowledged, link->connection);
  if (!may_pass) co_return false;
  for (const AmqpMessage& message : work.messages) count_message(message);
  for (const Settlement& settlement : settlements) {
    if (link->unacknowledged.erase(settlement.key) == 0) continue;
    Job& job = *settlement.job;  // a copy that the consumer published to its own queue may be out already
    job.is_out =
        std::ranges::any_of(link->unacknowledged, [&](const auto& each) { return each.second == &job; });
    const bool has_other = !settlement.requeues && with_second_message_.erase(&job) > 0;
    job.is_settled = !settlement.requeues && !job.is_out && !has_other;
    job.settled_at = loop.now();
  }
  loop.notify();
  const bool is_alive = co_await injector.at_each(MomentKind::settled, acknowledged, link->connection);
  if (!is_alive) link->to_broker.write(bytes_of(frame), link);  // the kill comes after the acknowledgment
  co_return is_alive;
}

}  // namespace ackboard::trial
