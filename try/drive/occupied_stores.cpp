#include "try/drive/occupied_stores.hpp"

#include "io/text/unit_text.hpp"
#include "try/core/net/address.hpp"
#include "try/secrets/secrets.hpp"
#include "try/services/aws/aws_variables.hpp"
#include "try/services/aws/sqs_requests.hpp"
#include "try/services/proxy/proxy_variables.hpp"
#include "try/services/proxy/redis_keys.hpp"
#include "try/services/temporary_server.hpp"
#include "try/sources/kafka/kafka_broker.hpp"
#include "try/sources/rabbitmq/test_queue.hpp"

namespace ackboard::trial {
namespace {

// Ackboard sends no command of Redis to a server that may speak another protocol.
std::string refusal_of_proxy(const TrialOptions& options, const std::string& name,
                             const std::string& address) {
  constexpr int kRedisPort = 6379;
  if (address == kTemporary || !proxy_address_error(name, address).empty()) return "";
  Url url = proxied_url(address);
  if (!names_redis(name, url) && !(url.scheme.empty() && url.port == kRedisPort)) return "";
  Loop guards;
  url.host = resolve_allowed("the server " + name, url.host, options, guards);
  return guards.is_ok() ? redis_refusal(options, name, url) : "";
}

Task<> check_rabbitmq_queue(const TrialContext* context, std::string* refusal) {
  TestQueue queue(*context);
  if (context->loop.is_ok()) *refusal = co_await queue.refusal_of(queue.name);
  if (refusal->empty()) co_return;
  co_await queue.open();  // the messages may be those of another trial
  if (!context->loop.is_ok()) *refusal = context->loop.ending().trouble;
}

Task<> check_sqs_queue(const TrialContext* context, std::string* refusal) {
  const std::string name = context->options.setting("sqs"), region = aws_region(context->options);
  AwsEmulator emulator(context->options, context->loop);
  if (!context->loop.is_ok()) co_return;
  Fields parameters;
  parameters["QueueName"] = name;
  const AwsResponse queue =
      co_await emulator.forward(sqs_request("GetQueueUrl", parameters, emulator.port(), region));
  const std::string url = queue ? text_at(Fields::parse(queue->body, nullptr, false), "QueueUrl") : "";
  if (!url.empty()) *refusal = co_await emulator.refusal_of_queue(url, region);
}

Task<> check_kafka_topic(const TrialContext* context, std::string* refusal) {
  const std::string topic = context->options.setting("kafka");
  kafka::Broker broker(*context);
  if (!context->loop.is_ok()) co_return;
  const std::uint64_t records = co_await broker.count_records(topic);
  if (records > 0)
    *refusal =
        "the topic " + topic + " is not empty: it has " + counted(records, "record") +
        ". Remove --broker to use a temporary broker, or add --disposable if the trial may add its payments";
}

std::string refusal_of_source(const TrialOptions& options) {
  const bool has_broker = !options.setting("broker").empty();
  const auto check = !options.setting("sqs").empty()                   ? check_sqs_queue
                     : has_broker && !options.setting("kafka").empty() ? check_kafka_topic
                     : has_broker && !options.setting("queue").empty() ? check_rabbitmq_queue
                                                                       : nullptr;
  if (check == nullptr) return "";
  const auto [known, is_new] = options.before->refusals.try_emplace("the source");
  if (!is_new) return known->second;
  Loop loop;
  Recorder recorder(loop);
  const TrialContext context{options, loop, recorder};
  loop.run_alone(check(&context, &known->second), options.interrupted);
  return known->second;
}

}  // namespace

std::optional<TrialAnswer> refusal_of_occupied_store(const TrialOptions& options) {
  if (options.has_disposable_stores()) return std::nullopt;
  std::string refusal = refusal_of_source(options);
  for (const auto& [name, address] : options.pairs("proxy")) {
    if (refusal.empty()) refusal = refusal_of_proxy(options, name, address);
  }
  if (refusal.empty()) return std::nullopt;
  TrialAnswer answer;
  answer.end = TrialEnd::bad_input;
  answer.trouble = without_secrets(options, refusal);
  answer.source = &source_of(options);
  return answer;
}

}  // namespace ackboard::trial
