#include "report/reference/try_reference.hpp"

#include <algorithm>
#include <array>

#include "report/reference/scenario_schema.hpp"
#include "report/reference/value_schema.hpp"
#include "try/kinds.hpp"

namespace ackboard {
namespace {

constexpr std::string_view kNeedsOlder = "An [older event](try-provider.md#events). A queue needs `--older`.";
constexpr std::string_view kNeedsUnorderedOlder = "An older event, and no Kafka or FIFO queue.";
constexpr std::string_view kNeedsBatches = "A queue that can deliver several messages together.";
constexpr std::string_view kNeedsCustomer =
    "A payload that [names a customer](try-failures.md#related-payments).";

constexpr auto kTryActions = std::to_array<TryActionEntry>({
    {"kill", "Kills your process and restarts it."},
    {"kill the child", "Kills only the child process that does the work, as an out-of-memory kill would.",
     "A pool of processes, such as that of Celery, RQ or gunicorn."},
    {"slow kill",
     "Pauses the first step for up to 6 s, or `--wait`, so that an automatic offset commit can happen. Then "
     "it kills your process.",
     "Kafka."},
    {"sigterm",
     "Sends SIGTERM to your program, also behind a shell or npm, and delivers another payment. It kills the "
     "program once that has finished its payments, or has been idle for 3 s or `--wait`."},
    {"next day",
     "Kills your process and restarts it with a [clock that is a day ahead](try-failures.md#time).",
     "Linux, and a program that reads the time through glibc."},
    {"cut", "Resets the connection. Your process keeps running."},
    {"fail",
     "Returns 503 for an HTTP request, a [database error](try-databases.md#errors), an [error of "
     "Redis](rules.md#errors-of-redis), or 451 for a mail. `fail "
     "after the charge` charges and then returns 504; it is left out if you retry a 503 with the same key."},
    {"outage", "Fails the request and each of its retries until the redelivery, for at most 5 s.",
     "A consumer that retries within a delivery, or by a Kafka seek. A write to Redis needs no retry."},
    {"rate limit",
     "Returns 429, or [the API's own form](try-mocks.md#known-apis), once for a charge, a lookup or an AWS "
     "request. The "
     "payment must still happen."},
    {"long outage",
     "Fails one dependency of a queue consumer until its retries run out, the message returns to the broker, "
     "or `--outage` has passed.",
     "A queue or `--worker`. It runs once for each database, Redis, API and mail server."},
    {"rate limit outage",
     "Throttles an AWS request and its retries until the redelivery, for at most 5 s or 10 attempts, "
     "whichever is longer.",
     "An SDK that retries a `rate limit`."},
    {"decline",
     "[Declines](try-failures.md#messages-that-cannot-succeed) every attempt at the charge, by default with "
     "402."},
    {"overlap",
     "Pauses a worker at its first write for a job, lets a second worker pass that write, and then lets both "
     "go on.",
     "`--cron`, or `--enqueue` and a claim that your own code makes."},
    {"deadlock",
     "Fails a statement that can wait for a lock. MySQL returns 1213 and rolls back the transaction; "
     "PostgreSQL returns 40P01 and aborts it.",
     "PostgreSQL or MySQL."},
    {"stall", "Charges, then delays the response until you give up or the `--wait` time ends.", "`--wait`."},
    {"busy", "Returns 409 for a retry, because the first request is still in progress.",
     "An earlier fault in the same run."},
    {"twin",
     "Pauses the first copy and delivers the same payment again. From a queue, the duplicate goes to a "
     "second process.",
     "No auto-ack."},
    {"replica",
     "Sends the concurrent duplicate of an event to a second process, which defeats in-memory locks.",
     "`--replicas 2`, the default with `--database`, `--proxy` or `--emulator`."},
    {"second event", "Sends the payment again under another event ID.", "An event with an ID of its own."},
    {"second event type",
     "Sends [the other events of the same purchase](try-provider.md#one-purchase-is-several-events).",
     "A built-in Stripe event."},
    {"second event type first", "Sends those events before the usual one.", "A built-in Stripe event."},
    {"second event type race", "Pauses the usual event, and meanwhile sends the others.",
     "A consumer that acts on another type."},
    {"second event type first race", "Pauses one of the others, and meanwhile sends the usual event.",
     "A consumer that acts on another type."},
    {"second event check",
     "Prepares `second event type` with an event of an unrelated type. It has no result of its own.",
     "A built-in Stripe event."},
    {"second event race", "Pauses the payment, and meanwhile sends its second event.",
     "An event with an ID of its own."},
    {"republish", "Sends the payment again as a new message, as a publisher's retry does.", "A queue."},
    {"republish race", "Pauses the payment, and meanwhile sends the publisher's duplicate.",
     "SQS, Lambda or Celery."},
    {"early event", "Sends an older event of the payment before the newer one.", kNeedsOlder},
    {"late event", "Sends the older event after the newer one.", kNeedsOlder},
    {"replay", "Sends the older event both before and after the newer one.", "An older event, and no queue."},
    {"early event race", "Pauses the older event, and meanwhile sends the newer one.", kNeedsUnorderedOlder},
    {"late event race", "Pauses the newer event, and meanwhile sends the older one.", kNeedsUnorderedOlder},
    {"sequence",
     "Sends the messages of a [sequence](try-sources.md#several-messages-for-one-payment) in their listed "
     "order.",
     "`--sequence`."},
    {"sequence order", "Sends them in another order, such as `2-1`.", "`--sequence`."},
    {"sequence repeat", "Sends them in their listed order, and then one of them again.", "`--sequence`."},
    {"sequence race", "Pauses one of them, and meanwhile sends another. In `2+1`, message 2 is paused.",
     "`--sequence`, and no Kafka or FIFO queue."},
    {"sequence kill", "Kills your process during one of them, after those that precede it.", "`--sequence`."},
    {"sequence cut", "Resets a connection during one of them.", "`--sequence`."},
    {"sequence fail", "Returns an error during one of them.", "`--sequence`."},
    {"sequence outage", "Returns that error for each retry within the delivery.", "`--sequence`."},
    {"sequence twin", "Pauses one of them, and meanwhile delivers it again.",
     "`--sequence`, and a consumer that rejects the usual message alone."},
    {"sequence only", "Leaves out optional messages. In `1-3`, message 2 never comes.",
     "`--sequence` with an `optional` message."},
    {"same second",
     "Sends them in each order, all with the [same time](try-provider.md#events-of-one-second).",
     "`--sequence` with events of Stripe or Shopify."},
    {"same second early", "Like `early event`, but both events have the same time.",
     "An older event of Stripe or Shopify."},
    {"same second late", "Like `late event`, but both events have the same time.",
     "An older event of Stripe or Shopify."},
    {"second run",
     "Starts a [scheduled job](try-sources.md#scheduled-jobs) again after it has finished. If it has its own "
     "timer, a second instance ticks.",
     "`--cron`."},
    {"backlog", "Makes two payments due in one run.", "`--cron`."},
    {"kill in a backlog", "Kills such a run.", "`--cron`."},
    {"fail in a backlog", "Returns an error in such a run.", "`--cron`."},
    {"twin in a backlog", "Pauses such a run, and meanwhile starts another.", "`--cron`."},
    {"new work", "Pauses a run, and meanwhile makes another payment due.", "`--cron`."},
    {"missed run", "Leaves out the run for a due payment. The next one comes a period later.",
     "`--cron` and `--every`."},
    {"more runs", "Runs the job in each of the three periods after it has finished the payment.",
     "`--cron`, an `--every` of a day or more, and an effect that one of those runs repeats."},
    {"expired key", "Lets the payment's new Redis keys expire, and delivers it again.",
     "A key that [expires](try-time.md#keys-that-expire) while the sender surely still retries."},
    {"expired key later", "Also ends the keys that last longer. A repeat is then a question.",
     "A key that expires while the sender may still retry."},
    {"race", "Pauses the payment while another runs in the same process. Making the other wait is correct."},
    {"lockstep", "Lets two payments in one process take turns at every request.",
     "A query at which `race` makes no pause."},
    {"cross race", "Pauses the payment while another runs in a second process.",
     "No `--replicas 1`. On Kafka, a second partition."},
    {"related", "Sends two payments of one customer in turn.", kNeedsCustomer},
    {"related race", "Pauses the payment while another of the same customer runs.", kNeedsCustomer},
    {"batch twin", "Sends a new payment twice in one batch, followed by another payment.",
     "Kafka, or Lambda with a batch size above 1."},
    {"related duplicate", "Sends a payment twice, and then another payment of the same customer.",
     kNeedsCustomer},
    {"related batch", "Sends two payments of one customer in one batch.", "What `related` and `batch` need."},
    {"batch", "Queues a duplicate between two new messages.", kNeedsBatches},
    {"fail in a batch", "Queues four messages together, and fails the middle two.", kNeedsBatches},
    {"outage in a batch", "Like `fail in a batch`, and also fails the retries within that delivery.",
     "What `fail in a batch` and `outage` need."},
    {"sigterm in a batch", "Queues four messages together, and stops your process at the first.",
     kNeedsBatches},
    {"rebalance",
     "Begins a [rebalance](try-sources.md#rebalances) in the middle of a batch. Your consumer keeps its "
     "partition.",
     "A Kafka consumer group."},
    {"rebalance away", "Revokes the partition in such a rebalance, and assigns it again in a second one.",
     "A Kafka consumer group."},
    {"rebalance timeout",
     "Removes your consumer from its group in the middle of a batch, so that its commits fail.",
     "A Kafka consumer group."},
    {"unreadable",
     "Queues [truncated JSON](try-failures.md#messages-that-cannot-succeed) between two good messages.",
     "What `batch` needs, and no `--enqueue`."},
});

// The flag of a member that has no OptionSpec.
std::string flag_of_member(std::string member, const Json& schema) {
  if (member == "part" || member == "required") return "";
  if (member == "command") return "-- COMMAND";
  if (member == "allow_hosts") return "--allow-host NAME";
  if (member == "environment") return "--env NAME=VALUE";
  std::replace(member.begin(), member.end(), '_', '-');
  return "--" + member + (schema.at("type") == "string" ? " TIME" : " N");
}

}  // namespace

std::span<const TryActionEntry> try_action_entries() { return kTryActions; }

std::vector<TryOptionEntry> try_option_entries() {
  const std::vector<trial::OptionSpec> specs = trial::text_options();
  const Json schema = try_schema();
  std::vector<TryOptionEntry> entries;
  for (const auto& member : schema.at("properties").items()) {
    const std::string& name = member.key();
    const auto spec =
        std::find_if(specs.begin(), specs.end(), [&](const auto& each) { return each.name == name; });
    if (spec == specs.end()) {
      entries.push_back(
          {flag_of_member(name, member.value()), name, member.value().at("description").get<std::string>()});
      continue;
    }
    entries.push_back({"--" + name, name, std::string(spec->help) + "."});
    if (!spec->value_name.empty()) entries.back().flag.append(" ").append(spec->value_name);
  }
  return entries;
}

}  // namespace ackboard
