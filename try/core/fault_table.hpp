// Which kinds of fault each source and service supports, and the other properties of a source. The planner,
// "Not tested" and the reference read this table. It needs no linking, so a build without `try` has it too.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace ackboard::trial {

// The columns.
enum class SourceId : std::uint8_t { webhook, worker, rabbitmq, sqs, enqueue, kafka, lambda, cron };
enum class ServiceId : std::uint8_t { api, sql, mongodb, sqlite, redis, http, tcp, mail, aws, amqp, broker };

// The option that selects each source. `worker` is a webhook endpoint with a background worker.
inline constexpr auto kSourceOptions = std::to_array<std::string_view>(
    {"webhook", "worker", "queue", "sqs", "enqueue", "kafka", "lambda", "cron"});
inline constexpr auto kServiceTitles = std::to_array<std::string_view>(
    {"an API", "an SQL server", "MongoDB", "SQLite", "Redis", "a proxied HTTP server", "a proxied TCP server",
     "the mail server", "AWS", "a publish to RabbitMQ", "a publish to Kafka or SQS"});

// The rows. A fault needs the rows of its workload and of its moves; see features_of().
enum class Feature : std::uint8_t {
  crash,
  child_crash,
  reset,
  error,
  outage,
  long_outage,
  rate_limit,
  deadlock,
  decline,
  slow_call,
  duplicate,
  race,
  race_within,
  rival,
  shutdown,
  next_day,
  consumer_group,
  related,
  second_event,
  older_event,
  replay,
  sequence,
  republish,
  batch,
  batch_twin,
  unreadable,
  burst,
  schedule,
  expiry,
};

enum class Support : char {
  undecided = ' ',
  yes = 'y',
  needless = '-',  // it cannot happen there, or another fault has the same effect
  limit = 'n',     // it can happen, and --verbose lists it under "Not tested"
  gap = 'N',       // like a limit, but each pass lists it
};

// A row has one letter for each column.
template <class Column>
constexpr Support cell_in(std::string_view row, Column column) {
  const auto index = static_cast<std::size_t>(column);
  const bool is_decided = index < row.size() && std::string_view("y-nN").find(row[index]) != row.npos;
  return is_decided ? static_cast<Support>(row[index]) : Support::undecided;
}

struct FeatureRow {
  Feature feature;
  std::string_view sources;
  std::string_view services;  // empty for a workload, which has no injection point
  std::string_view fault;     // its name in the reference
  std::string_view untested;  // its phrase under "Not tested"
};

// clang-format off
inline constexpr auto kFaultTable = std::to_array<FeatureRow>({
    //                         webhook     api
    //                         |worker     |sql
    //                         ||rabbitmq  ||mongodb
    //                         |||sqs      |||sqlite
    //                         ||||enqueue ||||redis
    //                         |||||kafka  |||||http
    //                         ||||||lambda||||||tcp
    //                         |||||||cron |||||||mail
    //                         ||||||||    ||||||||aws
    //                         ||||||||    |||||||||amqp
    //                         ||||||||    ||||||||||broker
    {Feature::crash,          "yyyyyyyy", "yyyyyyyyyyy", "kill", "crashes"},
    {Feature::child_crash,    "yyyyyyyy", "yyyyyyyyyyy", "kill the child", "a crash of one child process"},
    {Feature::reset,          "yyyyyyyy", "yyy-yyyyyyy", "cut", "connection resets"},
    {Feature::error,          "yyyyyyyy", "yyyyyyNyyNy", "fail", "an error"},
    {Feature::outage,         "yyyyyyyy", "yyynyynyynn", "outage", "an outage"},
    {Feature::long_outage,    "nyyyyyyn", "yyynyynyynn", "long outage", "a long outage"},
    {Feature::rate_limit,     "yyyyyyyy", "y----n--y--", "rate limit", "a rate limit"},
    {Feature::deadlock,       "yyyyyyyy", "-y----n----", "deadlock", "a deadlock"},
    {Feature::decline,        "yyyyyyyn", "y----------", "decline", "a declined card"},
    {Feature::slow_call,      "yyyyyyyy", "ynn-nnnnnnn", "stall", "a slow response"},
    {Feature::duplicate,      "yyyyyyyy", "yyyyyyyyyyy", "twin", "concurrent duplicates"},
    {Feature::race,           "yyyyyyyn", "yyyyyyyyyyy", "cross race", "races between payments, except by chance"},
    {Feature::race_within,    "yyyyyy--", "yyyyyyyyyyy", "race", "races within one process"},
    {Feature::rival,          "yyyyyNy-", "yyyyyyyyyyy", "late event race", "two different messages for one payment at the same time"},
    {Feature::shutdown,       "yyyyyy-n", "yyyyyyyyyyy", "sigterm", "SIGTERM"},
    {Feature::next_day,       "yyyyyyy-", "y----------", "next day", "a redelivery on the next day"},
    {Feature::consumer_group, "-----y--", "yyyyyyyyyyy", "rebalance", "rebalances"},
    {Feature::related,        "yyyyyyyn", "", "related", "two payments of one customer"},
    {Feature::second_event,   "yy----y-", "", "second event", "a second event for one payment"},
    {Feature::older_event,    "yyyyyyy-", "", "late event", "messages that arrive out of order"},
    {Feature::replay,         "yynnnnn-", "", "replay", "an older message that arrives twice"},
    {Feature::sequence,       "yyyyyyy-", "", "sequence", "several messages for one payment"},
    {Feature::republish,      "--yyyyy-", "", "republish", "a publisher's duplicate"},
    {Feature::batch,          "--yyyyy-", "", "batch", "several messages in one batch"},
    {Feature::batch_twin,     "--nnnyy-", "", "batch twin", "one payment twice in a batch"},
    {Feature::unreadable,     "nnyyNyy-", "", "unreadable", "an unreadable message between good ones"},
    {Feature::burst,          "yyyyyyyn", "", "many payments at once", "many payments at once"},
    {Feature::schedule,       "-------y", "", "second run", "further runs of a scheduled job"},
    {Feature::expiry,         "yyyyyyy-", "", "expired key", "a redelivery after a key has expired"},
});
// clang-format on

// Code outside try/sources asks for one of these, and not for the kind of the source.
enum class SourceProperty : std::uint8_t {
  hides_deliveries,              // the consumer takes its jobs from a store, so only requests show
  adds_by_command,               // each message costs the start of a program
  retries_in_consumer,           // a second delivery can be a retry of the consumer or its library
  hands_to_worker,               // the receiver of a message passes the work on to another program
  claims_with_any_write,         // any write of the consumer may take its lock on the work
  responds_to_sender,            // each delivery is a request, and the response settles it
  sends_events,                  // the messages are a provider's events, such as those of --event
  pulls_work,                    // the consumer takes work at its own pace, and later work waits
  duplicates_in_second_process,  // only a second process can get a concurrent duplicate
  finds_due_work,                // --setup makes a payment due, and any run may find it
  exits_after_work,              // no process or timer of the consumer exists between two runs
  uses_aws_api,                  // the source has the proxy for AWS, and works only in real time
  has_inferred_board,            // the simulator can model the consumer from its steps
};

struct PropertyRow {
  SourceProperty property;
  std::string_view sources;
};

// clang-format off
inline constexpr auto kSourceProperties = std::to_array<PropertyRow>({
    //                                              webhook
    //                                              |worker
    //                                              ||rabbitmq
    //                                              |||sqs
    //                                              ||||enqueue
    //                                              |||||kafka
    //                                              ||||||lambda
    //                                              |||||||cron
    {SourceProperty::hides_deliveries,             "----y---"},
    {SourceProperty::adds_by_command,              "----y---"},
    {SourceProperty::retries_in_consumer,          "----yy--"},
    {SourceProperty::hands_to_worker,              "-y------"},
    {SourceProperty::claims_with_any_write,        "-------y"},
    {SourceProperty::responds_to_sender,           "yy------"},
    {SourceProperty::sends_events,                 "yy------"},
    {SourceProperty::pulls_work,                   "--yyyyyy"},
    {SourceProperty::duplicates_in_second_process, "--yyyyyy"},
    {SourceProperty::finds_due_work,               "-------y"},
    {SourceProperty::exits_after_work,             "-------y"},
    {SourceProperty::uses_aws_api,                 "---y--y-"},
    {SourceProperty::has_inferred_board,           "yyyy--y-"},
});
// clang-format on

constexpr const FeatureRow& feature_row(Feature feature) {
  return kFaultTable.at(static_cast<std::size_t>(feature));
}
constexpr bool supports(SourceId source, Feature feature) {
  return cell_in(feature_row(feature).sources, source) == Support::yes;
}
constexpr bool supports(ServiceId service, Feature feature) {
  return feature_row(feature).services.empty() ||
         cell_in(feature_row(feature).services, service) == Support::yes;
}

constexpr bool has_property(SourceId source, SourceProperty property) {
  return cell_in(kSourceProperties.at(static_cast<std::size_t>(property)).sources, source) == Support::yes;
}

struct SourceKind;
struct TrialOptions;
SourceId source_id(const TrialOptions& options);
bool source_has(const TrialOptions& options, SourceProperty property);
// A SourceKind does not show --worker, so this throws for a property that depends on that option.
bool source_has(const SourceKind& source, SourceProperty property);

}  // namespace ackboard::trial
