// What a trial sees of a guest, and what it does to it there.
//
// The guest is the user's own consumer. A moment is something that was seen on a wire between it and the
// world; nobody lists them, one run without faults shows which there are. A fault hits at exactly one of
// them.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

namespace ackboard::trial {

enum class MomentKind : std::uint8_t {
  delivered,       // the job is on its way to the guest
  looked_up,       // the guest asks the provider what it has of the job
  requested,       // the guest asks the provider, who has done nothing yet
  charged,         // the provider has done it, and its answer is on its way
  connecting,      // the guest opens a connection to its database, over which it will ask for the job
  queried,         // the guest asks its database to read or write, which has not happened yet
  committing,      // the guest asks its database to commit, which has not happened yet
  committed,       // it has, and the guest has not heard of it
  published,       // a message that the guest publishes is on its way to the broker
  acknowledged,    // the guest has settled the job, and nobody has heard of that yet
  settled,         // it is heard: what the guest still does for the job nobody will repeat
  calling,         // a request to a proxied service is on its way
  called,          // the proxied service has responded, and the consumer has not heard of it
  writing,         // the consumer is about to commit to SQLite
  written,         // SQLite has committed
  mailing,         // the mail server has received a mail, but has not accepted it yet
  mailed,          // the mail server has accepted it, and the consumer has not heard of that
  aws_requested,   // the consumer calls another AWS service than SQS, which may respond with an error
  http_requested,  // the consumer sends an HTTP request to a proxied service, which may respond with an error
  batch_entry,     // a batch of messages is on its way to a broker that may reject single entries
  // An `unnamed_` kind is a step that names no payment, at the point that named_form_of() gives.
  unnamed_query,
  unnamed_calling,
  unnamed_called,
  unnamed_writing,
  aws_item,  // a batch or a transaction is on its way to an AWS service that may reject one of its items
  unnamed_read,
  unnamed_lookup,
  broker_commit,  // the consumer asks its broker to commit a transaction with published messages
  unnamed_publish,
  unnamed_entry,
  unnamed_http,
  unnamed_aws,
  unnamed_redis_read,
  unnamed_api_read,
  unnamed_script,  // a queue library's script that may add a job
};

// The point whose name and numbers a kind shares.
constexpr MomentKind named_form_of(MomentKind kind) {
  using enum MomentKind;
  switch (kind) {
    case unnamed_query:
    case unnamed_read:
      return queried;
    case unnamed_calling:
    case unnamed_redis_read:
    case unnamed_script:
      return calling;
    case unnamed_called:
      return called;
    case unnamed_writing:
      return writing;
    case unnamed_lookup:
    case unnamed_api_read:
      return looked_up;
    case unnamed_publish:
      return published;
    case unnamed_entry:
      return batch_entry;
    case unnamed_http:
      return http_requested;
    case unnamed_aws:
      return aws_requested;
    default:
      return kind;
  }
}

inline bool is_publish(MomentKind kind) { return named_form_of(kind) == MomentKind::published; }
inline bool is_sqlite_write(MomentKind kind) { return named_form_of(kind) == MomentKind::writing; }

// A cache may answer such a read, so no wait depends on it. An HTTP write has its effect at a later point.
inline bool is_unnamed_read(MomentKind kind) {
  return kind == MomentKind::unnamed_read || kind == MomentKind::unnamed_lookup ||
         kind == MomentKind::unnamed_http || kind == MomentKind::unnamed_redis_read ||
         kind == MomentKind::unnamed_api_read || kind == MomentKind::unnamed_aws ||
         kind == MomentKind::unnamed_script;
}

// Whether only its time ties such a step to a payment, so that it could also be a rare heartbeat.
inline bool is_unnamed_step(MomentKind kind) { return named_form_of(kind) != kind; }

// A cache or a heartbeat changes how many steps name no payment. So that a fault still hits its own step in
// another run, `count` counts each kind apart. A user sees only number(), which counts all steps of a point.
struct Moment {
  MomentKind kind = MomentKind::delivered;
  std::uint32_t job = 1;     // from 1
  std::uint32_t count = 1;   // it is the n-th of its kind for this job
  std::uint32_t others = 0;  // earlier steps of other kinds at the same point

  [[nodiscard]] std::uint32_t number() const { return count + others; }

  friend std::strong_ordering operator<=>(const Moment& one, const Moment& other) {
    if (one.kind != other.kind) return one.kind <=> other.kind;
    return one.job != other.job ? one.job <=> other.job : one.count <=> other.count;
  }
  friend bool operator==(const Moment& one, const Moment& other) {
    return one.kind == other.kind && one.job == other.job && one.count == other.count;
  }
};

// Counts a step in `seen`, which has the earlier steps of that job.
Moment count_step(MomentKind kind, std::uint32_t job, std::map<MomentKind, std::uint32_t>& seen);

// The rows of the table in faults.cpp.
enum class FaultAction : std::uint8_t {
  kill,
  kill_child,
  cut,
  fail,
  busy,
  stall,
  twin,
  replica,
  second_event,
  late_event,
  replay,
  republish,
  outage,
  batch,
  related,
  race,
  cross_race,
  related_race,
  sigterm,
  next_day,
  slow_kill,
  batch_fail,
  batch_sigterm,
  rate_limit,
  decline,
  unreadable,
  related_batch,
  early_event,
  second_event_race,
  republish_race,
  late_event_race,
  early_event_race,
  related_duplicate,
  batch_twin,
  unrelated_event,
  sibling_events,
  deadlock,
  overlap,
  rate_limit_outage,
  siblings_first,
  sibling_race,
  siblings_first_race,
  sequence,
  sequence_order,
  sequence_repeat,
  sequence_race,
  second_run,
  backlog,
  backlog_kill,
  backlog_fail,
  backlog_twin,
  long_outage,
  rebalance,
  rebalance_away,
  rebalance_timeout,
  missed_run,
  new_work,
  sequence_kill,
  sequence_cut,
  sequence_fail,
  sequence_outage,
  sequence_twin,
  sequence_only,
  same_second,
  same_second_early,
  same_second_late,
  lockstep,
  batch_outage,
  expired_key,
  more_runs,
  expired_later,
};

// The fault that kills the consumer while a slow database has many payments waiting for a connection.
inline constexpr std::string_view kPoolFault = "kill while the pool is exhausted";

// Whether the fault is only a workload, and needs no injection point.
bool is_extra(FaultAction action);
bool is_race(FaultAction action);
bool is_sigterm(FaultAction action);
bool is_error(FaultAction action);
// Whether the fault sends the other events of a purchase.
bool sends_siblings(FaultAction action);
// Whether the fault delivers a message for a payment that is paused.
bool makes_copy(FaultAction action);

struct TrialFault {
  FaultAction action = FaultAction::kill;
  Moment moment;
  std::string order{};  // of the messages of --sequence; see workload_of()

  friend auto operator<=>(const TrialFault&, const TrialFault&) = default;
};

struct SourceKind;

// The participants of a trace. `second` is another process of the consumer. The services follow in list
// order.
enum class Party : std::uint8_t { source, consumer, second, first_service };

// What is on a wire at a moment: an arrow of a diagram.
struct Crossing {
  Party from = Party::consumer, to = Party::consumer;
  std::string what;  // "charge payment 2"
};
Crossing crossing_of(const Moment& moment, const SourceKind& source);

struct ActionWords {
  std::string_view name;           // starts a fault's name, so it must not change: "cut"
  std::string_view meaning;        // for legends: "connection reset"
  std::string_view before, after;  // surround the time in a sentence that starts with "Your consumer"
};
ActionWords action_words(FaultAction action);

// "kill after the charge of job 2, then cut before the 2nd charge of job 2". --fault accepts it.
std::string fault_name(const std::vector<TrialFault>& faults, const SourceKind& source);

// The name in settings from b8bf0e03 or before of a fault at a step without a payment ID, or else nothing.
std::string former_fault_name(const TrialFault& fault);

// A Moment counts all requests to the provider, but a sentence speaks of one operation.
struct ToldMoment {
  Moment moment;                  // with the count of that operation
  std::string other_operation{};  // if it is no charge
};

// "Your consumer was killed after the provider charged payment 2 but before the response arrived".
// `told` is empty, or has an entry for each fault.
std::string fault_sentence(const std::vector<TrialFault>& faults, const SourceKind& source,
                           std::span<const ToldMoment> told = {});

// What had happened, for a story: "The provider has charged payment 2."
std::string moment_sentence(const Moment& moment, const SourceKind& source);

// What this source and this consumer make possible.
struct FurtherFaults {
  bool commits_fail = false;  // the database may refuse one, as it does with serializable transactions
  bool has_replica = false;

  bool works_in_child = false;
  bool commits_on_timer = false;  // the client library may acknowledge a job in the background
  bool sends_second_event = false, sends_older_event = false, republishes = false, sends_unreadable = false;
  bool renames_duplicates = false;  // a publisher's duplicate has a message ID of its own
  bool redelivers = true;           // false with auto-ack, where a broker has no second copy to deliver
  bool overtakes = false, sends_rivals = false;  // the source implements overtake(), and send_rival()
  bool batches = false;
  bool rebalances = false;  // the consumer is a member of a group, and the source implements rebalance()
  bool repeats_in_batch = false;  // a batch can have two messages for one payment
  bool gets_sigterm = true, has_long_outage = false;
  bool relates = false, shifts_clock = false;
  bool sends_siblings = false;                                  // the event has others of the same purchase
  bool sends_stripe_event = false;                              // a built-in one
  bool may_reject_related = false, may_ignore_related = false;  // a customer's second event of this type
  bool deadlocks = false;                                       // an SQL proxy has seen a statement
  std::uint32_t sequence_length = 0;
  bool sums_sequence = false;  // only its totals are compared, with those of Form::sum
  bool runs_again = false;     // a scheduler starts the consumer, whether or not work is due
  bool has_period = false;     // it does so at the times of --every
  bool repeats_later = false;  // without a fault, exactly one later run has repeated an effect
  bool adds_work = false;      // --setup can make a payment due in the middle of a run
  bool dates_sequence = false, dates_older_event = false;  // the messages have a time in whole seconds
  std::int64_t retry_window_s = 0,
               known_retry_window_s = 0;  // how long the sender may retry, and surely does
};

}  // namespace ackboard::trial
