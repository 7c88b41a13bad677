#include "explain/story/trouble.hpp"

namespace ackboard {

EntryId trouble_behind(const Chronicle& chronicle, EntryId entry) {
  for (EntryId id = chronicle[entry].kept_by; id != kNoEntry; id = chronicle[id].cause) {
    const What what = chronicle[id].what;
    if (!event_kind(what).trouble.empty()) return id;
    if (what == What::attempt_started) break;  // what lies before that belongs to another story
  }
  return kNoEntry;
}

void say_trouble(StoryDraft& draft, const Chronicle& chronicle, EntryId trouble, EntryId since) {
  const Entry& entry = chronicle[trouble];
  const Part& part = chronicle.part_of(trouble);
  const std::string who = part.role == Role::broker ? broker_words(chronicle.board(), entry.part) : part.name;
  if (entry.what == What::crashed && trouble < since)
    return void(draft.say("{1} was down", {who}).mention(trouble));
  const bool is_repeated = entry.what == What::error_answered && entry.cause != kNoEntry &&
                           chronicle[entry.cause].what == What::recognized;
  draft.say(
      is_repeated ? later("{1} gave its first answer again, an error {2}") : event_kind(entry.what).trouble,
      {who, at_time(trouble)});
}

}  // namespace ackboard
