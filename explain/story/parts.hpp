// The stories of each kind. story.cpp decides which there are.
#pragma once

#include "explain/story/chronicle.hpp"
#include "explain/story/draft.hpp"
#include "explain/story/story.hpp"

namespace ackboard {

// Whether the job's user was told, or may believe, that it will be done.
bool is_accepted(const Chronicle& chronicle, const JobTrack& track);

// `again`: an entry applied_again.
Story tell_duplicate(const Chronicle& chronicle, const JobTrack& track, EntryId again);

// The effects that the job lacks, by their place in JobGroup::effects, if it was accepted and
// nothing holds it any more; else none. A job that is to have no effect lacks one all the same: whatever it
// was to be is lost.
std::vector<std::uint8_t> lost_effects(const Chronicle& chronicle, const JobTrack& track);
// The first subscriber that applies the effect. For a job without effects, it is the first that gets the job.
SubscriberId first_applier(const Board& board, JobId job, std::size_t effect);

Story tell_lost_write(const Chronicle& chronicle, const JobTrack& track, std::uint8_t effect);

// Adds the clauses that say why a broker dropped the message.
void say_dropped(StoryDraft& draft, const Chronicle& chronicle, const MessageTrack& message);

// Adds a clause with all the effects that a half-done job has, and all that it lacks. A job of two effects
// needs none, because its story names the one that it has.
void say_half_done(StoryDraft& draft, const Chronicle& chronicle, const JobTrack& track);

// `set_aside`: an entry dead_lettered.
Story tell_dead_letter(const Chronicle& chronicle, const JobTrack& track, EntryId set_aside);

}  // namespace ackboard
