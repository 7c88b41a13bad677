// What a trial sees of a guest, and what it does to it there.
//
// The guest is the user's own consumer. A moment is something that was seen on a wire between it and the
// world; nobody lists them, one run without faults shows which there are. A fault hits at exactly one of
// them.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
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
};

// A delivery that a source can send in addition to a job's usual one.
enum class Extra : std::uint8_t {
  second_event,  // the same news about the same payment, with another event ID
  older_event,   // the same payment in an earlier state
  republished    // the same message, which the broker does not mark as a redelivery
};

struct Moment {
  MomentKind kind = MomentKind::delivered;
  std::uint32_t job = 1;    // from 1
  std::uint32_t count = 1;  // it is the n-th of its kind for this job

  friend auto operator<=>(const Moment&, const Moment&) = default;
};

enum class FaultAction : std::uint8_t {
  kill,        // the guest's processes end, and it is started again
  kill_child,  // only the process ends that does the work, as for want of memory; the one that reads the
               // queue lives
  cut,         // that connection is reset, and the guest lives on
  fail,   // the provider or the database answers with an error; it has done nothing, unless that is after a
          // charge
  busy,   // the provider still works on the first request with this key, and answers its repeat with 409
  stall,  // the provider has charged, and answers only when the guest has given up, or long after
  twin,   // the guest is held there while the same job comes a second time
  // The same, but it comes to another process of an endpoint, from which no lock in memory keeps it away. Of
  // a queue a twin always does.
  replica,
  // The source sends an Extra after the jobs of the run have been processed.
  second_event,
  late_event,  // an older event that was never delivered before
  replay,      // an older event that was also delivered first, in the right order
  republish,
  outage,   // like `fail`, but for every retry until the consumer gives up the delivery
  batch,    // a duplicate arrives between two new messages
  related,  // two payments share an account: see account.hpp
  // The payment is paused while the next one runs: in the same process, in another, or for the same account.
  race,
  cross_race,
  related_race,
  sigterm,    // the consumer is asked to stop, and killed after a grace period
  next_day,   // like `kill`, but the new process has a clock that is one day ahead
  slow_kill,  // the work takes so long that a timer may commit the offset; then the consumer is killed
  // Four jobs arrive together. The error hits the two in the middle, and the signal the first.
  batch_fail,
  batch_sigterm,
};

// The fault that kills the consumer while a slow database has many payments waiting for a connection.
inline constexpr std::string_view kPoolFault = "kill while the pool is exhausted";

// Whether the fault changes the deliveries of a whole run.
inline bool shapes_run(FaultAction action) {
  return action == FaultAction::batch || action == FaultAction::related;
}
// Whether the fault needs no injection point.
inline bool is_extra(FaultAction action) {
  return (action >= FaultAction::second_event && action <= FaultAction::republish) || shapes_run(action);
}
inline bool is_race(FaultAction action) {
  return action >= FaultAction::race && action <= FaultAction::related_race;
}
inline bool hits_batch(FaultAction action) {
  return action == FaultAction::batch_fail || action == FaultAction::batch_sigterm;
}
inline bool is_sigterm(FaultAction action) {
  return action == FaultAction::sigterm || action == FaultAction::batch_sigterm;
}
// Whether the fault is never part of a pair, and no board has it.
inline bool stands_alone(FaultAction action) {
  return is_extra(action) || is_race(action) || hits_batch(action) || action == FaultAction::sigterm ||
         action == FaultAction::next_day;
}
inline bool is_error(FaultAction action) {
  return action == FaultAction::fail || action == FaultAction::busy || action == FaultAction::outage ||
         action == FaultAction::batch_fail;
}
inline bool makes_copy(FaultAction action) {
  return action == FaultAction::twin || action == FaultAction::replica;
}

struct TrialFault {
  FaultAction action = FaultAction::kill;
  Moment moment;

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

// "Your consumer was killed after the provider charged payment 2 but before the response arrived".
std::string fault_sentence(const std::vector<TrialFault>& faults, const SourceKind& source);

// What had happened, for a story: "The provider has charged payment 2."
std::string moment_sentence(const Moment& moment, const SourceKind& source);

// What cannot happen to every guest.
struct FurtherFaults {
  bool commits_fail = false;  // the database may refuse one, as it does with serializable transactions
  bool has_replica = false;
  bool provider_stalls = false;
  bool works_in_child = false;
  bool commits_on_timer = false;   // the client library may acknowledge a job in the background
  bool charges_fail_late = false;  // a gateway returns an error although the charge was made
  bool sends_second_event = false, sends_older_event = false, republishes = false;  // the source's extras
  bool redelivers = true;  // false with auto-ack, where a broker has no second copy to deliver
  bool overtakes = false, batches = false;  // the source implements overtake(), and follows delivery_groups()
  bool races_within = true;                 // another job can reach a paused process
  bool gets_sigterm = true;
  bool relates = false, shifts_clock = false;
};

// The faults that make sense at those moments, job by job, the earliest first.
std::vector<TrialFault> single_faults(const std::vector<Moment>& moments, const SourceKind& source,
                                      FurtherFaults further = {});

// The faults that send an Extra. They concern the payment rather than the process, so one job is enough.
std::vector<TrialFault> extra_faults(const SourceKind& source, FurtherFaults further);

}  // namespace ackboard::trial
