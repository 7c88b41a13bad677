// Explains a job on which a condition, a scan or a compensation has acted (JobTrack::has_detour). Such a job
// has no single cause, so its story lists the deciding events in the order of time.
#pragma once

#include "explain/story/chain.hpp"
#include "explain/story/draft.hpp"

namespace ackboard {

// `again` is an entry `applied_again` or `undone_again`.
Story tell_detour_duplicate(const Chronicle& chronicle, const JobTrack& track, EntryId again);
// If `end` has messages, it tells only their events.
Story tell_detour_loss(const Chronicle& chronicle, const JobTrack& track, std::size_t effect,
                       const ChainEnd& end = {});
Story tell_detour_dead_letter(const Chronicle& chronicle, const JobTrack& track, EntryId set_aside);
// Adds a clause for each deciding event of these messages before `end`, and for what their handlers
// published.
void say_events_of(StoryDraft& draft, const Chronicle& chronicle, const JobTrack& track,
                   const MessageSet& messages, EntryId end);

// Adds a clause: "`reserve` was never published", or "`reserve` never reached the broker".
void say_never_stored(StoryDraft& draft, const Chronicle& chronicle, const JobTrack& track, RouteId route);

// Adds a clause with the job's outcome, or with the effects that it has and lacks.
void say_end_state(StoryDraft& draft, const Chronicle& chronicle, const JobTrack& track);

// Says how the job ended: applied, undone, declined, half done, or without an effect.
Cause tell_detour(const Chronicle& chronicle, const JobTrack& track);
// Tells the events after another beginning, which has one clause.
Cause tell_detour(const Chronicle& chronicle, const JobTrack& track, const StoryDraft& head);

// "found `charge` committed" or "did not find `paid`". The entry is a `condition_met` or a `step_skipped`.
std::string condition_words(const Chronicle& chronicle, const JobTrack& track, const Entry& entry);

bool was_applied_before(const JobTrack& track, std::size_t effect, EntryId end);

// The scheduler whose next scan would select the job; kNoPart if there is none.
PartId awaited_scheduler(const Chronicle& chronicle, const JobTrack& track);

}  // namespace ackboard
