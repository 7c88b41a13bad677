// The list of sources and services. The options need no linking, so a build without `try` has the schema too.
#pragma once

#include <vector>

#include "try/process/external_options.hpp"
#include "try/protection/options.hpp"
#include "try/services/aws/aws.hpp"
#include "try/services/provider/provider.hpp"
#include "try/services/proxy/tcp_proxy.hpp"
#include "try/services/smtp/smtp.hpp"
#include "try/services/sql/database.hpp"
#include "try/services/sqlite/sqlite.hpp"
#include "try/sources/cron/cron.hpp"
#include "try/sources/enqueue/enqueue.hpp"
#include "try/sources/kafka/kafka.hpp"
#include "try/sources/lambda/lambda.hpp"
#include "try/sources/rabbitmq/rabbitmq.hpp"
#include "try/sources/sqs/sqs.hpp"
#include "try/sources/webhook/webhook.hpp"

namespace ackboard::trial {

template <class... Kinds>
struct KindList {
  static auto all() { return std::array{&Kinds::kKind...}; }
  static void add_options(std::vector<OptionSpec>& options) {
    (options.insert(options.end(), Kinds::kOptions.begin(), Kinds::kOptions.end()), ...);
  }
  static std::vector<SourceSupport> supports() {
    std::vector<SourceSupport> all;
    (all.insert(all.end(), Kinds::kSupport.begin(), Kinds::kSupport.end()), ...);
    return all;
  }
};

using Sources = KindList<Webhook, RabbitMq, Sqs, Enqueue, Kafka, Lambda, Cron>;
// Append only: the position numbers a diagram's participant.
using Services = KindList<Provider, Database, TcpProxy, Sqlite, Smtp, Aws>;

inline constexpr int kMostCopies = 32;  // of --parallel

// The only setting without a flag; see try/model/required.hpp.
inline constexpr const char* kRequired = "required";

inline constexpr std::array kCommonOptions{
    OptionSpec{"secret", "TEXT", "Sign events with this secret (default: $WEBHOOK_SECRET)",
               "The secret for the Stripe-Signature header of each event.", OptionSpec::Scope::secret},
    OptionSpec{"payload", "JSON",
               "Event or message body, with {id}, {number}, {uuid} or {objectid} for the payment ID",
               "The event or message body, with {id}, {number} or {uuid} for the payment ID."},
    OptionSpec{"sequence", "JSON",
               "Send 2 to 4 messages for one payment in every order: a list, shopify-order or stripe-refunds",
               "Messages for one payment that must end in the same state in every order: shopify-order, "
               "stripe-refunds, @FILE, or a list of 2 to 4 messages."},
    OptionSpec{"id", "FIELD",
               "The payment ID in a captured --payload: a path such as data.order.id, or its value",
               "The payment ID in a captured payload, which then needs no placeholder: a path such as "
               "data.order.id, or the ID itself. Commas separate several IDs."},
    OptionSpec{
        "message", "NAME=VALUE",
        "Set a message's key, exchange, routing_key or another property (repeatable)",
        "What surrounds the body: Kafka's key; RabbitMQ's exchange, routing_key and properties; or the "
        "fields of a Lambda trigger.",
        OptionSpec::Scope::portable, OptionSpec::Form::pairs},
    OptionSpec{"effects", "COMMAND",
               "SQL or shell command that prints each payment ID and how often it was processed",
               "A shell command that prints each payment ID and how often it was processed: `id count`."},
    OptionSpec{"effect", "NAME=COMMAND", "Like --effects, for one of several named effects (repeatable)",
               "Named effects. Each shell command prints lines of the form `id count`.",
               OptionSpec::Scope::portable, OptionSpec::Form::pairs},
    OptionSpec{"state", "NAME=COMMAND",
               "SQL or shell command that prints each payment ID and its status, or one balance (repeatable)",
               "Named states that must end as they do without faults. Each shell command prints lines of the "
               "form `id value`, or one number such as a balance.",
               OptionSpec::Scope::portable, OptionSpec::Form::pairs},
    OptionSpec{"contract", "JSON", "What one message does, and which differences a fault may cause",
               "What one message does without faults, and which differences a fault may cause."},
    OptionSpec{
        "compare", "NAMES",
        "Correct which tables, columns and keys are compared: \"credit_log, not orders.visits\"",
        "Tables, columns, Redis keys and provider operations to compare, separated by commas. A name after "
        "`not` is ignored instead."},
    OptionSpec{"setup", "COMMAND",
               "SQL or shell command that creates the rows for payment {id} before it is sent",
               "A shell command that runs before each payment is sent, with {id}, {number} and {uuid} "
               "substituted. {customer_id} is the same for the payments of one customer."},
    OptionSpec{"ready", "PATH|TEXT", "Your consumer is ready when this path responds, or it prints this text",
               "The end of a start: a path such as /health that responds with 2xx or 3xx on $PORT, or a text "
               "in your consumer's output."},
    OptionSpec{"startup", "TIME", "The time limit for each start of your consumer (default: 75 s)",
               "The time limit for each start of your consumer, such as 3min. The default is 75 s."},
    OptionSpec{"horizon", "TIME", "Skipped time in which work must recover (default: 2 h; --cron: 25 h)",
               "How long work may take to recover after a fault, in a trial that skips idle time. The "
               "default is 2 h, or 25 h with --cron. It covers at least three periods of --every."},
    OptionSpec{"outage", "TIME", "How long a long outage lasts (default: 60 s, or 15 s in real time)",
               "How long the fault `long outage` fails a dependency of a queue consumer. The default is 60 s "
               "where time is skipped, and otherwise 15 s."},
    OptionSpec{"real-time", "", "Do not skip idle time",
               "Whether to wait in real time instead of skipping idle time.", OptionSpec::Scope::portable,
               OptionSpec::Form::flag},
    OptionSpec{"stateless", "SERVERS", "Ignore these servers without state: HOST:PORT, separated by commas",
               "Servers that hold no state of your consumer, such as a collector of traces, separated by "
               "commas. Each is HOST:PORT, a remote HOST or the path of a Unix socket. Their requests are no "
               "effects, and do not stop the skipping of idle time."},
    OptionSpec{
        "disposable", "", "Use a Redis that has keys, or a queue that has messages; they may be lost",
        "Whether the trial may use a Redis that has keys, and a queue that has messages. They may be lost.",
        OptionSpec::Scope::local, OptionSpec::Form::flag},
    OptionSpec{"listen", "NAME=PORT",
               "Fix the port of database, queue, provider, smtp, smtps or a --proxy (repeatable)",
               "Fixed ports, for a consumer that cannot read them from variables. A name is database, queue, "
               "provider, smtp, smtps or the name of a proxy.",
               OptionSpec::Scope::local, OptionSpec::Form::pairs},
    OptionSpec{"skip", "FAULTS", "Leave out faults whose names start with one of these, separated by commas",
               "The beginnings of fault names to leave out, separated by commas."},
    OptionSpec{"account", "FIELD", "Payload field that two payments of one customer share, such as tenant_id",
               "The name of a payload field that two payments of one customer share."},
    OptionSpec{"exercise", "LEVEL",
               "Judge an exercise: stop at the first failure, and keep the contract as it is",
               "The level of an exercise. Its trial stops at the first failure, and its contract cannot be "
               "reviewed."},
    OptionSpec{"exhaustive", "",
               "Inject every single fault into each payment, even if it is like another one",
               "Whether to inject every single fault into each payment, even if it is like another one.",
               OptionSpec::Scope::portable, OptionSpec::Form::flag},
    OptionSpec{"fresh", "", "Start a new process for every fault",
               "Whether to start a new process for every fault.", OptionSpec::Scope::portable,
               OptionSpec::Form::flag}};

// The options of all sources and services, followed by `common`.
inline std::vector<OptionSpec> text_options(std::span<const OptionSpec> common = kCommonOptions) {
  std::vector<OptionSpec> options;
  Sources::add_options(options);
  Services::add_options(options);
  options.insert(options.end(), kExternalOptions.begin(), kExternalOptions.end());
  options.insert(options.end(), kProtectionOptions.begin(), kProtectionOptions.end());
  options.insert(options.end(), common.begin(), common.end());
  return options;
}

}  // namespace ackboard::trial
