// The names that real products give to parameters and steps. The SQL is PostgreSQL's.
#include <algorithm>
#include <variant>

#include "io/text/layout.hpp"
#include "io/text/say.hpp"
#include "verdict/repair/code/code.hpp"
#include "verdict/repair/proposals.hpp"

namespace ackboard {
namespace {

// In `code`, {1} is the parameter's value as a scenario has it. A duration is {2} in seconds and {3} in
// milliseconds. {4} is a count less one.
struct ProductSpelling {
  std::string_view product;  // the beginning of a product's name, or a kind of part or queue; empty: any
  std::string_view name, code;
};

// The first row that matches counts.
constexpr ProductSpelling kProductSpellings[] = {
    {"aws-lambda", "ack", "return without an error; Lambda deletes the message"},
    {"aws-lambda", "batch", "event source mapping: BatchSize={1}"},
    {"aws-lambda", "partial_batch_response",
     "event source mapping: FunctionResponseTypes=[ReportBatchItemFailures]\nreturn {\"batchItemFailures\": "
     "[{\"itemIdentifier\": messageId}]}"},
    {"aws-lambda", "on_failure", "on failure: raise the error, or list the message in batchItemFailures"},
    {"aws-lambda", "rest_of_batch", "on failure: return this and all later messages in batchItemFailures"},
    {"aws-lambda", "timeout", "function configuration: Timeout={2}"},

    {"rabbitmq", "ack", "basic.ack"},
    {"rabbitmq", "ack_every", "basic.ack(multiple=false)"},
    {"rabbitmq", "ack_timeout", "rabbitmq.conf: consumer_timeout = {3}"},
    {"rabbitmq", "auto_ack", "basic.consume(no-ack=false)"},
    {"rabbitmq", "confirms", "confirm.select, then wait for the basic.ack of each publish"},
    {"rabbitmq", "dead_letter_queue", "queue argument: x-dead-letter-exchange = <exchange>"},
    {"rabbitmq", "length_limit", "queue argument: x-max-length = {1}"},
    {"rabbitmq", "mandatory", "basic.publish(mandatory=true), and handle basic.return"},
    {"rabbitmq", "on_failure", "on failure: basic.nack(requeue=true)"},
    {"rabbitmq", "survives_crash", "queue argument: x-queue-type = quorum"},
    {"rabbitmq", "overflow", "queue argument: x-overflow = reject-publish"},
    {"rabbitmq", "persistent", "message property: delivery_mode = 2"},
    {"rabbitmq", "prefetch", "basic.qos(prefetch-count={1})"},
    {"rabbitmq", "resubscribes", "on basic.cancel: basic.consume"},
    {"rabbitmq", "time_to_live", "queue argument: x-message-ttl = {3}"},
    {"rabbitmq", "max_attempts", "quorum queue argument: x-delivery-limit = {4}"},

    {"sqs", "ack", "DeleteMessage"},
    {"sqs", "batch", "ReceiveMessage(MaxNumberOfMessages={1})"},
    {"sqs", "dead_letter_queue", "RedrivePolicy: deadLetterTargetArn=<queue ARN>"},
    {"sqs", "deduplicate_by", "SendMessage(MessageDeduplicationId=<business_id>)"},
    {"sqs", "lease", "queue attribute: VisibilityTimeout={2}"},
    {"sqs", "message_groups", "SendMessage(MessageGroupId=<one constant>)"},
    {"sqs", "on_failure", "on failure: ChangeMessageVisibility(VisibilityTimeout=0)"},
    {"sqs", "prefetch", "call ReceiveMessage only while fewer than {1} messages are in flight"},
    {"sqs", "redrive_every",
     "every {1}: aws sqs start-message-move-task --source-arn <dead-letter queue ARN>"},
    {"sqs", "renew_every", "every {1}: ChangeMessageVisibility"},
    {"sqs", "dead_letter_retention", "dead-letter queue attribute: MessageRetentionPeriod={2}"},
    {"sqs", "time_to_live", "queue attribute: MessageRetentionPeriod={2}"},
    {"sqs", "max_attempts", "RedrivePolicy: maxReceiveCount={1}"},

    {"kafka-librdkafka", "ack", "commit(message)"},
    {"kafka-librdkafka", "auto_ack",
     "enable.auto.offset.store=false, and store_offsets(message) after the work"},
    {"kafka-librdkafka", "batch", "consume(num_messages={1})"},
    {"kafka", "ack", "commitSync({partition: offset + 1})"},
    {"kafka", "auto_ack", "enable.auto.commit=false"},
    {"kafka", "batch", "max.poll.records={1}"},
    {"kafka", "begins_at", "consumer: auto.offset.reset={1}"},
    {"kafka", "commit_every", "enable.auto.commit=false"},
    {"kafka", "commits", "commit the lowest offset of the partition that is still in progress"},
    {"kafka", "confirms", "acks=all, and wait for the result of each send"},
    {"kafka", "dead_letter_queue", "consumer: send a record to a dead-letter topic before skipping it"},
    {"kafka", "idempotent_producer", "producer: enable.idempotence=true"},
    {"kafka", "gives_up_after", "after {1} failed attempts: commit(offset + 1)"},
    {"kafka", "on_failure", "on failure: seek(partition, offset)"},
    {"kafka", "partition_by", "producer: record key = <entity or business ID>"},
    {"kafka", "partitions", "kafka-topics.sh --alter --topic <topic> --partitions {1}"},
    {"kafka", "poll_timeout", "max.poll.interval.ms={3}"},
    {"kafka", "session_timeout", "consumer: session.timeout.ms={3}"},
    {"kafka", "time_to_live", "topic: retention.ms={3}"},
    {"kafka", "transactional",
     "producer: transactional.id=<stable ID>, and send the offsets to the transaction\nconsumer: "
     "isolation.level=read_committed"},

    {"service-bus", "ack", "CompleteMessageAsync"},
    {"service-bus", "auto_ack", "ReceiveMode = PeekLock"},
    {"service-bus", "deduplication_window", "duplicateDetectionHistoryTimeWindow: PT{2}S"},
    {"service-bus", "deduplicate_by", "MessageId = <business_id>"},
    {"service-bus", "lease", "lockDuration: PT{2}S"},
    {"service-bus", "max_renewal", "MaxAutoLockRenewalDuration = Timeout.InfiniteTimeSpan"},
    {"service-bus", "message_groups", "requiresSession: true, and SessionId = <one constant>"},
    {"service-bus", "on_failure", "on failure: AbandonMessageAsync"},
    {"service-bus", "renew_every", "every {1}: RenewMessageLockAsync"},
    {"service-bus", "time_to_live", "defaultMessageTimeToLive: PT{2}S"},
    {"service-bus", "max_attempts", "maxDeliveryCount: {1}"},
    {"service-bus", "concurrency", "MaxConcurrentCalls = {1}"},
    {"service-bus", "workers", "MaxConcurrentCalls = {1}"},

    {"pubsub", "ack", "message.ack()"},
    {"pubsub", "dead_letter_queue", "subscription: --dead-letter-topic=<topic>"},
    {"pubsub", "lease", "subscription: --ack-deadline={2}"},
    {"pubsub", "message_groups",
     "subscription: --enable-message-ordering, and publish with one ordering key"},
    {"pubsub", "on_failure", "on failure: message.nack()"},
    {"pubsub", "renew_every", "every {1}: modifyAckDeadline"},
    {"pubsub", "time_to_live", "subscription: --message-retention-duration={2}s"},
    {"pubsub", "max_attempts", "subscription: --max-delivery-attempts={1}"},

    {"jetstream", "ack", "msg.Ack()"},
    {"jetstream", "ack_covers_earlier", "consumer: AckPolicy = AckExplicitPolicy"},
    {"jetstream", "auto_ack", "consumer: AckPolicy = AckExplicitPolicy"},
    {"jetstream", "dead_letter_queue",
     "store $JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.<stream>.<consumer> in a stream"},
    {"jetstream", "deduplication_window", "stream: Duplicates = {2}s"},
    {"jetstream", "deduplicate_by", "Nats-Msg-Id: <business_id>"},
    {"jetstream", "lease", "consumer: AckWait = {3}ms"},
    {"jetstream", "length_limit", "stream: MaxMsgs = {1}"},
    {"jetstream", "on_failure", "on failure: msg.Nak()"},
    {"jetstream", "survives_crash", "stream: Storage = FileStorage"},
    {"jetstream", "overflow", "stream: Discard = DiscardNew"},
    {"jetstream", "renew_every", "every {1}: msg.InProgress()"},
    {"jetstream", "time_to_live", "stream: MaxAge = {2}s"},
    {"jetstream", "max_attempts", "consumer: MaxDeliver = {1}"},
    {"jetstream", "max_in_flight", "consumer: MaxAckPending = {1}"},

    {"beanstalkd", "ack", "delete <id>"},
    {"beanstalkd", "lease", "put <priority> <delay> {2} <bytes>"},
    {"beanstalkd", "on_failure", "on failure: release <id> <priority> 0"},
    {"beanstalkd", "survives_crash", "beanstalkd -b <directory>"},
    {"beanstalkd", "renew_every", "every {1}: touch <id>"},

    {"celery", "ack", "return from the task, with acks_late=True and task_reject_on_worker_lost=True"},
    {"celery", "acks_on_crash", "task_reject_on_worker_lost = True"},
    {"celery", "auto_ack", "acks_late=True and task_reject_on_worker_lost=True"},
    {"celery", "lease", "broker_transport_options[\"visibility_timeout\"] = {2}"},
    {"celery", "on_failure", "on failure: raise Reject(requeue=True)"},
    {"celery", "survives_crash", "redis.conf: appendonly yes"},

    {"bullmq", "ack", "return from the processor"},
    {"bullmq", "lease", "worker option: lockDuration: {3}"},
    {"bullmq", "on_failure", "job option: attempts: <more than 1>"},
    {"bullmq", "survives_crash", "redis.conf: appendonly yes"},
    {"bullmq", "max_attempts", "job option: attempts: {1}\nworker option: maxStalledCount: {4}"},

    {"sidekiq", "ack", "return from perform"},
    {"sidekiq", "survives_crash", "redis.conf: appendonly yes"},
    {"sidekiq", "max_attempts", "sidekiq_options retry: {4}"},

    {"redis-streams", "ack", "XACK <stream> <group> <id>"},
    {"redis-streams", "auto_ack", "XREADGROUP without NOACK"},
    {"redis-streams", "lease", "XAUTOCLAIM <stream> <group> <consumer> {3} 0"},
    {"redis-streams", "renew_every", "every {1}: XCLAIM <stream> <group> <consumer> 0 <id> JUSTID"},
    {"redis", "survives_crash", "redis.conf: appendonly yes"},

    {"github", "redrive_every",
     "every {1}: POST /repos/<owner>/<repo>/hooks/<hook>/deliveries/<failed delivery>/attempts"},
    {"stripe", "redrive_every", "every {1}: GET /v1/events?delivery_success=false, and handle each event"},
    {"webhook", "ack", "respond with HTTP 200"},
    {"webhook", "dead_letter_queue", "fetch the failed deliveries from the sender"},
    {"webhook", "on_failure", "on failure: respond with HTTP 500"},

    {"paypal", "key", "PayPal-Request-Id"},
    {"checkout_com", "key", "Cko-Idempotency-Key"},
    {"cache", "unique_record", "write the key only if it is absent, as with SET NX"},
    {"cache", "record_kept_for", "write the key without an expiry"},

    {"", "ack", "acknowledge the message"},
    {"", "isolation", "BEGIN ISOLATION LEVEL SERIALIZABLE;  -- retry after SQLSTATE 40001"},
    {"", "key", "Idempotency-Key"},
    {"", "on_failure", "on failure: requeue the message"},
    {"", "record_kept_for", "-- remove the job that runs DELETE FROM processed"},
    {"", "redrive_every", "every {1}: publish the dead letters again"},
    {"", "requeue_after", "on failure: sleep {1} before the message is retried"},
    {"", "unique_record", "CREATE UNIQUE INDEX ON processed (consumer, key);"},
};

std::string with_value_of(const Part& part, const ProductSpelling& row) {
  const ParamSpec* spec = find_param(part, row.name);
  const Value value = spec != nullptr ? spec->get(part.params) : Value{};
  const Duration time = std::holds_alternative<Duration>(value) ? std::get<Duration>(value) : Duration{};
  const std::int64_t count = std::holds_alternative<std::int64_t>(value) ? std::get<std::int64_t>(value) : 0;
  return fill_places(row.code, {param_text(part, row.name), std::to_string((time - 1ns) / 1s + 1),
                                std::to_string(time / 1ms), std::to_string(count - 1)});
}

std::string spelling_at(const Part& part, const Part& server, std::string_view name) {
  const std::string redelivery = param_text(server, "redelivery");
  const std::string products[] = {param_text(part, "product"), param_text(server, "product"),
                                  redelivery == "offset" ? "kafka" : redelivery,
                                  std::string(part.kind->name)};
  for (const ProductSpelling& row : kProductSpellings) {
    const auto matches = [&row](const std::string& product) { return product.starts_with(row.product); };
    if (row.name == name && std::any_of(std::begin(products), std::end(products), matches))
      return with_value_of(part, row);
  }
  return {};
}

}  // namespace

std::string client_code(const Board& board, const Part& part, std::span<const LinkId> links,
                        std::string_view name) {
  std::vector<std::string> spellings;
  for (const LinkId id : links) {
    const Link& link = board.links[index(id)];
    // The settings of a client library do not apply to requests.
    if (link.carries_requests && name != "ack") continue;
    add_once(spellings, spelling_at(part, board.parts[index(link.server)], name));
  }
  return joined(spellings, "\n");
}

std::string product_code(const Board& board, const Part& part, std::string_view name) {
  // A worker's "survives_crash" is about its own memory, and not about its broker's.
  if ((part.role != Role::consumer && part.role != Role::publisher) || name == "survives_crash")
    return spelling_at(part, part, name);
  return client_code(board, part, part.role == Role::consumer ? part.input_links() : part.links, name);
}

}  // namespace ackboard
