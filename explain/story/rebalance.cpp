// Why a message came back when its partition moved to another consumer.
#include "explain/story/comeback.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

EntryId entry_after(EntryId id) { return EntryId{static_cast<std::uint32_t>(id) + 1}; }

// Whoever read it may have left the group long before another came to read on; what led that other there is
// not why it came back.
EntryId why_it_moved(const Chronicle& chronicle, const DeliveryTrack& delivery, EntryId moved) {
  const Entry& sent = chronicle[delivery[What::sent]];
  const bool is_known = sent.detail < 255;  // one that names its link
  for (EntryId id = entry_after(delivery[What::sent]); is_known && id < moved; id = entry_after(id)) {
    const Entry& entry = chronicle[id];
    if (entry.what == What::member_gone && entry.part == sent.part && entry.detail == sent.detail) return id;
  }
  return chronicle[moved].cause;
}

void say_why_it_moved(StoryDraft& draft, const Chronicle& chronicle, const DeliveryTrack& delivery,
                      EntryId moved) {
  EntryId id = why_it_moved(chronicle, delivery, moved);
  while (chronicle[id].what == What::member_gone || chronicle[id].what == What::connection_closed ||
         chronicle[id].what == What::connection_lost || chronicle[id].what == What::restarted ||
         chronicle[id].what == What::subscribed || chronicle[id].what == What::reconnected) {
    id = chronicle[id].cause;
  }
  const std::string who = chronicle.actor_of(id);
  if (chronicle[id].what == What::crashed) {
    draft.say("{1} crashed {2}", {who, at_time(id)});
    const Entry& handled = chronicle.before_crash(id);
    const JobId job = handled.job;
    if (job == delivery.job) {
      draft.extend("{1} {2}", {crash_place(chronicle, chronicle[id])});
    } else if (job != kNoJob) {
      draft.extend("{1} on {2}", {message_words(chronicle.board(), handled)});
    }
  } else if (chronicle[id].what == What::heartbeats_lost) {
    draft.say("the session of {1} timed out {2}", {who, at_time(id)});
  } else if (chronicle[id].what == What::polled_late) {
    draft.say("{1} exceeded its <poll timeout> {2}", {who, at_time(id)});
  } else {
    draft.say("the consumer group changed {1}", {at_time(id)});
  }
}

}  // namespace

// Nobody gave it back: whoever read on began at the last committed position.
void say_rebalance(StoryDraft& draft, const Chronicle& chronicle, const DeliveryTrack& delivery,
                   EntryId moved) {
  const Entry& entry = chronicle[moved];
  say_why_it_moved(draft, chronicle, delivery, moved);
  const Board& board = chronicle.board();
  const bool is_known = entry.detail < 255;  // one that names its link
  const std::string owner =
      is_known ? board.parts[index(board.links[entry.detail].client)].name : say("another consumer");
  const std::size_t repeated = chronicle.handled_before(moved);
  draft.clause().say(
      "a rebalance moved the partition to {1} {2}, and the last committed offset was {3}",
      {owner, at_time(moved), count_words(rounded_text(Quantity::count, std::int64_t{entry.delivery}))});
  if (repeated == 0) return;
  const StoryPiece count = count_words(rounded_text(Quantity::count, static_cast<std::int64_t>(repeated)));
  draft.extend(repeated == 1 ? later("{1}, so {2} record was handled again")
                             : later("{1}, so {2} records were handled again"),
               {count});
}

}  // namespace ackboard
