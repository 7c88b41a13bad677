#include "explain/product_terms.hpp"

#include <algorithm>
#include <array>
#include <cstddef>

#include "sim/parts/broker.hpp"
#include "sim/queues/products.hpp"

namespace ackboard {
namespace {

// The first row is for boards without a product.
constexpr std::array kProductTerms{
    ProductTerms{},
    ProductTerms{.family = "rabbitmq",
                 .ack = later("ack"),
                 .acked_it = later("acked it"),
                 .was_acked = later("it was acked"),
                 .requeued_it = later("nacked it with requeue"),
                 .rejected_it = later("nacked it without requeue"),
                 .ack_timeout = later("consumer timeout"),
                 .dead_letters = later("dead-letter exchange"),
                 .confirms = later("publisher confirms")},
    ProductTerms{.family = "sqs",
                 .ack = later("delete request"),
                 .acked_it = later("sent a delete request for it"),
                 .was_acked = later("it was deleted"),
                 .lease = later("visibility timeout"),
                 .requeued_it = later("made it visible again"),
                 .attempt = later("receive"),
                 .renewal = "ChangeMessageVisibility"},
    ProductTerms{.family = "kafka",
                 .ack = later("offset commit"),
                 .acked_it = later("marked its offset for commit"),
                 .was_acked = later("its offset was committed"),
                 .requeued_it = later("rewound to its offset"),
                 .poll_timeout = "max.poll.interval.ms",
                 .dead_letters = later("dead-letter topic"),
                 .confirms = later("producer acks")},
    ProductTerms{.family = "service-bus",
                 .ack = later("Complete call"),
                 .acked_it = later("completed it"),
                 .was_acked = later("it was completed"),
                 .lease = later("message lock"),
                 .requeued_it = later("abandoned it"),
                 .renewal = later("a lock renewal")},
    ProductTerms{.family = "pubsub",
                 .ack = later("ack"),
                 .acked_it = later("acked it"),
                 .was_acked = later("it was acked"),
                 .lease = later("ack deadline"),
                 .requeued_it = later("nacked it"),
                 .dead_letters = later("dead-letter topic"),
                 .renewal = "modifyAckDeadline"},
    ProductTerms{.family = "jetstream",
                 .ack = later("ack"),
                 .acked_it = later("acked it"),
                 .was_acked = later("it was acked"),
                 .lease = "AckWait",
                 .requeued_it = later("sent a nak for it"),
                 .rejected_it = later("terminated it"),
                 .confirms = later("publish acks"),
                 .renewal = later("an in-progress ack")},
    ProductTerms{.family = "beanstalkd",
                 .ack = later("delete command"),
                 .acked_it = later("sent a delete command for it"),
                 .was_acked = later("it was deleted"),
                 .lease = later("time to run"),
                 .requeued_it = later("released it"),
                 .attempt = later("reservation"),
                 .renewal = later("the touch command")},
    ProductTerms{.family = "celery",
                 .ack = later("ack"),
                 .acked_it = later("acked it"),
                 .was_acked = later("it was acked"),
                 .lease = later("visibility timeout")},
    ProductTerms{.family = "redis-streams",
                 .ack = "XACK",
                 .acked_it = later("sent XACK for it"),
                 .lease = "min-idle-time",
                 .renewal = "XCLAIM"},
    ProductTerms{.family = "bullmq",
                 .acked_it = later("completed it"),
                 .was_acked = later("it was completed"),
                 .lease = later("job lock"),
                 .rejected_it = later("marked it as failed"),
                 .renewal = later("a lock renewal")},
    ProductTerms{.family = "sidekiq",
                 .was_acked = later("it was removed from Redis"),
                 .dead_letters = later("dead set")},
    // The last row is for every webhook sender.
    ProductTerms{.family = "webhook", .ack = later("2xx response"), .attempt = later("attempt")},
};

const ProductTerms& terms_of_broker(const Part& broker) {
  if (broker.queue_kind->is_sender) return webhook_terms();
  const auto& product = std::any_cast<const BrokerParams&>(broker.params).product;
  if (!product) return kProductTerms.front();
  const std::string_view name = queue_product_names()[static_cast<std::size_t>(*product)];
  const auto found = std::find_if(kProductTerms.begin() + 1, kProductTerms.end(),
                                  [name](const ProductTerms& row) { return name.starts_with(row.family); });
  return found != kProductTerms.end() ? *found : kProductTerms.front();
}

struct TermSlot {
  std::string_view name;
  std::string_view ProductTerms::*term;
  bool has_article = false;
};

constexpr TermSlot kTermSlots[] = {
    {"<ack>", &ProductTerms::ack},
    {"<an ack>", &ProductTerms::ack, true},
    {"<acked it>", &ProductTerms::acked_it},
    {"<it was acked>", &ProductTerms::was_acked},
    {"<lease>", &ProductTerms::lease},
    {"<a lease>", &ProductTerms::lease, true},
    {"<requeued it>", &ProductTerms::requeued_it},
    {"<rejected it>", &ProductTerms::rejected_it},
    {"<attempt>", &ProductTerms::attempt},
    {"<ack timeout>", &ProductTerms::ack_timeout},
    {"<poll timeout>", &ProductTerms::poll_timeout},
    {"<dead letters>", &ProductTerms::dead_letters},
    {"<confirms>", &ProductTerms::confirms},
    {"<renewal>", &ProductTerms::renewal},
};

std::string term_in_slot(const TermSlot& slot, const ProductTerms& terms) {
  const std::string_view term = terms.*slot.term;
  if (!slot.has_article) return say(term);
  const bool has_vowel_sound = std::string_view("aeiouAX").find(term.front()) != std::string_view::npos;
  return say(has_vowel_sound ? later("an {1}") : later("a {1}"), {say(term)});
}

}  // namespace

const ProductTerms& terms_of(const Board& board) {
  const ProductTerms* shared = nullptr;
  for (const Part& part : board.parts) {
    if (part.role != Role::broker || part.sends_requests()) continue;
    const ProductTerms& own = terms_of_broker(part);
    if (shared != nullptr && shared != &own) return kProductTerms.front();
    shared = &own;
  }
  if (shared != nullptr) return *shared;
  return std::ranges::any_of(board.parts, &Part::sends_requests) ? webhook_terms() : kProductTerms.front();
}

const ProductTerms& webhook_terms() { return kProductTerms.back(); }

std::string in_terms(std::string_view text, const ProductTerms& terms) {
  std::string words(text);
  for (auto at = words.find('<'); at != std::string::npos; at = words.find('<', at + 1)) {
    for (const TermSlot& slot : kTermSlots) {
      if (words.compare(at, slot.name.size(), slot.name) == 0)
        words.replace(at, slot.name.size(), term_in_slot(slot, terms));
    }
  }
  return words;
}

std::string say_in(const ProductTerms& terms, std::string_view english,
                   std::initializer_list<Filling> fillings) {
  return fill_places(in_terms(translated(english), terms), fillings);
}

}  // namespace ackboard
