// Every duration that steers a trial. A consumer is idle when its processes have used no CPU for a window.
#pragma once

#include <chrono>

namespace ackboard::trial {

using Millis = std::chrono::milliseconds;
using Elapsed = std::chrono::nanoseconds;  // a point in time, counted from the start of the trial

struct Timeouts {
  // Polling intervals. Most waits also end as soon as an event is observed.
  static constexpr Millis kPoll{100}, kSlowPoll{1'000}, kRelayPoll{50}, kFastPoll{20}, kRetirePoll{5},
      kConnectPoll{3}, kExitPoll{1}, kFirstCpuSample{1}, kCpuSample{3};
  // Idle windows after a job, and before the next step.
  static constexpr Millis kAfterFirstJob{250}, kAfterBaselineJob{100}, kAfterJob{50}, kBetweenJobs{10},
      kBeforeRedelivery{50}, kAfterConcurrentRun{50};
  static constexpr Millis kBlocked{150}, kBlockedInBaseline{1'000};  // idle so long, it waits for others
  static constexpr Millis kBlindIdle{300};  // a fixed wait, where CPU usage shows nothing
  static constexpr Millis kIdleLimit{5'000}, kLongIdleLimit{10'000};  // for a consumer that stays busy
  // Processes.
  static constexpr Millis kStart{75'000};  // the default of --startup
  static constexpr Millis kExit{2'000}, kBudgetGrace{5'000}, kInterruptGrace{5'000}, kEffectsCommand{30'000};
  static constexpr Millis kGrace{3'000},
      kSignal{10};                                // after SIGTERM: idle until the kill, and after the exit
  static constexpr Millis kWarmUp{300};           // a relay shows its routine queries before the first job
  static constexpr Millis kClose{3'000};          // for a server to confirm the end of a connection
  static constexpr Millis kConcurrentRun{5'000};  // the work in a concurrent run, if it is done serially
  static constexpr Millis kProbes{4'000};         // for all counts while the fault-free run is paused
  static constexpr Millis kOutage{5'000};         // outlasts the retries of common SDKs; less than kResponse
  static constexpr Millis kLongOutage{15'000}, kSkippedOutage{60'000};  // the defaults of --outage
  static constexpr Millis kHopeless{1'500};  // for the retries of a declined or unreadable message
                                             // A slow database serves one query or commit at a time.
  static constexpr Millis kSlowQuery{3}, kSlowCommit{25};
  // Work that comes late.
  static constexpr Millis kWatch{3'000};        // the default of --watch
  static constexpr Millis kLateEffect{10'000};  // after the acknowledgment, without faults
  static constexpr Millis kSlowRelay{330'000};  // the same where time is skipped, for a poll every 5 min
  static constexpr Millis kLease{35'000};       // the longest wait for a lease, a relay or a retry queue
  static constexpr Millis kHorizon{7'200'000}, kLongestHorizon{604'800'000};  // the default of --horizon
  static constexpr Millis kCronHorizon{90'000'000};  // outlasts a lock that expires after a day
  static constexpr Millis kShortestLease{500};
  static constexpr Millis kHold{8'000};  // the longest pause of a first copy; less than kResponse
  static constexpr Millis kUnknownRelay{2'000}, kMessageRelay{12'000};  // many outboxes poll every 5 or 10 s
  static constexpr Millis kRelaySign{1'000};   // a query this long after the last job reveals a relay
  static constexpr Millis kRetryTimer{1'200};  // outlasts the popular retry after one second
  static constexpr Millis kWorthANote{2'000};  // a longer lease or retry delay slows the trial noticeably
  // Webhooks.
  static constexpr Millis kResponse{10'000}, kAllAttempts{12'000}, kSlowAttempt{500};
  static constexpr Millis kAllBursts{4'000}, kBurstArrival{5};
  // Queues.
  static constexpr Millis kSubscribe{20'000}, kSecondWorker{15'000}, kHeartbeat{1'500}, kSlowRequeue{1'000};
  static constexpr Millis kProgress{15'000}, kBaselineProgress{30'000};
  // The broker's acknowledgment timeout outlasts most retry delays. Celery notices a dead child after 10 s.
  static constexpr Millis kAcknowledgment{6'000}, kAcknowledgmentOfChild{14'000};
  static constexpr Millis kQueueWarmUp{5'000};      // a queue in a database shows its maintenance twice
  static constexpr Millis kSkippedWarmUp{130'000};  // where time is skipped, also that of each minute
  static constexpr Millis kStalledJob{75'000};      // by default, BullMQ redelivers after up to 60 s
  static constexpr Millis kQueueHop{1'000};         // from one queue to another, on a busy machine
};

}  // namespace ackboard::trial
