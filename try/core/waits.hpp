// Why a wait goes on. Each function is pure, and returns nothing when its wait must end.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>

#include "try/core/timeouts.hpp"

namespace ackboard::trial {

// What a sender knows about an event that its endpoint has not accepted.
struct Redelivery {
  bool is_over = false;       // the event is accepted, or refused for good
  bool has_attempts = false;  // of those that follow each other without a pause
  bool may_be_starting = false, may_have_lease = false;
};
enum class RedeliveryReason : std::uint8_t { attempts_left, start, lease };

constexpr std::optional<RedeliveryReason> reason_to_redeliver(const Redelivery& facts) {
  if (facts.is_over) return std::nullopt;
  if (facts.has_attempts) return RedeliveryReason::attempts_left;
  if (facts.may_be_starting) return RedeliveryReason::start;
  if (facts.may_have_lease) return RedeliveryReason::lease;
  return std::nullopt;
}

// What is known while a payment lacks an effect.
struct MissingWork {
  bool has_relay = false, relay_has_failed = false;
  bool suggests_relay = false;  // it lacks only messages, or the consumer has stored a retry
  bool is_hopeless = false;     // the run has a kill, or a fault that has lost work before
  int failed_waits = 0;         // in a row
  bool has_baseline = false;    // the trial writes one, or compares with one
};
enum class WorkReason : std::uint8_t { relay, likely_relay, unknown_relay };

// Earlier losses shorten the wait. With a baseline they do not, because both trials must see every late
// effect.
constexpr std::optional<WorkReason> reason_to_await_work(const MissingWork& facts) {
  constexpr int kMostFailedWaits = 3;
  if (facts.has_relay && (!facts.relay_has_failed || facts.has_baseline)) return WorkReason::relay;
  if (!facts.has_relay && !facts.has_baseline && facts.is_hopeless && facts.failed_waits >= kMostFailedWaits)
    return std::nullopt;
  return facts.suggests_relay ? WorkReason::likely_relay : WorkReason::unknown_relay;
}

// What is known about a run in which each payment has its effects.
struct FinishedWork {
  bool may_have_relay = false;
  bool works_only_through_queue = false;  // which was empty at the end of the last delivery
  bool came_late = false;                 // an effect was still missing then
};
enum class RelayReason : std::uint8_t { unseen_queue, new_job };

// Until its last commit, a relay may not know that the work is done, and may repeat it.
constexpr std::optional<RelayReason> reason_to_await_commits(const FinishedWork& facts) {
  if (!facts.may_have_relay) return std::nullopt;
  if (!facts.works_only_through_queue) return RelayReason::unseen_queue;
  if (facts.came_late) return RelayReason::new_job;
  return std::nullopt;
}

// What is known when the consumer is idle, but a payment still lacks some of its usual steps.
struct IdlePayment {
  bool has_own_relay = false;
  bool awaits_fault = false;  // the run's first fault is at one of those steps
};
enum class PollReason : std::uint8_t { fault_at_relay };

// The first run may have met a relay just before its polls, and so shows too short a period. If the next
// payment came now, the relay could claim both at once, and the fault would hit another step.
constexpr std::optional<PollReason> reason_to_await_poll(const IdlePayment& facts) {
  if (facts.has_own_relay && facts.awaits_fault) return PollReason::fault_at_relay;
  return std::nullopt;
}

// How a payment came to be accepted after its first rejection.
struct Rejections {
  std::uint32_t attempts = 0;
  std::uint32_t last_faulted_attempt = 0;  // Ackboard injected nothing into the attempts after it
  Millis since_first{0}, since_last_fault{0};
  bool had_paused_copy = false;
};

// Only a rejection that Ackboard has not caused shows a lease. Returns its length, or 0.
constexpr Millis lease_shown_by(const Rejections& seen) {
  if (seen.had_paused_copy || seen.attempts <= std::max(seen.last_faulted_attempt, 1U) + 1) return Millis(0);
  return seen.last_faulted_attempt == 0 ? seen.since_first
                                        : std::min(seen.since_first, seen.since_last_fault);
}

}  // namespace ackboard::trial
