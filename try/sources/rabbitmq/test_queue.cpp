#include "try/sources/rabbitmq/test_queue.hpp"

#include <expected>

#include "io/text/unit_text.hpp"
#include "try/core/net/address.hpp"
#include "try/sources/rabbitmq/envelope.hpp"

namespace ackboard::trial {

TestQueue::TestQueue(const TrialContext& context)
    : TrialContext(context), name(options.setting("queue")), client(loop.io()) {
  const std::string url = options.setting("broker");
  const std::optional<BrokerAddress> address = read_broker_address(url);
  if (const auto checked = check_envelope_options(options); !checked) loop.refuse(checked.error());
  if (options.replicas == 1) {
    loop.refuse(
        "--replicas 1 applies only to webhooks: a broker can redeliver a message to a new process while "
        "the old one is still working on it");
  } else if (address) {
    broker = *address;
    broker.host = resolve_allowed("the broker", address->host, options, loop);
    traits.shared_queue = name;
  } else if (!url.empty()) {
    loop.refuse(check_broker_address(url).error());
  }
}

namespace {

Task<> watch_own_broker(const OwnBroker* broker, Loop* loop) {
  while (loop->is_ok() && !broker->has_exited()) co_await loop->sleep(Timeouts::kPoll);
  loop->fail(TrialEnd::harness_fault, "the temporary RabbitMQ exited during the trial", broker->output());
  loop->notify();
}

std::string filled_queue_error(const std::string& queue, std::uint64_t messages) {
  return "the queue " + queue + " is not empty: it has " + counted(messages, "message") +
         ". Remove --broker to use a temporary broker, or add --disposable if its messages may be lost";
}

}  // namespace

// Several connections of the consumer can ask at once, so each question has its own client.
Task<std::expected<void, std::string>> TestQueue::check_was_empty(std::string queue) {
  if (options.setting("broker").empty() || options.has_disposable_stores())
    co_return std::expected<void, std::string>();
  const std::string store = "--queue " + queue;
  auto& refusals = options.before->refusals;
  if (!refusals.contains(store)) {
    AmqpClient own(loop.io());
    const bool is_connected = co_await own.connect(broker);
    if (!is_connected) co_return std::expected<void, std::string>();
    const std::optional<QueueCounts> state = co_await own.look_at(queue);
    std::expected<void, std::string> checked;
    if (state && state->messages > 0) checked = std::unexpected(filled_queue_error(queue, state->messages));
    refusals.try_emplace(store, std::move(checked));
  }
  co_return refusals.at(store);
}

Task<bool> TestQueue::may_take_from(std::string queue) {
  const auto checked = co_await check_was_empty(queue);
  if (checked) co_return true;
  loop.refuse(checked.error());
  co_return false;
}

Task<> TestQueue::open() {
  if (options.setting("broker").empty()) {
    const OwnBroker& own = own_broker_.emplace(options.interrupted);
    broker = own.address();
    if (!own.trouble().empty()) {
      if (options.interrupted()) loop.fail(TrialEnd::interrupted);
      co_return loop.fail(own.is_installed() ? TrialEnd::harness_fault : TrialEnd::bad_input, own.trouble(),
                          own.output());
    }
    loop.spawn(watch_own_broker(&own, &loop));
  }
  const bool is_connected = co_await client.connect(broker);
  if (!is_connected)
    co_return loop.refuse("cannot connect to the broker at " + broker.host + ":" +
                          std::to_string(broker.port) + ": " + client.trouble());
  const bool is_claimed = co_await client.claim("ackboard-try." + name);
  if (!is_claimed)
    loop.refuse("another trial is using the queue " + name +
                " on this broker. Wait for it to finish, or give each trial its own virtual host");
}

Task<bool> TestQueue::verify(ConsumerPointer consumer) {
  // A second subscriber waits for the result of the first.
  while (is_checked_ && !is_ours_ && loop.is_ok() && !consumer->is_dead) co_await loop.changed();
  if (std::exchange(is_checked_, true)) co_return is_ours_;
  const std::optional<QueueCounts> state = co_await client.look_at(name);
  const bool is_filled = state && state->messages > 0;
  if (is_filled && !options.has_disposable_stores()) loop.refuse(filled_queue_error(name, state->messages));
  if (state && state->consumers > 0)
    loop.refuse("another consumer is reading from the queue " + name + "; stop it first");
  if (!state && !own_broker_)
    loop.refuse("the broker has no queue " + name +
                ", and your consumer reads from it without declaring it. Declare the "
                "queue first, or remove --broker");
  if (!loop.is_ok()) co_return false;
  if (is_filled) co_await client.purge(name);
  if (!state) {
    co_await client.declare(name);
    learn_declaration(name, "", false);
  }
  if (!own_broker_) client.purge_if_killed(name);
  co_return is_ours_ = true;
}

Task<> TestQueue::expect(ConsumerPointer consumer, std::optional<Elapsed>& first_at) {
  if (!first_at) first_at = loop.now();
  if (own_broker_ && loop.since(*first_at) > Timeouts::kSlowPoll) co_await verify(consumer);
}

Task<bool> TestQueue::publish(std::vector<OutgoingMessage> messages) {
  const std::string exchange = messages.front().exchange, key = binding_key_of(options);
  bool is_ready = true;
  if (!exchange.empty() && own_broker_) is_ready = co_await client.has_exchange(exchange);
  if (!is_ready) is_ready = co_await client.bind_to_new_exchange(name, exchange, key);
  bool is_published = false;
  if (is_ready) is_published = co_await client.publish(messages);
  if (is_published) co_return true;
  loop.fail(
      options.setting("message").empty() ? TrialEnd::harness_fault : TrialEnd::bad_input,
      "cannot publish to the " +
          (exchange.empty() ? "queue " + name : "exchange " + exchange + " with the routing key " + key) +
          ": " + client.trouble(),
      own_broker_ ? own_broker_->output() : "");
  co_return false;
}

Task<> TestQueue::purge() {
  if (is_ours_) co_await client.purge(name);
}

void TestQueue::learn_declaration(const std::string& queue, const std::string& destination,
                                  bool has_dead_letters) {
  if (queue == name) traits.has_dead_letters = has_dead_letters;
  if (!has_dead_letters) dead_ends.insert(queue == name ? kRejected : destination);
  if (has_dead_letters && queue != name) retry_queues.insert(queue);
}

Task<std::string> TestQueue::filled_retry_queue() {
  for (const std::string& queue : retry_queues) {
    const std::optional<QueueCounts> state = co_await client.look_at(queue);
    if (state && state->messages > 0) co_return queue;
  }
  co_return std::string();
}

}  // namespace ackboard::trial
