// The list of sources and services. The options need no linking, so a build without `try` has the schema too.
#pragma once

#include <vector>

#include "try/services/postgres/postgres.hpp"
#include "try/services/provider/provider.hpp"
#include "try/sources/rabbitmq/rabbitmq.hpp"
#include "try/sources/webhook/webhook.hpp"

namespace ackboard::trial {

template <class... Kinds>
struct KindList {
  static auto all() { return std::array{&Kinds::kKind...}; }
  static void add_options(std::vector<OptionSpec>& options) {
    (options.insert(options.end(), Kinds::kOptions.begin(), Kinds::kOptions.end()), ...);
  }
};

using Sources = KindList<Webhook, RabbitMq>;
using Services = KindList<Provider, Postgres>;  // append only: the position numbers a diagram's participant

inline constexpr std::array kCommonOptions{
    OptionSpec{"secret", "TEXT", "Sign events with this secret (default: $WEBHOOK_SECRET)",
               "The secret for the Stripe-Signature header of each event.", OptionSpec::Scope::secret},
    OptionSpec{"payload", "JSON", "Event or message body, with {id}, {number} or {uuid} for the payment ID",
               "The event or message body, with {id}, {number} or {uuid} for the payment ID."},
    OptionSpec{"effects", "COMMAND",
               "Shell command that prints each payment ID and how often it was processed",
               "A shell command that prints each payment ID and how often it was processed: `id count`."}};

// The options of all sources and services, followed by `common`.
inline std::vector<OptionSpec> text_options(std::span<const OptionSpec> common = kCommonOptions) {
  std::vector<OptionSpec> options;
  Sources::add_options(options);
  Services::add_options(options);
  options.insert(options.end(), common.begin(), common.end());
  return options;
}

}  // namespace ackboard::trial
