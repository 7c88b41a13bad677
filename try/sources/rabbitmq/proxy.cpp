// Opens and closes the proxied connections and their channels.
#include "try/sources/rabbitmq/proxy.hpp"

#include "try/core/net/address.hpp"
#include "try/sources/rabbitmq/amqp_link.hpp"

namespace ackboard::trial {

Task<> AmqpProxy::until_quiet() {
  while (closing_ > 0 || is_purging_) co_await loop.changed();
}

Task<> AmqpProxy::serve(ConnectionPointer connection) {
  const auto link = std::make_shared<AmqpLink>(connection, loop);
  co_await until_quiet();  // only then are the jobs of earlier connections back in the queue
  while (link->consumer.is_retired && !link->consumer.is_dead) co_await loop.changed();
  if (link->consumer.is_dead) co_return;
  const ErrorCode error = co_await connect_to(link->broker, queue_.broker.host, queue_.broker.port);
  if (error) {
    link->consumer.run->trouble = "the broker does not respond";
    co_return connection->close();
  }
  std::erase_if(links_, [](const auto& each) { return each.expired(); });
  links_.push_back(link);
  loop.spawn(read_broker(link));
  loop.spawn(deliver(link));
  co_await read_consumer(link);
  close(link);
}

std::vector<AmqpLinkPointer> AmqpProxy::links_of(const Consumer& consumer) const {
  std::vector<AmqpLinkPointer> links;
  for (const auto& each : links_) {
    if (const AmqpLinkPointer link = each.lock(); link && &link->consumer == &consumer) links.push_back(link);
  }
  return links;
}

void AmqpProxy::send_skipped_heartbeats() {
  for (const auto& each : links_) {
    const AmqpLinkPointer link = each.lock();
    if (!link || !link->is_open || link->is_closing || link->heartbeat.count() == 0 ||
        4 * (skipped_time - link->skipped_at_heartbeat) < link->heartbeat)
      continue;
    link->skipped_at_heartbeat = skipped_time;
    link->to_consumer.write(bytes_of({Frame::heartbeat, 0, ""}), link);
  }
}

bool AmqpProxy::is_at_rest(const Consumer& consumer) const {
  std::vector<AmqpLinkPointer> links = links_of(consumer);
  std::erase_if(links, [](const AmqpLinkPointer& link) { return link->is_closing || !link->is_subscribed; });
  return links.size() == 1 && links[0]->arriving.empty() && links[0]->held.empty() &&
         links[0]->unacknowledged.empty();
}

bool AmqpProxy::has_deliveries(const Consumer& consumer) const {
  return std::ranges::any_of(links_of(consumer), [](const AmqpLinkPointer& link) {
    return !link->unacknowledged.empty() || !link->held.empty();
  });
}

bool AmqpProxy::has_subscription(const Consumer& consumer, pid_t process) const {
  return std::ranges::any_of(links_of(consumer), [&](const AmqpLinkPointer& link) {
    return link->is_subscribed && link->connection->process() == process;
  });
}

void AmqpProxy::disconnect(const Consumer& consumer, bool resets_consumer_side) {
  for (const AmqpLinkPointer& link : links_of(consumer)) {
    if (resets_consumer_side) link->connection->reset();
    close(link);
  }
}

bool AmqpProxy::close_abandoned(const Consumer& consumer) {
  std::vector<AmqpLinkPointer> links = links_of(consumer);
  std::erase_if(links, [](const AmqpLinkPointer& link) { return link->is_closing || !link->is_subscribed; });
  for (std::size_t i = 0; i + 1 < links.size(); ++i) {
    if (links[i]->unacknowledged.empty()) continue;
    recorder.trace(
        *consumer.run,
        "Your consumer has reconnected. The broker gets no heartbeat on the old connection and closes it.");
    links[i]->connection->reset();
    close(links[i]);
    return true;
  }
  return false;
}

void AmqpProxy::close(const AmqpLinkPointer& link) {
  if (std::exchange(link->is_closing, true)) return;
  for (const auto& [tag, job] : std::exchange(link->unacknowledged, {}))
    job->is_out = job->is_out && job->is_settled;
  for (const AmqpMessage& message : std::exchange(link->held, {})) drop(message);
  end_consumer(*link, std::nullopt);
  ++closing_;
  loop.notify();
  loop.spawn(close_politely(link));
}

// The broker's confirmation proves that it has processed all earlier frames. It sends none during the
// handshake.
Task<> AmqpProxy::close_politely(AmqpLinkPointer link) {
  const Frame frame{Frame::method, 0,
                    FieldWriter(methods::kClose).number(200, 2).short_text("").number(0, 4).take()};
  if (link->is_open) link->to_broker.write(bytes_of(frame), link);
  const Elapsed end = loop.now() + (link->is_open ? Timeouts::kClose : Millis(0));
  while (!link->is_closed && loop.now() < end) co_await loop.changed(end - loop.now());
  ErrorCode ignored;
  link->broker.close(ignored);
  --closing_;
  loop.notify();
}

void AmqpProxy::start_purge() {
  is_purging_ = true;
  loop.spawn(purge());
}

Task<> AmqpProxy::purge() {
  while (closing_ > 0) co_await loop.changed();
  co_await queue_.purge();
  is_purging_ = false;
  loop.notify();
}

// The broker redelivers a message that never reaches the consumer, except with auto-ack.
void AmqpProxy::drop(const AmqpMessage& message) {
  Job* const job = recorder.job_named_in(message.content);
  if (job == nullptr || !message.is_auto_ack) return;
  job->is_settled = true;
  job->settled_at = loop.now();
  recorder.trace(recorder.run_of(*job),
                 "Payment " + std::to_string(job->number) +
                     " is lost with this connection: with auto-ack, the broker deleted it on delivery.");
}

// The broker requeues the channel's jobs. A delivery that is still held must not follow the close.
void AmqpProxy::close_channel(AmqpLink& link, std::uint16_t channel) {
  link.channels[channel].is_closed = true;
  for (const auto& [key, job] : link.unacknowledged) {
    if (key.first == channel) job->is_out = job->is_out && job->is_settled;
  }
  std::erase_if(link.unacknowledged, [&](const auto& each) { return each.first.first == channel; });
  for (const AmqpMessage& message : link.held) {
    if (message.channel == channel) drop(message);
  }
  std::erase_if(link.held, [&](const AmqpMessage& message) { return message.channel == channel; });
  end_consumer(link, channel);
  loop.notify();
}

// The broker deletes an auto-delete queue with its last consumer, and an exclusive one with its connection.
// Without a channel, the whole connection has ended.
void AmqpProxy::end_consumer(AmqpLink& link, std::optional<std::uint16_t> channel) {
  bool was_consumer = false;
  for (auto& [number, each] : link.channels) {
    if (number == channel.value_or(number) && std::exchange(each.consumes_queue, false)) was_consumer = true;
  }
  const auto consumes = [](const std::weak_ptr<AmqpLink>& each) {
    const AmqpLinkPointer other = each.lock();
    return other &&
           std::ranges::any_of(other->channels, [](const auto& own) { return own.second.consumes_queue; });
  };
  if (!was_consumer || queue_.transience.empty() || (channel && queue_.transience == "exclusive") ||
      std::ranges::any_of(links_, consumes))
    return;
  queue_.is_deleted = true;
  Run& run = *link.consumer.run;
  if (&run != released_ || run.end != RunEnd::undecided) return;
  for (Job& job : run.jobs) {
    if (job.is_withheld || std::exchange(job.is_settled, true)) continue;
    job.settled_at = loop.now();
    job.deleted_with = queue_.transience;
    recorder.trace(run,
                   "The broker deletes the " + queue_.transience + " queue, with " + job.name() + " in it.");
  }
}

}  // namespace ackboard::trial
