#include "explain/story/stale.hpp"

#include <algorithm>

#include "explain/story/draft.hpp"
#include "explain/story/parts.hpp"
#include "explain/story/road.hpp"
#include "explain/story/trouble.hpp"
#include "explain/story/webhook.hpp"

namespace ackboard {
namespace {

// A skipped conditional write counts as applied, and is followed by `kept_newer`.
bool sets_value(const Chronicle& chronicle, EntryId id, std::size_t effect) {
  const Entry& entry = chronicle[id];
  const bool writes =
      entry.what == What::applied || entry.what == What::rewritten || entry.what == What::unchanged;
  const bool is_last = index(id) == chronicle.trace().size();
  if (!writes || entry.detail != effect) return false;
  if (!is_last && chronicle.trace()[index(id)].what == What::kept_newer) return false;
  EntryId start = id;  // two consumers of one queue may differ in whether their step sets or adds
  while (start != kNoEntry && chronicle[start].what != What::attempt_started) start = chronicle[start].cause;
  const std::vector<BoardStep>& steps = chronicle.part_of(start).steps;
  return std::any_of(steps.begin(), steps.end(),
                     [&](const BoardStep& step) { return step.sets && step.effect == effect; });
}

// `jobs` are the entity's events, newest first.
std::optional<StaleValue> stale_value_of(const Chronicle& chronicle, const std::vector<JobId>& jobs) {
  const auto newest = std::find_if(jobs.begin(), jobs.end(), [&](JobId job) {
    return is_accepted(chronicle, chronicle.track(job)) && !chronicle.standing_of(job).is_withdrawn();
  });
  if (newest == jobs.end()) return std::nullopt;
  const std::vector<Effect>& effects = chronicle.board().effects_of(*newest);
  for (std::size_t effect = 0; effect < effects.size(); ++effect) {
    if (!effects[effect].sets) continue;
    StaleValue value{*newest, static_cast<std::uint8_t>(effect)};
    // The newer jobs come first, so `written` is final when the older ones are compared with it.
    for (const JobId job : jobs) {
      for (const EntryId id : chronicle.entries_of(job)) {
        if (id < value.written || !sets_value(chronicle, id, effect)) continue;
        if (job >= *newest) {
          value.written = id;
        } else if (value.overwritten == kNoEntry || id < value.overwritten) {
          value.overwritten = id;
        }
      }
    }
    if (value.written == kNoEntry || value.overwritten != kNoEntry) return value;
  }
  return std::nullopt;
}

// Says where the newer event overtook an older one that met with no fault.
void say_overtaking(StoryDraft& draft, const Chronicle& chronicle, const DeliveryTrack& older,
                    const DeliveryTrack& newer) {
  const std::string& consumer = chronicle.part_of(older[What::received]).name;
  if (older[What::received] > newer[What::received]) {
    draft.clause().say("it reached {1} only {2}", {consumer, at_time(older[What::received])});
  } else if (older[What::attempt_started] > newer[What::attempt_started]) {
    draft.clause().say("it waited in the buffer of {1} {2}",
                       {consumer, until_time(older[What::attempt_started])});
  } else {
    draft.clause().say("both were handled at the same time");
    draft.clause().say("the older one took longer");
  }
}

}  // namespace

std::optional<StaleValue> find_stale_value(const Chronicle& chronicle) {
  for (const Part& users : chronicle.board().parts) {
    for (std::uint32_t entity = 0; entity < users.entities; ++entity) {
      std::vector<JobId> jobs;
      for (std::uint32_t at = entity; at < users.jobs; at += users.entities)
        jobs.push_back(JobId{static_cast<std::uint32_t>(users.first_job) + at});
      std::reverse(jobs.begin(), jobs.end());
      if (const auto value = stale_value_of(chronicle, jobs)) return value;
    }
  }
  return std::nullopt;
}

Cause tell_overwrite(const Chronicle& chronicle, const StaleValue& stale) {
  const Board& board = chronicle.board();
  const Entry &write = chronicle[stale.overwritten], &newer = chronicle[stale.written];
  const JobTrack track = chronicle.track(write.job);
  const MessageTrack& message = track.message(write.message);
  const DeliveryTrack& delivery = track.delivery(write);
  StoryDraft draft(chronicle);
  draft.say("{1} set `{2}` {3}, and the older {4} overwrote it {5}",
            {job_words(newer.job), board.effects_of(write.job)[stale.effect].name, at_time(stale.written),
             job_words(write.job), at_time(stale.overwritten)});
  Road road(draft, chronicle, track);
  road.end_at(stale.overwritten);
  road.add_comebacks(message, delivery.number);
  road.say_publishes(message.publish);
  road.say_meanwhile(Road::kAtTheEnd);
  if (delivery.number > 1) {
    const PartId broker = chronicle[delivery[What::sent]].part;
    draft.clause().say(phrase_at(board, broker, later("{1} delivered it again {2}")),
                       {broker_words(board, broker), at_time(delivery[What::received])});
  }
  EntryId trouble = trouble_before(chronicle, stale.overwritten);
  if (trouble == kNoEntry)
    trouble = chronicle.stall_during(chronicle[delivery[What::received]].part, delivery[What::sent],
                                     stale.overwritten);
  if (trouble != kNoEntry) say_trouble(draft.clause(), chronicle, trouble);
  if (draft.is_head_alone())
    say_overtaking(draft, chronicle, delivery, chronicle.track(newer.job).delivery(newer));
  draft.clause().say("the write does not compare versions");
  return {draft.sentence(), draft.entries(), stale.overwritten};
}

}  // namespace ackboard
