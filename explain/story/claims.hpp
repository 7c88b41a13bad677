// Explanations for the steps `claim` and `complete`: why a claim blocked a job, or let a duplicate through.
#pragma once

#include "explain/story/chronicle.hpp"
#include "explain/story/draft.hpp"

namespace ackboard {

// The trace events that sim/stores/cache.cpp declares. Those that find a key point to its write with
// `kept_by`.
struct ClaimEvents {
  What claimed, busy, released, expired, completed, found_completed;
};
const ClaimEvents& claim_events();

// If the message's last handler never got past another delivery's claim, adds what left that claim behind.
void say_blocking_claim(StoryDraft& draft, const Chronicle& chronicle, const MessageTrack& message);

// True if the delivery found its key claimed, and never claimed it.
bool is_blocked_by_claim(const DeliveryTrack& delivery);

// Adds the clauses of a lost write if a claim or a finished record made the handler skip the delivery.
// Returns false if something else did.
bool say_skipped_by_claim(StoryDraft& draft, const Chronicle& chronicle, const JobTrack& track,
                          const DeliveryTrack& skipped);

// Adds a clause that says why the claim let both deliveries apply their effect, the second at `again`.
// Returns false if the handler has no claim.
bool say_claim_let_through(StoryDraft& draft, const Chronicle& chronicle, const DeliveryTrack& first,
                           const DeliveryTrack& repeat, EntryId again);

// Adds a clause if a crash erased the key that `written` had stored, before `until`. Returns whether one did.
bool say_key_erased(StoryDraft& draft, const Chronicle& chronicle, EntryId written, EntryId until);

// Says why the lock on its entity did not protect this write. Says nothing if the attempt took none, or still
// had it.
void say_lost_lock(StoryDraft& draft, const Chronicle& chronicle, EntryId write);

}  // namespace ackboard
