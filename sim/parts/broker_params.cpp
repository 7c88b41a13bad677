// What a scenario may say of a broker, and when that does nothing.
#include <algorithm>
#include <array>
#include <string>

#include "sim/board.hpp"
#include "sim/param.hpp"
#include "sim/parts/broker.hpp"
#include "sim/parts/consumer.hpp"
#include "sim/queues/products.hpp"
#include "sim/queues/queue_kind.hpp"

namespace ackboard {
namespace {

constexpr std::array<std::string_view, 4> kLateAcks{"refused", "accepted_if_latest", "accepted",
                                                    "accepted_if_out"};
constexpr std::array<std::string_view, 3> kRequeueTo{"old_place", "end", "front"};
constexpr std::array<std::string_view, 2> kPartitionBy{"key", "turn"};
constexpr std::array<std::string_view, 2> kRebalance{"eager", "cooperative"};
constexpr std::array<std::string_view, 2> kBeginsAt{"latest", "earliest"};
constexpr std::string_view kOutlivesCrash[] = {"persistent", "confirmed", "nothing"};
constexpr std::array<std::string_view, 2> kOverflow{"drops_oldest", "refuses"};
constexpr std::array<std::string_view, 2> kKnownBy{"business_id", "content"};

// State has a byte for the partition of a message.
constexpr std::int64_t kMostPartitions = 200;

Sentence needs_leases(const Board& board, std::size_t part) {
  return {std::string(board.parts[part].queue_kind->no_lease), {}};
}

Sentence needs_positions(const Board& board, std::size_t part) {
  const QueueKind& kind = *board.parts[part].queue_kind;
  if (kind.has_positions) return {};
  return {"does nothing on a {1} broker, which has no topics; they need \"redelivery\": \"offset\"",
          {std::string(kind.name)}};
}

Sentence needs_tries(const Board& board, std::size_t part) {
  if (!board.parts[part].queue_kind->has_positions) return {};
  return "does nothing: a topic delivers a message as often as somebody reads it";
}

// One that is given back has no place to go to but its own.
Sentence needs_a_queue(const Board& board, std::size_t part) {
  if (!board.parts[part].queue_kind->has_positions) return {};
  return "does nothing: a topic keeps its order, and a consumer goes back in it";
}

// A handler can refuse a message for good, whatever tries are left.
bool may_be_refused(const Board& board, std::size_t part) {
  const std::vector<LinkId>& links = board.parts[part].links;
  return std::any_of(links.begin(), links.end(), [&](LinkId id) {
    const Link& link = board.links[index(id)];
    if (link.talk != Talk::consuming) return false;
    const std::vector<BoardStep>& steps = board.parts[index(link.client)].steps;
    const bool calls = std::any_of(steps.begin(), steps.end(),
                                   [](const BoardStep& step) { return step.kind->role == StepRole::calls; });
    const auto& params = board.params<ConsumerParams>(link.client);
    return calls || params.on_failure == OnFailure::refuse || params.gives_up_after;
  });
}

Sentence needs_a_last_try(const Board& board, std::size_t part) {
  const auto& params = board.params<BrokerParams>(PartId{static_cast<std::uint16_t>(part)});
  const bool lets_go = (params.length_limit || params.time_to_live) &&
                       params.dead_letters_expired.value_or(board.parts[part].queue_kind->keeps_expired);
  if (board.parts[part].tries != INT64_MAX || lets_go) return {};
  if (may_be_refused(board, part)) return {};
  return "does nothing with unlimited tries, because none is the last";
}

Sentence needs_connections(const Board& board, std::size_t part) {
  if (board.parts[part].queue_kind->lives_by_connections()) return {};
  return "does nothing: only on a connection broker a message is held without a clock";
}

Sentence knows_only_retries(const Board& board, std::size_t part) {
  if (!board.parts[part].queue_kind->has_positions) return {};
  return "does nothing: a topic knows only what a producer's library sends once more (\"drops_retries\")";
}

Sentence needs_a_log(const Board& board, std::size_t part) {
  if (!board.parts[part].queue_kind->has_positions) return {};
  return "does nothing: a topic keeps committed positions as safe as its messages";
}

// Whether it comes before the position that is committed with it: only who reads a topic has one.
Sentence needs_who_reads_a_topic(const Board& board, std::size_t part) {
  if (Sentence why = needs_positions(board, part); !why.empty()) return why;
  const std::vector<LinkId>& links = board.parts[part].links;
  bool has = false;
  for (const LinkId id : links) {
    const Link& link = board.links[index(id)];
    const Part& client = board.parts[index(link.client)];
    if (link.talk != Talk::publishing || client.role != Role::consumer) continue;
    if (!board.links[index(client.links.front())].has_positions) continue;
    has = true;
    if (!board.params<ConsumerParams>(link.client).handler_commits())
      return {
          "does nothing for `{1}`: its client library commits positions by itself, outside of every "
          "transaction; leave out \"commit_every\" and \"auto_ack\"",
          {client.drafted}};
  }
  return has ? "" : "does nothing: nobody publishes to it who reads from another topic";
}

// A handler that gives nothing back needs no rule for that.
Sentence needs_somebody_who_gives_back(const Board& board, std::size_t part) {
  if (Sentence why = needs_tries(board, part); !why.empty()) return why;
  const auto& params = board.params<BrokerParams>(PartId{static_cast<std::uint16_t>(part)});
  return params.tries == INT64_MAX ? "does nothing with unlimited tries" : "";
}

Sentence needs_a_limit(const Board& board, std::size_t part) {
  const bool has =
      board.params<BrokerParams>(PartId{static_cast<std::uint16_t>(part)}).length_limit.has_value();
  return has ? "" : "does nothing without \"length_limit\"";
}

Sentence needs_a_queue_that_lets_go(const Board& board, std::size_t part) {
  const auto& params = board.params<BrokerParams>(PartId{static_cast<std::uint16_t>(part)});
  if (!params.dead_letter_queue) return "does nothing without \"dead_letter_queue\"";
  if (params.length_limit || params.time_to_live) return {};
  return "does nothing without \"time_to_live\" or \"length_limit\"";
}

Sentence needs_a_short_queue(const Board& board, std::size_t part) {
  if (!board.parts[part].queue_kind->has_positions) return {};
  return "is not simulated for a topic; what it deletes by age is \"time_to_live\"";
}

Sentence needs_a_window(const Board& board, std::size_t part) {
  const auto& params = board.params<BrokerParams>(PartId{static_cast<std::uint16_t>(part)});
  return params.drops_repeats_for ? "" : "does nothing without \"drops_repeats_for\"";
}

// What a queue does with messages of its own accord.
void add_limit_params(std::vector<ParamSpec>& all) {
  all.push_back(param<BrokerParams, &BrokerParams::ack_timeout>(
      {.name = "ack_timeout",
       .type = ParamType::duration,
       .standard = Duration{30min},
       .least = Duration{1ms},
       .most = kLongestDuration,
       .meaning =
           "After how long without an acknowledgment a channel is closed, so that all it holds comes back. "
           "It is looked for every 60 s.",
       .source = "RabbitMQ since 3.8.17: consumer_timeout is 30 min; measured on 3.10.8",
       .endless = "never",
       .in_vain = needs_connections}));
  all.push_back(param<BrokerParams, &BrokerParams::unsettled_limit>(
      {.name = "unsettled_limit",
       .type = ParamType::count,
       .least = std::int64_t{1},
       .most = std::int64_t{100'000'000},
       .meaning = "How many messages of a queue its consumers may hold together; above it only repeats are "
                  "handed out.",
       .unset = "as many as each consumer takes",
       .in_vain = needs_a_queue}));
  all.push_back(param<BrokerParams, &BrokerParams::message_groups>(
      {.name = "message_groups",
       .type = ParamType::count,
       .least = std::int64_t{1},
       .most = kMostPartitions,
       .meaning =
           "Into how many groups the jobs fall, in turn. While a message of a group is with a consumer, "
           "no other one of that group is handed out, unless in the same batch.",
       .unset = "no message waits for another",
       .in_vain = needs_a_queue}));
  all.push_back(param<BrokerParams, &BrokerParams::length_limit>(
      {.name = "length_limit",
       .type = ParamType::count,
       .least = std::int64_t{1},
       .most = std::int64_t{100'000'000},
       .meaning = "How many messages may wait in a queue. Those that consumers hold count too, but not on a "
                  "connection broker.",
       .unset = "as many as its memory holds",
       .in_vain = needs_a_short_queue}));
  all.push_back(param<BrokerParams, &BrokerParams::overflow>(
      {.name = "overflow",
       .type = ParamType::choice,
       .standard = std::int64_t{0},
       .meaning =
           "What a full queue does: it drops its oldest message, though that was confirmed, or it refuses "
           "the new one.",
       .source = "measured on RabbitMQ 3.10.8: drop-head unless x-overflow says otherwise",
       .choices = kOverflow,
       .in_vain = needs_a_limit}));
  all.push_back(param<BrokerParams, &BrokerParams::time_to_live>(
      {.name = "time_to_live",
       .type = ParamType::duration,
       .least = Duration{1ms},
       .most = kLongestDuration,
       .meaning = "How long a message may wait before its broker lets it go.",
       .unset = "for ever"}));
  all.push_back(param<BrokerParams, &BrokerParams::dead_letters_expired>(
      {.name = "dead_letters_expired",
       .type = ParamType::boolean,
       .meaning =
           "Whether what waited for too long, or was too much for its queue, goes to the dead-letter queue; "
           "else it is gone.",
       .source = "RabbitMQ does so, Service Bus if it is asked to; SQS, Pub/Sub and JetStream delete it",
       .unset = "yes on a connection broker, no on others",
       .in_vain = needs_a_queue_that_lets_go}));
  all.push_back(param<BrokerParams, &BrokerParams::names_messages>(
      {.name = "names_messages",
       .type = ParamType::boolean,
       .standard = false,
       .meaning =
           "Whether the broker gives each message its id, so that one that a relay sends again, or somebody "
           "moves back (\"redrive\"), has a new one; else its publisher does.",
       .source = "SQS developer guide, MessageId and dead-letter queue redrive",
       .in_vain = needs_a_queue}));
  all.push_back(param<BrokerParams, &BrokerParams::drops_repeats_for>(
      {.name = "drops_repeats_for",
       .type = ParamType::duration,
       .least = Duration{1ms},
       .most = kLongestDuration,
       .meaning =
           "How long the broker knows a publish again: a repeat is confirmed and dropped. The time begins "
           "with the first one.",
       .unset = "not at all",
       .in_vain = knows_only_retries}));
  all.push_back(param<BrokerParams, &BrokerParams::known_by>(
      {.name = "known_by",
       .type = ParamType::choice,
       .standard = std::int64_t{0},
       .meaning = "What makes a publish a repeat: the business id that it names, or the same content.",
       .source = "SQS FIFO: an id of one's own, or a hash of the body; JetStream: Nats-Msg-Id",
       .choices = kKnownBy,
       .in_vain = needs_a_window}));
  all.push_back(param<BrokerParams, &BrokerParams::forgets_settled>(
      {.name = "forgets_settled",
       .type = ParamType::boolean,
       .standard = false,
       .meaning = "Whether a restart makes it forget the publishes whose messages were acknowledged.",
       .source = "measured on JetStream 2.9.10: a work queue does, other streams do not",
       .in_vain = needs_a_window}));
  all.push_back(param<BrokerParams, &BrokerParams::drops_retries>(
      {.name = "drops_retries",
       .type = ParamType::boolean,
       .standard = false,
       .meaning =
           "Whether it knows what the library of a producer sends once more by itself. What a user sends "
           "again, or a process that has started anew, is new to it.",
       .source = "Kafka: enable.idempotence is true from 3.0; measured with librdkafka 2.0.2",
       .in_vain = needs_positions}));
  all.push_back(param<BrokerParams, &BrokerParams::transactional>(
      {.name = "transactional",
       .type = ParamType::boolean,
       .standard = false,
       .meaning =
           "Whether what a handler publishes here is there only once it has committed its position in the "
           "topic that it reads: both or neither. An effect elsewhere is no part of that.",
       .source = "Kafka: needs a producer with a transactional.id, and readers with isolation.level "
                 "read_committed; by its documentation, not measured",
       .in_vain = needs_who_reads_a_topic}));
  all.push_back(param<BrokerParams, &BrokerParams::saves_acks_after>(
      {.name = "saves_acks_after",
       .type = ParamType::duration,
       .standard = Duration{0s},
       .least = Duration::zero(),
       .most = Duration{1h},
       .meaning = "How long an acknowledgment is only in its memory. A crash brings those messages back.",
       .source =
           "measured after kill -9: up to 1 s on a classic queue of RabbitMQ, 0.1 s on a quorum queue, 0.3 s "
           "on JetStream",
       .in_vain = needs_a_log}));
  all.push_back(param<BrokerParams, &BrokerParams::returns_at_disconnect>(
      {.name = "returns_at_disconnect",
       .type = ParamType::boolean,
       .standard = false,
       .meaning =
           "Whether what a client holds comes back as soon as its connection ends, and not with its lease.",
       .source = "measured: beanstalkd 1.12 does, JetStream, Redis and SQS do not",
       .in_vain = needs_leases}));
  all.push_back(param<BrokerParams, &BrokerParams::outlives_crash>(
      {.name = "outlives_crash",
       .type = ParamType::choice,
       .standard = std::int64_t{0},
       .meaning = "What it still has after a crash: what was published as persistent, all that it confirmed, "
                  "or nothing.",
       .source = "measured: persistent on a classic queue, confirmed on a quorum queue; Redis without a log "
                 "and beanstalkd without -b keep their messages in memory",
       .choices = kOutlivesCrash}));
}

void add_topic_params(std::vector<ParamSpec>& all) {
  all.push_back(param<BrokerParams, &BrokerParams::partitions>(
      {.name = "partitions",
       .type = ParamType::count,
       .standard = std::int64_t{1},
       .least = std::int64_t{1},
       .most = kMostPartitions,
       .meaning = "Into how many parts a topic is divided; one consumer of a group reads each, in order.",
       .source = "Kafka: num.partitions is 1",
       .in_vain = needs_positions}));
  all.push_back(param<BrokerParams, &BrokerParams::partition_by>(
      {.name = "partition_by",
       .type = ParamType::choice,
       .standard = std::int64_t{0},
       .meaning = "Which partition a message comes to: that of its business id, or the next in turn.",
       .source = "Kafka's Java client: a hash of the key, if there is one",
       .choices = kPartitionBy,
       .in_vain = needs_positions}));
  all.push_back(param<BrokerParams, &BrokerParams::rebalance>(
      {.name = "rebalance",
       .type = ParamType::choice,
       .standard = std::int64_t{0},
       .meaning =
           "What consumers give up when their group changes: all partitions, or those that change hands.",
       .source = "Kafka's Java client: the range assignor, which is eager, comes first",
       .choices = kRebalance,
       .in_vain = needs_positions}));
  all.push_back(param<BrokerParams, &BrokerParams::session_timeout>(
      {.name = "session_timeout",
       .type = ParamType::duration,
       .standard = Duration{45s},
       .least = Duration{1ms},
       .most = kLongestDuration,
       .meaning = "After how long without a sign of life a group gives a consumer's partitions to others.",
       .source = "Kafka: session.timeout.ms is 45 s from 3.0",
       .in_vain = needs_positions}));
  all.push_back(param<BrokerParams, &BrokerParams::begins_at>(
      {.name = "begins_at",
       .type = ParamType::choice,
       .standard = std::int64_t{0},
       .meaning =
           "Where a group begins that has committed no position: behind all that is there, or at its start.",
       .source = "Kafka: auto.offset.reset is latest",
       .choices = kBeginsAt,
       .in_vain = needs_positions}));
}

// Messages age in the buffer of a client, so it matters how large that is.
Sentence fills_no_buffer(const Board& board, std::size_t part) {
  const auto& params = board.params<BrokerParams>(PartId{static_cast<std::uint16_t>(part)});
  const std::string_view usual = params.pushes && params.product ? buffer_of_clients(*params.product) : "";
  if (usual.empty()) return {};
  for (const LinkId id : board.parts[part].links) {
    const Link& link = board.links[index(id)];
    if (link.talk != Talk::consuming || board.params<ConsumerParams>(link.client).prefetch) continue;
    return {
        "pushes messages into the buffers of its clients, usually {1}; `{2}` says no \"prefetch\", so it "
        "holds no more than it works on",
        {std::string(usual), board.parts[index(link.client)].drafted}};
  }
  return {};
}

}  // namespace

std::span<const ParamSpec> broker_params() {
  static const std::vector<ParamSpec> specs = [] {
    ParamSpec product = param<BrokerParams, &BrokerParams::product>(
        {.name = "product",
         .type = ParamType::choice,
         .meaning = "Takes its values for all that is not said here from this one; `ackboard catalog "
                    "sqs-standard` lists them.",
         .unset = "the defaults below",
         .choices = queue_product_names(),
         .products = queue_products(),
         .in_vain = fills_no_buffer});
    product.set = set_queue_product;
    std::vector<ParamSpec> all{
        product,
        param<BrokerParams, &BrokerParams::redelivery>(
            {.name = "redelivery",
             .type = ParamType::choice,
             .standard = std::int64_t{0},
             .meaning = "When an unsettled message comes back: when its connection ends, when its lease "
                        "ends, or when "
                        "somebody else reads on from the last committed position.",
             .source = "connection: RabbitMQ, docs/confirms.md; lease: SQS, Service Bus, Pub/Sub, JetStream; "
                       "offset: Kafka",
             .choices = queue_kind_names()}),
        param<BrokerParams, &BrokerParams::tries>(
            {.name = "tries",
             .type = ParamType::count,
             .standard = std::int64_t{5},
             .least = std::int64_t{1},
             .most = std::int64_t{1'000'000},
             .meaning = "How often a message is delivered at the most; a delivery limit L of RabbitMQ is L + "
                        "1 tries.",
             .source =
                 "Kafka share groups 5, Pub/Sub dead letter 5, AWS advice for Lambda 5; not RabbitMQ's 20",
             .endless = "unlimited",
             .in_vain = needs_tries}),
        param<BrokerParams, &BrokerParams::counts_given_back>(
            {.name = "counts_given_back",
             .type = ParamType::boolean,
             .standard = true,
             .meaning =
                 "Whether a delivery that its handler gives back counts as a try; else only one that was "
                 "lost does.",
             .source = "RabbitMQ up to 4.2 and all others: yes; its quorum queues from 4.3: no",
             .in_vain = needs_somebody_who_gives_back}),
        param<BrokerParams, &BrokerParams::dead_letter_queue>(
            {.name = "dead_letter_queue",
             .type = ParamType::boolean,
             .standard = false,
             .meaning = "Whether a message is set aside after its last try; without, it is dropped.",
             .source = "RabbitMQ, Kafka share groups: none unless configured",
             .in_vain = needs_a_last_try}),
        param<BrokerParams, &BrokerParams::lease>(
            {.name = "lease",
             .type = ParamType::duration,
             .standard = Duration{30s},
             .least = Duration{1ms},
             .most = kLongestDuration,
             .meaning = "How long a message is hidden after it was read; only on a lease broker.",
             .source = "SQS visibility timeout 30 s; JetStream ack wait 30 s",
             .in_vain = needs_leases}),
        param<BrokerParams, &BrokerParams::backoff>(
            {.name = "backoff",
             .type = ParamType::durations,
             .least = Duration{1ms},
             .most = kLongestDuration,
             .meaning =
                 "The leases of the first delivery of a message, of its second and so on; the last one holds "
                 "for all that follow.",
             .unset = "all have the same lease",
             .in_vain = needs_leases}),
        param<BrokerParams, &BrokerParams::returns_after>(
            {.name = "returns_after",
             .type = ParamType::duration,
             .standard = Duration{0s},
             .least = Duration::zero(),
             .most = kLongestDuration,
             .meaning =
                 "How long a message that a handler gives back stays hidden. Its worker is free meanwhile.",
             .source =
                 "SQS: ChangeMessageVisibility; JetStream: -NAK with a delay, measured; at once unless a "
                 "client asks for it",
             .in_vain = needs_leases}),
        param<BrokerParams, &BrokerParams::pushes>(
            {.name = "pushes",
             .type = ParamType::boolean,
             .standard = false,
             .meaning =
                 "Whether a consumer is handed messages as soon as its prefetch has room, so that they age "
                 "in its buffer; else it asks when a worker is free.",
             .source = "measured on JetStream; Service Bus, Pub/Sub and Celery by their documentation; SQS "
                       "does not",
             .in_vain = needs_leases}),
        param<BrokerParams, &BrokerParams::late_ack>(
            {.name = "late_ack",
             .type = ParamType::choice,
             .standard = std::int64_t{0},
             .meaning =
                 "What an acknowledgment does that arrives after the lease ended; only on a lease broker.",
             .source =
                 "refused: SQS FIFO, Service Bus; accepted_if_latest: SQS standard; accepted: JetStream; "
                 "accepted_if_out: Celery on Redis",
             .choices = kLateAcks,
             .in_vain = needs_leases}),
        param<BrokerParams, &BrokerParams::ack_covers_earlier>(
            {.name = "ack_covers_earlier",
             .type = ParamType::boolean,
             .standard = false,
             .meaning =
                 "Whether one acknowledgment for several (\"ack_every\") stands for all that was handed "
                 "out before, handled or not; else it names each.",
             .source = "JetStream: AckAll; SQS, Service Bus, Pub/Sub, Redis and beanstalkd name each message",
             .in_vain = needs_leases}),
        param<BrokerParams, &BrokerParams::sweep>(
            {.name = "sweep",
             .type = ParamType::duration,
             .standard = Duration{0s},
             .least = Duration::zero(),
             .most = kLongestDuration,
             .meaning = "How often ended leases are looked for: a message comes back with the next look. 0 "
                        "s: at once.",
             .source =
                 "SQS, Service Bus, JetStream: at once; Celery on Redis: about every 100 s (kombu PR 2558)",
             .in_vain = needs_leases}),
        param<BrokerParams, &BrokerParams::requeue_to>(
            {.name = "requeue_to",
             .type = ParamType::choice,
             .standard = std::int64_t{0},
             .meaning =
                 "Where a message goes that comes back: to its old place; or before all that is new, in the "
                 "order "
                 "in which they came back. end: the same, but behind all others if its handler gave it back.",
             .source = "measured: old_place on a classic queue of RabbitMQ, front on JetStream and on a "
                       "quorum queue with "
                       "a delivery limit, end on one without",
             .choices = kRequeueTo,
             .in_vain = needs_a_queue}),
    };
    add_limit_params(all);
    add_topic_params(all);
    add_machine_params<BrokerParams>(all, 1000, 1'000'000'000);
    return all;
  }();
  return specs;
}

// Simulated all the same, for what is compared may be an idea.
Sentence lacked_by_product(const Board& board, std::size_t part, std::string_view param) {
  const auto& product = board.params<BrokerParams>(PartId{static_cast<std::uint16_t>(part)}).product;
  if (!product) return {};
  if (const Duration most = longest_lease(*product);
      param == "lease" && board.params<BrokerParams>(PartId{static_cast<std::uint16_t>(part)}).lease > most) {
    const auto minutes = most / 1min;
    return {"is simulated, but {1} allows {2} at the most",
            {std::string(queue_product_names()[static_cast<std::size_t>(*product)]),
             minutes % 60 == 0 ? std::to_string(minutes / 60) + " h" : std::to_string(minutes) + " min"}};
  }
  if (!queue_product_lacks(*product, param)) return {};
  return {"is simulated, but {1} has nothing like it",
          {std::string(queue_product_names()[static_cast<std::size_t>(*product)])}};
}

}  // namespace ackboard
