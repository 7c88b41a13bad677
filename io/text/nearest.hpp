// The name that a person most likely meant.
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace ackboard {

// The candidate nearest to a wrong name, or nothing if none is near. In this order of preference: the same
// but for capitals, underscores, hyphens and spaces; a few letters wrong, missing, too many or swapped (at
// most about a third of them); one is the beginning of the other ("latency" of "latency_p50"). Of equals the
// first one. A word of a broker or a provider leads to ours, and never to one that is only spelled like it:
// "visibility_timeout" to "lease", "nack" not to "ack".
std::string nearest_name(std::string_view wrong, std::span<const std::string_view> candidates);

// What others call it, and what we do.
struct TheirWord {
  std::string_view theirs;  // as in the documentation of RabbitMQ, SQS, Pub/Sub, Service Bus or Stripe
  std::string_view ours;
};
std::span<const TheirWord> their_words();

}  // namespace ackboard
