// Why a delivery was not settled, so that the broker took its message back.
#pragma once

#include "explain/story/chronicle.hpp"
#include "explain/story/draft.hpp"

namespace ackboard {

// True if what ended was the delay after a requeue (`returns_after`), and not a lease.
bool was_delayed(const Chronicle& chronicle, const DeliveryTrack& delivery);

// True if the broker took the message back, or a sender's request failed. A full queue may drop a message
// that a consumer has, without either.
inline bool came_back(const DeliveryTrack& delivery) {
  return delivery.given_back() != kNoEntry || delivery.has(What::send_failed);
}

// For a delivery that came back, one clause: "its acknowledgment was lost with its connection at 0.601 s".
void say_comeback(StoryDraft& draft, const Chronicle& chronicle, const DeliveryTrack& delivery);

// Why an attempt ended before its last step: "payments crashed at 0.601 s after step `effect` and before step
// `ack`".
void say_stop(StoryDraft& draft, const Chronicle& chronicle, const DeliveryTrack& delivery);

// Writes two clauses: why the group rebalanced, and where the `partition_moved` event `moved` made it resume.
void say_rebalance(StoryDraft& draft, const Chronicle& chronicle, const DeliveryTrack& delivery,
                   EntryId moved);

// Writes one clause: where the consumer's crash caught this delivery.
void say_crash_during(StoryDraft& draft, const Chronicle& chronicle, const DeliveryTrack& delivery,
                      EntryId crash);

// Adds a clause if the delivery's handler failed or was stopped before `until`, unless the draft says so
// already.
void say_bad_end(StoryDraft& draft, const Chronicle& chronicle, const DeliveryTrack& delivery,
                 EntryId until = EntryId{UINT32_MAX});

// A clause for each loss that ended what was still under way after its lease had ended and the message had
// been given to another delivery: without it the job would have had its effect.
void say_late_losses(StoryDraft& draft, const Chronicle& chronicle,
                     const std::vector<DeliveryTrack>& deliveries);

// Several clauses: why each of these came back. Those that are alike are told once: "each time payments
// crashed before step `effect` (0.151 s, 1.16 s and 2.168 s)".
void say_comebacks(StoryDraft& draft, const Chronicle& chronicle,
                   const std::vector<DeliveryTrack>& deliveries);

}  // namespace ackboard
