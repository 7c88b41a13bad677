#include "explain/story/stale.hpp"

#include <algorithm>

#include "explain/story/claims.hpp"
#include "explain/story/draft.hpp"
#include "explain/story/parts.hpp"
#include "explain/story/road.hpp"
#include "explain/story/trouble.hpp"
#include "explain/story/version_history.hpp"
#include "explain/story/webhook.hpp"
#include "sim/entities.hpp"

namespace ackboard {
namespace {

std::optional<StaleValue> stale_value_of(const Chronicle& chronicle, const VersionHistory& history,
                                         const EntityColumn& column, std::uint32_t entity) {
  StaleValue value;
  std::uint32_t newest = 0;
  for_each_writer(chronicle.board(), column, entity, &Effect::sets, [&](JobId job, std::uint8_t effect) {
    if (history.version_of(job) <= newest || history.is_waived(job, effect) ||
        !is_accepted(chronicle, chronicle.track(job)) || !chronicle.standing_of(job).end().expects(effect))
      return;
    newest = history.version_of(job);
    value = {job, effect};
  });
  if (newest == 0) return std::nullopt;
  for (const VersionHistory::Write& write : history.writes_to(column.first_cell + entity)) {
    if (write.version >= newest) {
      value = {value.newest, value.effect, write.entry};
    } else if (value.overwritten == kNoEntry) {
      value.overwritten = write.entry;
      value.fetched = write.fetched;
    }
  }
  return value.written == kNoEntry || value.overwritten != kNoEntry ? std::optional(value) : std::nullopt;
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
  const VersionHistory history(chronicle);
  for (const EntityGroup& group : chronicle.board().entity_groups) {
    for (std::uint32_t entity = 0; entity < group.entities; ++entity) {
      for (const EntityColumn& column : group.columns) {
        if (const auto value = stale_value_of(chronicle, history, column, entity)) return value;
      }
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
  const StoryPiece newer_one = writer_words(chronicle, stale.written, stale.overwritten),
                   older_one = writer_words(chronicle, stale.overwritten, stale.written);
  StoryDraft draft(chronicle);
  draft.say(stale.fetched == kNoEntry
                ? later("{1} set `{2}` {3}, and the older {4} overwrote it {5}")
                : later("{1} set `{2}` {3}, and {4} overwrote it with an older state {5}"),
            {newer_one, board.effects_of(write.job)[write.detail].name, at_time(stale.written), older_one,
             at_time(stale.overwritten)});
  if (stale.fetched != kNoEntry)
    draft.clause().say("it had fetched that state from {1} {2}",
                       {chronicle.part_of(stale.fetched).name, at_time(stale.fetched)});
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
  say_lost_lock(draft, chronicle, stale.overwritten);
  draft.clause().say("the write does not compare versions");
  StoryHarm harm = draft.harm(StoryHarm::Kind::overwrite, write.job);
  harm.words = StoryDraft(chronicle)
                   .say("{1} overwrote the newer `{2}` of {3}",
                        {older_one, board.effects_of(write.job)[write.detail].name,
                         writer_words(chronicle, stale.written, stale.overwritten, true)})
                   .outline();
  harm.reason = say("nothing compares versions");
  harm.rival = stale.written;
  return {draft.sentence(), draft.entries(), stale.overwritten, harm};
}

}  // namespace ackboard
