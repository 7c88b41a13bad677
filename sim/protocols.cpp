// All protocols, each a row. To add one: a row here, or in the StoreKind that speaks it.
#include "sim/find_kind.hpp"
#include "sim/stores/store_kind.hpp"

namespace ackboard {
namespace {

constexpr ProtocolKind kProtocols[] = {
    {.name = "amqp",
     .meaning = "AMQP 0-9-1: one TCP connection per link; an acknowledgment gets no reply.",
     .source = "measured on RabbitMQ 3.10.8: publish to confirm is one round trip; rabbitmq-website, "
               "docs/confirms.md",
     .request_round_trips = 1,
     .acknowledgment_round_trips = 1,
     .loses_one_alone = false},
    {.name = "http1",
     .meaning = "HTTP/1.1 with one keep-alive connection per concurrent request; the response to a delivery "
                "acknowledges it.",
     .source = "RFC 9112; measured: one round trip per request on an open connection",
     .request_round_trips = 1,
     .acknowledgment_round_trips = 1,
     .loses_one_alone = true},
    {.name = "http2",
     .meaning =
         "HTTP/2 with concurrent requests on one connection; the response to a delivery acknowledges it.",
     .source = "RFC 9113: one round trip per request on an open connection",
     .request_round_trips = 1,
     .acknowledgment_round_trips = 1,
     .loses_one_alone = true},
    {.name = "sql",
     .meaning = "A database connection: statements share one TCP connection, and each waits for its result.",
     .source = "measured on PostgreSQL 15: a statement takes one round trip",
     .request_round_trips = 1,
     .acknowledgment_round_trips = 1,
     .loses_one_alone = false},
    {.name = "in_process",
     .meaning = "A function call within one process, with no network delay.",
     .source = "by definition",
     .request_round_trips = 0,
     .acknowledgment_round_trips = 0,
     .loses_one_alone = true},
    {.name = "sqs",
     .meaning = "The Amazon SQS API; an acknowledgment is a DeleteMessage request, and the worker waits for "
                "its response.",
     .source = "SQS developer guide: DeleteMessage after ReceiveMessage",
     .request_round_trips = 1,
     .acknowledgment_round_trips = 1,
     .loses_one_alone = true,
     .answers_acknowledgments = true,
     .needs_lease = true},
    {.name = "kafka",
     .meaning = "The Kafka protocol: one TCP connection per link; the client retries requests that were lost "
                "with it.",
     .source = "Kafka protocol guide; measured on librdkafka 2.0.2: an interrupted commit is retried",
     .request_round_trips = 1,
     .acknowledgment_round_trips = 1,
     .loses_one_alone = false},
};

}  // namespace

std::span<const ProtocolKind* const> protocol_kinds() {
  static const auto kinds = with_rows_of_stores<ProtocolKind>(kProtocols, &StoreKind::protocols);
  return kinds;
}

const ProtocolKind* find_protocol_kind(std::string_view name) { return find_kind(protocol_kinds(), name); }

}  // namespace ackboard
