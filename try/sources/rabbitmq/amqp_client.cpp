#include "try/sources/rabbitmq/amqp_client.hpp"

#include <set>

#include "try/core/net/address.hpp"

namespace ackboard::trial {
namespace {

constexpr std::size_t kFrameOverhead = 8;
constexpr std::uint8_t kOnlyAsks = 1, kDurable = 2, kExclusive = 4;  // of a queue that is declared

Frame method_frame(std::uint16_t channel, FieldWriter& fields) {
  return {Frame::method, channel, fields.take()};
}

}  // namespace

Task<bool> AmqpClient::send(Frame frame) {
  const std::string bytes = bytes_of(frame);
  co_return co_await write_bytes(socket_, bytes);
}

// Nothing, too, if none comes: what listens there may be no broker.
Task<std::optional<Frame>> AmqpClient::answer(Method expected) {
  asio::steady_timer patience(socket_.get_executor(), std::chrono::seconds(30));
  patience.async_wait([this](const boost::system::error_code& answered) {
    boost::system::error_code ignored;
    if (!answered) socket_.close(ignored);
  });
  for (;;) {
    std::optional<Frame> frame = co_await read_frame(socket_);
    if (!frame) co_return std::nullopt;
    const Method method = method_of(*frame);
    if (method == expected) co_return frame;
    if (method == methods::kReturn) {
      trouble_ = "no queue is bound to the exchange for this routing key";
      co_return std::nullopt;
    }
    if (method != methods::kClose && method != methods::kChannelClose) continue;
    trouble_ = fields_of(*frame, 2).short_text();
    if (method == methods::kChannelClose) {
      FieldWriter agreed(methods::kChannelCloseOk);
      const Frame last = method_frame(frame->channel, agreed);
      co_await send(last);
    }
    co_return std::nullopt;
  }
}

Task<bool> AmqpClient::connect(const BrokerAddress& broker) {
  socket_ = tcp::socket(socket_.get_executor());  // the last try may have left one behind
  ErrorCode fault = co_await connect_to(socket_, broker.host, broker.port);
  if (!fault)
    co_await asio::async_write(socket_, asio::buffer(kProtocolHeader), asio::redirect_error(kAwait, fault));
  if (fault) {
    trouble_ = fault.message();
    co_return false;
  }
  trouble_ = "the broker rejected the login of the user " + broker.user;
  const auto start = co_await answer(methods::kStart);
  if (!start) co_return false;
  FieldWriter credentials(methods::kStartOk);
  credentials.long_text("").short_text("PLAIN");
  credentials.long_text(std::string(1, '\0') + broker.user + std::string(1, '\0') + broker.password)
      .short_text("en_US");
  const Frame start_ok = method_frame(0, credentials);
  co_await send(start_ok);
  const auto tune = co_await answer(methods::kTune);
  if (!tune) co_return false;
  trouble_ = "the broker refused to open the virtual host " + broker.virtual_host;
  FieldReader limits = fields_of(*tune);
  const std::uint64_t channels = limits.number(2), frame_size = limits.number(4);  // 0 is no limit
  if (channels > 1 && channels < most_channels_) most_channels_ = static_cast<std::uint16_t>(channels);
  if (frame_size > kFrameOverhead && frame_size < largest_frame_) largest_frame_ = frame_size;
  FieldWriter tuned(methods::kTuneOk);
  tuned.number(most_channels_, 2).number(largest_frame_, 4).number(0, 2);  // no heartbeats
  const Frame tune_ok = method_frame(0, tuned);
  co_await send(tune_ok);
  FieldWriter opened(methods::kOpen);
  opened.short_text(broker.virtual_host).short_text("").number(0, 1);
  const Frame open = method_frame(0, opened);
  co_await send(open);
  const auto open_ok = co_await answer(methods::kOpenOk);
  if (open_ok) trouble_.clear();
  co_return open_ok.has_value();
}

namespace {

Frame opening_frame(std::uint16_t channel) {
  FieldWriter fields(methods::kChannelOpen);
  fields.short_text("");
  return method_frame(channel, fields);
}

std::string exchange_declaration(const std::string& exchange, std::uint8_t bits) {
  FieldWriter fields(methods::kExchangeDeclare);
  return fields.number(0, 2).short_text(exchange).short_text("topic").number(bits, 1).number(0, 4).take();
}

Frame purging_frame(std::uint16_t channel, const std::string& queue) {
  FieldWriter fields(methods::kPurge);
  fields.number(0, 2).short_text(queue).number(0, 1);
  return method_frame(channel, fields);
}

}  // namespace

Task<bool> AmqpClient::open_channel() {
  channel_ = static_cast<std::uint16_t>(channel_ % (most_channels_ - 1) + 1);  // the last is for last words
  const Frame frame = opening_frame(channel_);
  co_await send(frame);
  const auto opened = co_await answer(methods::kChannelOpenOk);
  co_return opened.has_value();
}

Task<> AmqpClient::close_channel() {
  FieldWriter fields(methods::kChannelClose);
  fields.number(200, 2).short_text("").number(0, 4);
  const Frame frame = method_frame(channel_, fields);
  co_await send(frame);
  co_await answer(methods::kChannelCloseOk);
}

Task<std::optional<Frame>> AmqpClient::call(std::string method, Method expected) {
  const bool is_open = co_await open_channel();
  if (!is_open) co_return std::nullopt;
  const Frame frame{Frame::method, channel_, method};
  co_await send(frame);
  std::optional<Frame> response = co_await answer(expected);
  if (response) co_await close_channel();
  co_return response;
}

Task<std::optional<Frame>> AmqpClient::declare_as(std::string queue, std::uint8_t bits) {
  FieldWriter fields(methods::kDeclare);
  fields.number(0, 2).short_text(queue).number(bits, 1).number(0, 4);
  return call(fields.take(), methods::kDeclareOk);
}

Task<bool> AmqpClient::has_exchange(std::string exchange) {
  const std::string question = exchange_declaration(exchange, kOnlyAsks);
  const auto found = co_await call(question, methods::kExchangeDeclareOk);
  co_return found.has_value();
}

Task<bool> AmqpClient::bind_to_new_exchange(std::string queue, std::string exchange, std::string key) {
  FieldWriter fields(methods::kBind);
  fields.number(0, 2).short_text(queue).short_text(exchange).short_text(key).number(0, 1).number(0, 4);
  const std::string declaration = exchange_declaration(exchange, kDurable), binding = fields.take();
  auto response = co_await call(declaration, methods::kExchangeDeclareOk);
  if (response) response = co_await call(binding, methods::kBindOk);
  co_return response.has_value();
}

Task<std::optional<QueueCounts>> AmqpClient::look_at(std::string queue) {
  const auto declared = co_await declare_as(queue, kOnlyAsks);
  if (!declared) co_return std::nullopt;
  FieldReader counts(std::string_view(declared->payload).substr(4));
  counts.short_text();
  QueueCounts state;
  state.messages = counts.number(4);
  state.consumers = counts.number(4);
  co_return state;
}

Task<bool> AmqpClient::declare(std::string queue) {
  const auto declared = co_await declare_as(queue, kDurable);
  co_return declared.has_value();
}

// An exclusive queue ends with its connection, which takes the broker a moment.
Task<bool> AmqpClient::claim(std::string name) {
  asio::steady_timer timer(socket_.get_executor());
  for (int left = 20; left > 0; --left) {
    const auto declared = co_await declare_as(name, kExclusive);
    // A user who may not declare it goes without.
    if (declared || !trouble_.starts_with("RESOURCE_LOCKED")) co_return true;
    timer.expires_after(std::chrono::milliseconds(100));
    co_await timer.async_wait(kAwait);
  }
  co_return false;
}

// All at once, and then their confirmations, several of which may come as one.
Task<bool> AmqpClient::publish(std::vector<OutgoingMessage> messages) {
  const bool is_open = co_await open_channel();
  if (!is_open) co_return false;
  FieldWriter select(methods::kSelect);
  select.number(0, 1);
  const Frame confirms = method_frame(channel_, select);
  co_await send(confirms);
  std::set<std::uint64_t> unconfirmed;
  for (const OutgoingMessage& message : messages) {
    unconfirmed.insert(unconfirmed.size() + 1);
    FieldWriter fields(methods::kPublish);
    fields.number(0, 2).short_text(message.exchange).short_text(message.routing_key);
    fields.number(message.exchange.empty() ? 0 : 1, 1);  // mandatory
    const Frame publish = method_frame(channel_, fields);
    FieldWriter head(Method{60, 0});  // the class and the weight
    const Frame header{Frame::header, channel_,
                       head.number(message.body.size(), 8).take() + message.properties};
    co_await send(publish);
    co_await send(header);
    const std::size_t size = largest_frame_ - kFrameOverhead;
    for (std::size_t start = 0; start < message.body.size(); start += size) {
      const Frame content{Frame::body, channel_, message.body.substr(start, size)};
      co_await send(content);
    }
  }
  while (!unconfirmed.empty()) {
    const auto confirmed = co_await answer(methods::kAck);
    if (!confirmed) co_return false;
    FieldReader fields(std::string_view(confirmed->payload).substr(4));
    const std::uint64_t tag = fields.number(8);
    const bool is_multiple = fields.number(1) != 0;
    unconfirmed.erase(is_multiple ? unconfirmed.begin() : unconfirmed.lower_bound(tag),
                      unconfirmed.upper_bound(tag));
  }
  co_await close_channel();
  co_return true;
}

Task<> AmqpClient::purge(std::string queue) {
  const bool is_open = co_await open_channel();
  if (!is_open) co_return;
  const Frame frame = purging_frame(channel_, queue);
  co_await send(frame);
  const auto purged = co_await answer(methods::kPurgeOk);
  if (purged) co_await close_channel();
}

void AmqpClient::purge_if_killed(const std::string& queue) {
  last_words_.emplace(socket_.native_handle(), bytes_of(opening_frame(most_channels_)) +
                                                   bytes_of(purging_frame(most_channels_, queue)));
}

}  // namespace ackboard::trial
