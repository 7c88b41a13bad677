// The proxy's handling of the broker's frames. It holds each delivery until it is that job's turn.
#include "try/sources/rabbitmq/amqp_link.hpp"
#include "try/sources/rabbitmq/proxy.hpp"

namespace ackboard::trial {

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
  if (!duplicated->put_aside.empty()) return true;  // its retry joins the end of the queue
  return std::ranges::any_of(link.held, [&](const AmqpMessage& message) {
    return recorder.job_named_in(message.content) == duplicated;
  });
}

Task<> AmqpProxy::deliver(AmqpLinkPointer link) {
  constexpr std::uint32_t kQuickRequeues = 10;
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
    // The broker may begin with either of two processes. The one that gets the first job becomes the current
    // one.
    if (job != nullptr && released_->has_two_processes && released_->jobs.front().attempts == 0 &&
        job->run == released_->index) {
      if (job->number > 1) {
        co_await loop.changed();
        continue;
      }
      supervisor.set_current(link->connection->consumer);
    }
    if (job != nullptr && recorder.run_of(*job).is_serial() && !is_duplicating)
      co_await waiter.until_turn_of(*job, link->connection->consumer);
    if (job != nullptr && job->attempts > kQuickRequeues && waiter.leases.may_wait_for(*job))
      co_await loop.sleep(Timeouts::kSlowRequeue);
    if (link->is_closing || link->held.empty() || recorder.job_named_in(link->held.front().content) != job)
      continue;
    const AmqpMessage message = std::move(link->held.front());
    link->held.pop_front();
    if (job != nullptr) {
      job->is_out = true;
      recorder.run_of(*job).last_delivered = job->number;
      // Celery publishes each retry, and counts them. The delay of a retry queue cannot be skipped.
      if (Run& run = recorder.run_of(*job);
          run.outage.errors > 0 && job->number == run.faults.front().moment.job && !message.is_redelivered &&
          queue_.retry_queues.empty() && std::ranges::count(job->put_aside, std::string(kRejected)) == 0 &&
          run.outage.end == OutageEnd::gave_up)
        ++run.outage.republished;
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

}  // namespace ackboard::trial
