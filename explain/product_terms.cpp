#include "explain/product_terms.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "sim/parts/broker.hpp"
#include "sim/queues/products.hpp"

namespace ackboard {
namespace {

// The first row is for boards without a product.
constexpr std::array kProductTerms{
    ProductTerms{},
    ProductTerms{.family = "rabbitmq",
                 .ack = "ack",
                 .acked_it = "acked it",
                 .was_acked = "it was acked",
                 .requeued_it = "nacked it with requeue",
                 .rejected_it = "nacked it without requeue",
                 .ack_timeout = "consumer timeout",
                 .dead_letters = "dead-letter exchange",
                 .confirms = "publisher confirms"},
    ProductTerms{.family = "sqs",
                 .ack = "delete request",
                 .acked_it = "sent a delete request for it",
                 .was_acked = "it was deleted",
                 .lease = "visibility timeout",
                 .requeued_it = "made it visible again",
                 .attempt = "receive",
                 .renewal = "ChangeMessageVisibility"},
    ProductTerms{.family = "kafka",
                 .ack = "offset commit",
                 .acked_it = "marked its offset for commit",
                 .was_acked = "its offset was committed",
                 .requeued_it = "rewound to its offset",
                 .poll_timeout = "max.poll.interval.ms",
                 .dead_letters = "dead-letter topic",
                 .confirms = "producer acks"},
    ProductTerms{.family = "service-bus",
                 .ack = "Complete call",
                 .acked_it = "completed it",
                 .was_acked = "it was completed",
                 .lease = "message lock",
                 .requeued_it = "abandoned it",
                 .renewal = "a lock renewal"},
    ProductTerms{.family = "pubsub",
                 .ack = "ack",
                 .acked_it = "acked it",
                 .was_acked = "it was acked",
                 .lease = "ack deadline",
                 .requeued_it = "nacked it",
                 .dead_letters = "dead-letter topic",
                 .renewal = "modifyAckDeadline"},
    ProductTerms{.family = "jetstream",
                 .ack = "ack",
                 .acked_it = "acked it",
                 .was_acked = "it was acked",
                 .lease = "AckWait",
                 .requeued_it = "sent a nak for it",
                 .rejected_it = "terminated it",
                 .confirms = "publish acks",
                 .renewal = "an in-progress ack"},
    ProductTerms{.family = "beanstalkd",
                 .ack = "delete command",
                 .acked_it = "sent a delete command for it",
                 .was_acked = "it was deleted",
                 .lease = "time to run",
                 .requeued_it = "released it",
                 .attempt = "reservation",
                 .renewal = "the touch command"},
    ProductTerms{.family = "celery",
                 .ack = "ack",
                 .acked_it = "acked it",
                 .was_acked = "it was acked",
                 .lease = "visibility timeout"},
    ProductTerms{.family = "redis-streams",
                 .ack = "XACK",
                 .acked_it = "sent XACK for it",
                 .lease = "min-idle-time",
                 .renewal = "XCLAIM"},
    // The last row is for every webhook sender.
    ProductTerms{.family = "webhook", .ack = "2xx response", .attempt = "attempt"},
};

const ProductTerms& terms_of_broker(const Part& broker) {
  if (broker.queue_kind->is_sender) return webhook_terms();
  const auto& product = std::any_cast<const BrokerParams&>(broker.params).product;
  if (!product) return kProductTerms.front();
  const std::string_view name = queue_product_names()[static_cast<std::size_t>(*product)];
  const auto* found = std::find_if(kProductTerms.begin() + 1, kProductTerms.end(),
                                   [name](const ProductTerms& row) { return name.starts_with(row.family); });
  return found != kProductTerms.end() ? *found : kProductTerms.front();
}

std::string with_indefinite_article(std::string_view noun) {
  const bool vowel_sound = std::string_view("aeiouAX").find(noun.front()) != std::string_view::npos;
  return (vowel_sound ? "an " : "a ") + std::string(noun);
}

}  // namespace

const ProductTerms& terms_of(const Board& board) {
  const ProductTerms* shared = nullptr;
  for (const Part& part : board.parts) {
    if (part.role != Role::broker) continue;
    const ProductTerms& own = terms_of_broker(part);
    if (shared != nullptr && shared != &own) return kProductTerms.front();
    shared = &own;
  }
  return shared != nullptr ? *shared : kProductTerms.front();
}

const ProductTerms& webhook_terms() { return kProductTerms.back(); }

std::string in_terms(std::string_view text, const ProductTerms& terms) {
  const std::string an_ack = with_indefinite_article(terms.ack),
                    a_lease = with_indefinite_article(terms.lease);
  const std::pair<std::string_view, std::string_view> slots[] = {
      {"<ack>", terms.ack},
      {"<an ack>", an_ack},
      {"<acked it>", terms.acked_it},
      {"<it was acked>", terms.was_acked},
      {"<lease>", terms.lease},
      {"<a lease>", a_lease},
      {"<requeued it>", terms.requeued_it},
      {"<rejected it>", terms.rejected_it},
      {"<attempt>", terms.attempt},
      {"<ack timeout>", terms.ack_timeout},
      {"<poll timeout>", terms.poll_timeout},
      {"<dead letters>", terms.dead_letters},
      {"<confirms>", terms.confirms},
      {"<renewal>", terms.renewal},
  };
  std::string filled(text);
  for (const auto& [slot, term] : slots) {
    for (auto at = filled.find(slot); at != std::string::npos; at = filled.find(slot, at + term.size()))
      filled.replace(at, slot.size(), term);
  }
  return filled;
}

std::span<const ProductTerms> all_product_terms() { return kProductTerms; }

}  // namespace ackboard
