#include "try/sources/rabbitmq/proxy.hpp"

#include <algorithm>

#include "try/core/address.hpp"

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

// Collects the method, header and body frames of a message.
struct AmqpMessage {
  std::string bytes, content, destination;  // the content includes the properties, which may hold a job's ID
  std::uint64_t tag = 0;
  std::optional<std::uint64_t> missing_bytes;
  std::uint16_t channel = 0;
  bool is_redelivered = false, is_auto_ack = false;

  // Returns true if the message is complete.
  bool add(const Frame& frame) {
    bytes += bytes_of(frame);
    if (frame.type == Frame::header || frame.type == Frame::body) content += frame.payload;
    if (frame.type == Frame::header) missing_bytes = fields_of(frame).number(8);
    if (frame.type == Frame::body && missing_bytes)
      *missing_bytes -= std::min<std::uint64_t>(*missing_bytes, frame.payload.size());
    return missing_bytes == 0U;
  }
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
  bool is_open = false, is_subscribed = false;
  bool is_closing = false, is_closed = false;  // nothing is forwarded any more; the broker has confirmed that
};

namespace {

constexpr std::uint32_t kQuickRequeues = 10;

// Turns "order.17.paid" into "order.*.paid", because the next job may have other digits.
std::string without_numbers(const std::string& key) {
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
  if (!exchange.empty()) return key.empty() ? exchange : exchange + ", " + without_numbers(key);
  if (key.starts_with("amq.")) return "a reply queue";
  return without_numbers(key) == "*" ? "a queue with a number in its name" : without_numbers(key);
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
  loop.notify();
}

Task<> AmqpProxy::read_broker(AmqpLinkPointer link) {
  while (!link->is_closed) {
    const std::optional<Frame> frame = co_await read_frame(link->broker);
    const Method method = frame ? method_of(*frame) : methods::kCloseOk;
    link->is_closed = method == methods::kCloseOk || (method == methods::kClose && link->is_closing);
    if (frame) take_frame(link, *frame);
  }
  loop.notify();
  if (!link->is_closing) link->connection->close();
}

void AmqpProxy::take_frame(const AmqpLinkPointer& link, const Frame& frame) {
  const Method method = method_of(frame);
  AmqpChannel& channel = link->channels[frame.channel];
  if (method == methods::kChannelClose) close_channel(*link, frame.channel);
  if (method == methods::kConsumeOk && !channel.unnamed_consumers.empty() &&
      channel.is_auto_ack.try_emplace(fields_of(frame).short_text(), channel.unnamed_consumers.front())
          .second)
    channel.unnamed_consumers.pop_front();
  if ((frame.type == Frame::header || frame.type == Frame::body) && link->arriving.contains(frame.channel)) {
    AmqpMessage& message = link->arriving.at(frame.channel);
    if (!message.add(frame)) return;
    if (link->is_closing || channel.is_closed) drop(message);
    if (!link->is_closing && !channel.is_closed) link->held.push_back(message);
    link->arriving.erase(frame.channel);
    loop.notify();
  } else if (method == methods::kDeliver || method == methods::kGetOk) {
    FieldReader fields = fields_of(frame);
    AmqpMessage& message = link->arriving[frame.channel] = AmqpMessage();
    message.is_auto_ack =
        method == methods::kGetOk ? channel.gets_with_auto_ack : channel.is_auto_ack[fields.short_text()];
    message.channel = frame.channel;
    message.tag = fields.number(8);
    message.is_redelivered = (fields.number(1) & 1U) != 0;
    message.add(frame);
  } else if ((method == methods::kCancelOk || method == methods::kCancel) &&
             std::ranges::count(link->held, frame.channel, &AmqpMessage::channel) > 0) {
    AmqpMessage& end = link->held.emplace_back();  // it must follow the consumer's last delivery
    end.channel = frame.channel;
    end.add(frame);
  } else if (!link->is_closing) {
    link->to_consumer.write(bytes_of(frame), link);
  }
}

bool AmqpProxy::holds_duplicate(const AmqpLink& link, const Run& run) {
  const Job* const duplicated = &run.jobs[run.faults[run.hits - 1].moment.job - 1];
  return std::ranges::any_of(link.held, [&](const AmqpMessage& message) {
    return recorder.job_named_in(message.content) == duplicated;
  });
}

Task<> AmqpProxy::deliver(AmqpLinkPointer link) {
  while (!link->is_closing && !link->consumer.is_dead) {
    if (link->held.empty() || link->consumer.run != released_) {
      co_await loop.changed(Timeouts::kSlowPoll);
      continue;
    }
    Job* const job = recorder.job_named_in(link->held.front().content);
    // Other jobs wait during a duplicate, unless the broker has put the duplicate behind them after a
    // requeue.
    const bool is_duplicating = job != nullptr && recorder.run_of(*job).is_duplicating;
    if (is_duplicating && !holds_duplicate(*link, recorder.run_of(*job))) {
      co_await loop.changed(Timeouts::kSlowPoll);
      continue;
    }
    if (job != nullptr && recorder.run_of(*job).is_serial() && !is_duplicating)
      co_await waiter.until_turn_of(*job, link->connection->consumer);
    if (job != nullptr && job->attempts > kQuickRequeues && waiter.may_wait_for_lease(*job))
      co_await loop.sleep(Timeouts::kSlowRequeue);
    if (link->is_closing || link->held.empty() || recorder.job_named_in(link->held.front().content) != job)
      continue;
    const AmqpMessage message = std::move(link->held.front());
    link->held.pop_front();
    if (job != nullptr) {
      job->is_out = true;
      recorder.run_of(*job).last_delivered = job->number;
      ++job->attempts;
      if (!message.is_redelivered && !job->put_aside.empty()) {
        job->put_aside.erase(job->put_aside.begin());
        job->is_settled = false;
        job->is_retry = true;
      }
      if (message.is_auto_ack) {
        job->is_settled = true;
        job->settled_at = loop.now();
      } else {
        link->unacknowledged[std::make_pair(message.channel, message.tag)] = job;
      }
    }
    const bool may_arrive = co_await injector.at(MomentKind::delivered, job, link->connection);
    if (!may_arrive) co_return;
    link->to_consumer.write(message.bytes, link);
    loop.notify();
  }
}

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
    } else if (method == methods::kDeclare) {
      FieldReader fields = fields_of(*frame, 2);
      const std::string queue = fields.short_text();
      const bool is_passive = (fields.number(1) & 1U) != 0;
      if (!is_passive && !queue.empty())
        queue_.learn_declaration(queue, destination_of("", queue),
                                 frame->payload.find("x-dead-letter-exchange") != std::string::npos);
    }
    if (may_pass && !link->is_closing) link->to_broker.write(bytes_of(*frame), link);
  }
}

// Forwards a message once it is complete. One that names no job, such as a heartbeat, is no injection point.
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
  const bool may_pass = co_await injector.at(MomentKind::published, job, link->connection);
  if (!may_pass || link->is_closing) co_return may_pass;
  link->to_broker.write(message.bytes, link);
  count_message(message);
  co_return true;
}

void AmqpProxy::count_message(const AmqpMessage& message) {
  Job* const job = recorder.job_named_in(message.content);
  if (job == nullptr) return;
  ++job->messages[message.destination];
  const auto is_usual = [&](const Job& usual) { return usual.messages.contains(message.destination); };
  if (std::ranges::none_of(history.fault_free().jobs, is_usual))
    job->put_aside.push_back(message.destination);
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
    const bool may_pass = co_await injector.at(MomentKind::published, job, link->connection);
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
    co_return true;
  }
  const bool is_ours = co_await queue_.verify(link->connection->consumer);
  if (!is_ours) co_return false;
  link->is_subscribed = link->consumer.is_subscribed = true;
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
    job.is_settled = !settlement.requeues && !job.is_out;
    job.settled_at = loop.now();
  }
  loop.notify();
  const bool is_alive = co_await injector.at_each(MomentKind::settled, acknowledged, link->connection);
  if (!is_alive) link->to_broker.write(bytes_of(frame), link);  // the kill comes after the acknowledgment
  co_return is_alive;
}

}  // namespace ackboard::trial
