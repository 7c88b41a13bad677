// What kept something from ending well, told without knowing what there is: each kind of entry brings its
// words (EventKind::trouble in sim/entry.hpp), and entries say by what they were kept.
#pragma once

#include "explain/story/chronicle.hpp"
#include "explain/story/draft.hpp"

namespace ackboard {

// The trouble that kept this entry from ending well; kNoEntry: none was noted.
EntryId trouble_behind(const Chronicle& chronicle, EntryId entry);

// The last trouble of the attempt that led to this entry; kNoEntry: it had none.
EntryId trouble_before(const Chronicle& chronicle, EntryId entry);

// "bank was slow at 3.1 s"; of a crash that came before `since`: "bank was down". Precondition: the entry is
// a trouble.
void say_trouble(StoryDraft& draft, const Chronicle& chronicle, EntryId trouble, EntryId since = kNoEntry);

// Extends the clause with ", because bank was slow at 3.1 s". Does nothing for kNoEntry.
void say_because(StoryDraft& draft, const Chronicle& chronicle, EntryId trouble);

// Writes one clause that says why the delivery's handler failed.
void say_why_failed(StoryDraft& draft, const Chronicle& chronicle, const DeliveryTrack& delivery);

// Writes one clause: "worker reached its timeout of 3 s at 3.001 s during step `call`". Precondition: a
// timeout killed the delivery or its batch.
void say_timeout(StoryDraft& draft, const Chronicle& chronicle, const DeliveryTrack& delivery);

// The index of the consumer's step that was in progress after this entry of its attempt, or one past the last
// if the trace does not show it.
std::size_t step_in_progress(const Chronicle& chronicle, EntryId id, const BoardHandler& handler);

// Returns kEndless if the worker has no `timeout`.
Duration timeout_of_worker(const Part& worker);

// Follows the events of a lost connection back to the crash or the loss that began them.
EntryId root_of_disconnect(const Chronicle& chronicle, EntryId id);

}  // namespace ackboard
