// Why a broker gave a message up.
#include <algorithm>

#include "explain/story/claims.hpp"
#include "explain/story/comeback.hpp"
#include "explain/story/detour.hpp"
#include "explain/story/draft.hpp"
#include "explain/story/parts.hpp"
#include "explain/story/road.hpp"
#include "explain/story/webhook.hpp"

namespace ackboard {
namespace {

// The broker did not want to keep it any longer, whatever tries were left.
bool has_outstayed(const Chronicle& chronicle, EntryId gone) {
  const What why = chronicle[chronicle[gone].cause].what;
  return why == What::overflowed || why == What::expired;
}

// `when`: kNoEntry if that is told already.
void say_outstayed(StoryDraft& draft, const Chronicle& chronicle, EntryId gone, EntryId when) {
  const std::string broker = broker_words(chronicle.board(), chronicle[gone].part);
  draft.say(chronicle[chronicle[gone].cause].what == What::overflowed
                ? later("the queue of {1} was full {2}, and this was its oldest message")
                : later("it had waited in {1} for too long {2}"),
            {broker, at_time(when)});
}

bool was_rolled_back(const Chronicle& chronicle, const JobTrack& track, std::size_t effect) {
  const std::span<const EntryId> entries = chronicle.entries_of(track.job);
  return std::any_of(entries.begin(), entries.end(), [&](EntryId id) {
    const Entry& entry = chronicle[id];
    return entry.what == What::effect_done && entry.detail == effect &&
           track.delivery(entry).has(What::rolled_back);
  });
}

}  // namespace

void say_half_done(StoryDraft& draft, const Chronicle& chronicle, const JobTrack& track) {
  if (chronicle.board().has_services) return say_end_state(draft, chronicle, track);
  const std::vector<Effect>& due = chronicle.board().effects_of(track.job);
  if (due.size() <= 2 || track.effects.empty() || track.completed != kNoEntry) return;
  std::vector<std::string> done, missing;
  for (std::size_t at = 0; at < due.size(); ++at) {
    if (at < track.repeats_of.size() && !track.repeats_of[at].empty()) {
      done.push_back(done_words(chronicle, track.repeats_of[at].front()));
    } else if (track.standing.end().missing[at]) {
      missing.push_back("`" + due[at].name + "`");
    }
  }
  if (missing.empty()) return;
  draft.clause("{1}; in the end {2}").say("it was {1}, but lacks {2}", {in_series(done), in_series(missing)});
}

void say_dropped(StoryDraft& draft, const Chronicle& chronicle, const MessageTrack& message) {
  say_comebacks(draft, chronicle, message.deliveries);
  say_blocking_claim(draft, chronicle, message);
  if (has_outstayed(chronicle, message.gone))
    return say_outstayed(draft.clause(), chronicle, message.gone, message.gone);
  const PartId broker = chronicle[message.gone].part;
  draft.clause().say(phrase_at(chronicle.board(), broker,
                               later("{1} dropped it {2} after {3}, because there is no <dead letters>")),
                     {broker_words(chronicle.board(), broker), at_time(message.gone),
                      nth_try(chronicle.terms(), message.deliveries.size())});
  say_late_losses(draft, chronicle, message.deliveries);
}

Story tell_dead_letter(const Chronicle& chronicle, const JobTrack& track, EntryId set_aside) {
  const bool has_services = chronicle.board().has_services;
  if (has_services ? needs_event_list(chronicle, track, {chronicle[set_aside].message}) : track.has_detour)
    return tell_detour_dead_letter(chronicle, track, set_aside);
  StoryDraft draft(chronicle);
  const MessageTrack& message = track.message(chronicle[set_aside].message);
  const std::size_t tries = chronicle[set_aside].delivery;
  if (has_outstayed(chronicle, set_aside)) {
    draft.say("{1} was dead-lettered {2}", {job_words(track.job), at_time(set_aside)});
    name_handler(draft, chronicle.board(), chronicle[set_aside]);
    say_outstayed(draft.clause(), chronicle, set_aside, kNoEntry);
  } else {
    draft.say(
        phrase_at(chronicle.board(), chronicle[set_aside].part, later("{1} was dead-lettered {2} after {3}")),
        {job_words(track.job), at_time(set_aside), nth_try(chronicle.terms(), tries)});
    name_handler(draft, chronicle.board(), chronicle[set_aside]);
  }
  const std::size_t before = publish_before(chronicle, track, message.publish);
  if (track.messages.size() > 1 && before != message.publish)
    say_published_again(draft, chronicle, track, message.publish, before);
  say_comebacks(draft, chronicle, message.deliveries);
  say_blocking_claim(draft, chronicle, message);
  if (track.effects.empty() || has_services) {
    say_late_losses(draft, chronicle, message.deliveries);
    say_half_done(draft, chronicle, track);
    return draft.finish(StoryKind::dead_lettered, set_aside);
  }
  const EntryId effect = track.effects.front();
  draft.clause("{1}, though {2}")
      .say(effect < set_aside ? later("it had been {1} {2}") : later("it was still {1} {2}"),
           {done_words(chronicle, effect), at_time(effect)});
  const std::vector<Effect>& due = chronicle.board().effects_of(track.job);
  if (due.size() == 2 && track.completed == kNoEntry) {
    const std::size_t missing = chronicle[effect].detail == 0 ? 1 : 0;
    draft.extend(was_rolled_back(chronicle, track, missing)
                     ? later("{1}; its `{2}` was rolled back and is missing")
                     : later("{1}; its `{2}` is missing"),
                 {due[missing].name});
  }
  say_half_done(draft, chronicle, track);
  return draft.finish(StoryKind::dead_lettered, set_aside);
}

}  // namespace ackboard
