// Which kinds of fault a typical source and each service support. A source declares where it differs. The
// planner, "Not tested" and the reference read this. It needs no linking, so a build without `try` has it
// too.
#pragma once

#include <array>
#include <cstdint>
#include <initializer_list>
#include <string_view>

namespace ackboard::trial {

enum class ServiceId : std::uint8_t { api, sql, mongodb, sqlite, redis, http, tcp, mail, aws, amqp, broker };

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
  char typical_source;        // a letter of Support
  std::string_view services;  // empty for a workload, which has no injection point
  std::string_view fault;     // its name in the reference
  std::string_view untested;  // its phrase under "Not tested"
};

// clang-format off
inline constexpr auto kFaultTable = std::to_array<FeatureRow>({
    //                              api
    //                              |sql
    //                              ||mongodb
    //                              |||sqlite
    //                              ||||redis
    //                              |||||http
    //                              ||||||tcp
    //                              |||||||mail
    //                              ||||||||aws
    //                              |||||||||amqp
    //                              ||||||||||broker
    {Feature::crash,          'y', "yyyyyyyyyyy", "kill", "crashes"},
    {Feature::child_crash,    'y', "yyyyyyyyyyy", "kill the child", "a crash of one child process"},
    {Feature::reset,          'y', "yyy-yyyyyyy", "cut", "connection resets"},
    {Feature::error,          'y', "yyyyyyNyyNy", "fail", "an error"},
    {Feature::outage,         'y', "yyynyynyynn", "outage", "an outage"},
    {Feature::long_outage,    'y', "yyynyynyynn", "long outage", "a long outage"},
    {Feature::rate_limit,     'y', "y----n--y--", "rate limit", "a rate limit"},
    {Feature::deadlock,       'y', "-y----n----", "deadlock", "a deadlock"},
    {Feature::decline,        'y', "y----------", "decline", "a declined card"},
    {Feature::slow_call,      'y', "ynn-nnnnnnn", "stall", "a slow response"},
    {Feature::duplicate,      'y', "yyyyyyyyyyy", "twin", "concurrent duplicates"},
    {Feature::race,           'y', "yyyyyyyyyyy", "cross race", "races between payments, except by chance"},
    {Feature::race_within,    'y', "yyyyyyyyyyy", "race", "races within one process"},
    {Feature::rival,          'y', "yyyyyyyyyyy", "late event race", "two different messages for one payment at the same time"},
    {Feature::shutdown,       'y', "yyyyyyyyyyy", "sigterm", "SIGTERM"},
    {Feature::next_day,       'y', "y----------", "next day", "a redelivery on the next day"},
    {Feature::consumer_group, '-', "yyyyyyyyyyy", "rebalance", "rebalances"},
    {Feature::related,        'y', "", "related", "two payments of one customer"},
    {Feature::second_event,   '-', "", "second event", "a second event for one payment"},
    {Feature::older_event,    'y', "", "late event", "messages that arrive out of order"},
    {Feature::replay,         'n', "", "replay", "an older message that arrives twice"},
    {Feature::sequence,       'y', "", "sequence", "several messages for one payment"},
    {Feature::republish,      'y', "", "republish", "a publisher's duplicate"},
    {Feature::batch,          'y', "", "batch", "several messages in one batch"},
    {Feature::batch_twin,     'n', "", "batch twin", "one payment twice in a batch"},
    {Feature::unreadable,     'y', "", "unreadable", "an unreadable message between good ones"},
    {Feature::burst,          'y', "", "many payments at once", "many payments at once"},
    {Feature::schedule,       '-', "", "second run", "further runs of a scheduled job"},
    {Feature::expiry,         'y', "", "expired key", "a redelivery after a key has expired"},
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
  has_message_properties,        // the source takes --message, and checks its names
  carries_only_text,             // a payload cannot be binary
};

template <class Enum>
class EnumSet {
 public:
  constexpr EnumSet(std::initializer_list<Enum> members = {}) {
    for (const Enum each : members) bits_ |= bit_of(each);
  }
  [[nodiscard]] constexpr bool contains(Enum member) const { return (bits_ & bit_of(member)) != 0; }

 private:
  static constexpr std::uint64_t bit_of(Enum member) {
    return std::uint64_t{1} << static_cast<unsigned>(member);
  }
  std::uint64_t bits_ = 0;
};

struct SourceSupport {
  std::string_view option;  // selects it
  EnumSet<SourceProperty> properties;
  EnumSet<Feature> supported{}, needless{}, limits{}, gaps{};  // where it differs from a typical source
  ServiceId publishes_to = ServiceId::broker;
};

constexpr Support cell_of(const SourceSupport& source, const FeatureRow& row) {
  if (source.supported.contains(row.feature)) return Support::yes;
  if (source.needless.contains(row.feature)) return Support::needless;
  if (source.limits.contains(row.feature)) return Support::limit;
  if (source.gaps.contains(row.feature)) return Support::gap;
  return cell_in({&row.typical_source, 1}, 0);
}

constexpr const FeatureRow& feature_row(Feature feature) {
  return kFaultTable.at(static_cast<std::size_t>(feature));
}
constexpr bool supports(const SourceSupport& source, Feature feature) {
  return cell_of(source, feature_row(feature)) == Support::yes;
}
constexpr bool supports(ServiceId service, Feature feature) {
  return feature_row(feature).services.empty() ||
         cell_in(feature_row(feature).services, service) == Support::yes;
}

struct SourceKind;
struct TrialOptions;
const SourceSupport& support_of(const TrialOptions& options);
bool source_has(const TrialOptions& options, SourceProperty property);
// A SourceKind does not show --worker, so this throws for a property that depends on that option.
bool source_has(const SourceKind& source, SourceProperty property);

}  // namespace ackboard::trial
