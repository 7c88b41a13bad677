// An untimed model of a broker and its workers, which explores every interleaving of their steps.
//
// It shares no code with the engine, so the tests can use it as a second opinion on the search. Each step is
// atomic. The broker redelivers without limit, and a failed handler rolls back and requeues its delivery.
#pragma once

#include <cstdint>
#include <vector>

namespace ackboard::untimed {

enum class Step : std::uint8_t { begin, check, record, effect, call, commit, ack, claim, complete };

// A run has at most one fault.
enum class Trouble : std::uint8_t {
  repeat,      // the payment is published again, at any time
  crash,       // a process dies between two steps, or while its writes are on the way
  disconnect,  // the broker requeues a worker's delivery, and the handler works on
  fail,        // a step throws instead of running
  slow,        // a lease expires, and the handler works on
  rebalance,   // another process resumes from the committed offset, and the evicted handlers work on
};

enum class Redelivery : std::uint8_t {
  connection,  // one payment and two workers
  lease,       // one payment and two workers
  offset,      // two payments in one partition, which one process reads at a time
};

struct Broker {
  Redelivery redelivery = Redelivery::connection;
  bool accepts_late_ack = false;     // an acknowledgment deletes the message even after its lease expired
  bool is_parallel = false;          // the partition's owner handles both records at once
  bool commits_lowest_open = false;  // an offset commit never passes an unacknowledged record
};

enum class OnBusy : std::uint8_t { ack, requeue, wait };
enum class Release : std::uint8_t { never, on_failure, on_failure_if_owner };

struct Claim {
  bool expires = false;  // at any time until it is completed; an expiry is not a fault
  OnBusy on_busy = OnBusy::ack;
  Release release = Release::never;
  bool is_in_database = false;  // `complete` joins an open transaction, and locks the row until it ends
};

struct Design {
  std::vector<Step> steps;
  bool has_unique_key = true;
  bool is_serializable = false;
  bool provider_has_keys = true;
  Claim claim{};
  Broker broker{};
};

struct Harm {
  bool duplicate = false, lost_write = false;
  bool stuck = false;  // a message can never be acknowledged
};

// The faults that the model has for this kind of broker.
std::vector<Trouble> troubles_of(Redelivery redelivery);

// The harm that some interleaving does. Preconditions: the steps include `ack`, none occurs twice, and the
// fault is one of troubles_of() the design's broker.
Harm explore(const Design& design, Trouble trouble);

// The harm of the fault if leases also expire at any time, any number of times. Preconditions: those of
// explore(), a lease broker, and a fault other than `repeat`.
Harm explore_with_expiring_leases(const Design& design, Trouble trouble);

}  // namespace ackboard::untimed
