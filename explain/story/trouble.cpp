#include "explain/story/trouble.hpp"

#include <algorithm>
#include <vector>

#include "explain/story/claims.hpp"
#include "io/text/unit_text.hpp"
#include "sim/parts/consumer.hpp"

namespace ackboard {
namespace {

// A wait in an earlier step can make a handler late, but it cannot make a later step fail.
EntryId trouble_from(const Chronicle& chronicle, EntryId id, bool is_failure) {
  bool is_earlier_step = false;
  for (; id != kNoEntry; id = chronicle[id].cause) {
    const What what = chronicle[id].what;
    const bool is_wait = what == What::queued || what == What::throttled || what == claim_events().busy;
    if (!event_kind(what).trouble.empty() && !(is_wait && is_failure && is_earlier_step)) return id;
    if (what == What::attempt_started || what == What::giving_up)
      break;  // what lies before that belongs to another story
    is_earlier_step = is_earlier_step || event_kind(what).ends_step;
  }
  return kNoEntry;
}

// A restarted worker last lost its connection by its own crash, but cannot reconnect because of another's.
EntryId crash_of_step_server(const Chronicle& chronicle, EntryId failed) {
  for (const BoardStep& step : chronicle.handler_at(failed)->steps) {
    if (step.link == kNoLink) continue;
    const PartId server = chronicle.board().links[index(step.link)].server;
    const EntryId up = chronicle.last_event(What::restarted, server, kNoEntry, failed);
    if (const EntryId crash = chronicle.last_event(What::crashed, server, up, failed); crash != kNoEntry)
      return crash;
  }
  return kNoEntry;
}

void say_missing_effect(StoryDraft& draft, const Chronicle& chronicle, EntryId missing) {
  const Entry& entry = chronicle[missing];
  const std::span<const EntryId> entries = chronicle.entries_of(entry.job);
  const auto applied = std::find_if(entries.begin(), entries.end(), [&](EntryId id) {
    return chronicle[id].what == What::applied && chronicle[id].detail == entry.detail;
  });
  draft.say(applied == entries.end() ? later("{1} required `{2}` {3}, which was never committed")
            : *applied < missing     ? later("{1} required `{2}` {3} after it was undone or replaced")
                                     : later("{1} required `{2}` {3} before it was committed"),
            {with_handler(
                 chronicle.part_of(missing).drafted,
                 chronicle.part_of(missing).role == Role::consumer ? chronicle.handler_at(missing) : nullptr),
             chronicle.board().effects_of(entry.job)[entry.detail].name, at_time(missing)});
}

}  // namespace

// Counts only the steps whose response the handler had, which are those among the causes of its entry.
std::size_t step_in_progress(const Chronicle& chronicle, EntryId id, const BoardHandler& handler) {
  std::vector<std::pair<What, std::uint8_t>> events;
  for (; id != kNoEntry && chronicle[id].what != What::attempt_started; id = chronicle[id].cause) {
    const What what = chronicle[id].what;
    if (!events.empty() && events.back().first == What::error_answered) {
      if (what == What::called) events.pop_back();  // the work of a request that failed ends no step
      continue;
    }
    events.emplace_back(what == What::recognized ? What::applied : what, chronicle[id].detail);
  }
  StepCount count(chronicle.board(), handler);
  std::for_each(events.rbegin(), events.rend(),
                [&count](const auto& event) { count.read(event.first, event.second); });
  return count.current();
}

EntryId trouble_behind(const Chronicle& chronicle, EntryId entry) {
  const bool is_failure = chronicle[entry].what == What::failed;
  const EntryId trouble = trouble_from(chronicle, chronicle[entry].kept_by, is_failure);
  const bool is_own_crash =
      chronicle[trouble].what == What::crashed && chronicle[trouble].part == chronicle[entry].part;
  return is_failure && is_own_crash ? crash_of_step_server(chronicle, entry) : trouble;
}

EntryId trouble_before(const Chronicle& chronicle, EntryId entry) {
  return trouble_from(chronicle, chronicle[entry].cause, false);
}

void say_trouble(StoryDraft& draft, const Chronicle& chronicle, EntryId trouble, EntryId since) {
  const Entry& entry = chronicle[trouble];
  const Part& part = chronicle.part_of(trouble);
  const std::string who =
      part.role == Role::broker ? broker_words(chronicle.board(), entry.part) : chronicle.actor_of(trouble);
  if (chronicle.board().has_services && entry.what == What::slowed &&
      chronicle[entry.cause].what == What::sent) {
    const Board& board = chronicle.board();
    draft.say(is_request_route(board, entry.route) ? later("the request of {1} to {2} was held back {3}")
                                                   : later("the delivery of {1} to {2} was held back {3}"),
              {message_words(board, entry), board.part_of(*chronicle.handler_at(trouble)).drafted,
               at_time(trouble)});
    return;
  }
  if (entry.what == What::slowed && part.role == Role::broker && entry.message != kNoMessage &&
      entry.delivery == 0)
    return void(draft.say("{1} was held in its queue {2}",
                          {message_words(chronicle.board(), entry), at_time(trouble)}));
  if (chronicle.board().has_services && entry.what == What::slowed && entry.message == kNoMessage &&
      chronicle[entry.cause].what == What::published)
    return void(draft.say("the publish of {1} was held back {2}",
                          {message_words(chronicle.board(), chronicle[entry.cause]), at_time(trouble)}));
  if (entry.what == What::crashed && trouble < since)
    return void(draft.say("{1} was down", {who}).mention(trouble));
  if (entry.what == What::effect_missing) return say_missing_effect(draft, chronicle, trouble);
  if (entry.what == claim_events().busy)
    return void(draft.say("the key was still claimed in {1} {2}", {who, at_time(trouble)}));
  const bool is_repeated = entry.what == What::error_answered && entry.cause != kNoEntry &&
                           chronicle[entry.cause].what == What::recognized;
  draft.say(
      is_repeated ? later("{1} replayed its stored error response {2}") : event_kind(entry.what).trouble,
      {who, at_time(trouble)});
}

void say_because(StoryDraft& draft, const Chronicle& chronicle, EntryId trouble) {
  if (trouble == kNoEntry) return;
  StoryDraft reason(chronicle);
  say_trouble(reason, chronicle, trouble);
  draft.extend("{1}, because {2}", {reason});
}

void say_why_failed(StoryDraft& draft, const Chronicle& chronicle, const DeliveryTrack& delivery) {
  const EntryId failed = delivery[What::failed], trouble = trouble_behind(chronicle, failed);
  if (trouble != kNoEntry && chronicle[trouble].what != What::queued)
    return say_trouble(draft, chronicle, trouble, delivery[What::attempt_started]);
  draft.say("its handler failed {1}", {at_time(failed)});
  say_because(draft, chronicle, trouble);
}

void say_timeout(StoryDraft& draft, const Chronicle& chronicle, const DeliveryTrack& delivery) {
  const EntryId killed = chronicle.timeout_of(delivery);
  const Entry& entry = chronicle[killed];
  const Part& worker = chronicle.part_of(killed);
  const BoardHandler& handler = *chronicle.handler_at(killed);
  draft.say("{1} reached its timeout of {2} {3}", {drafted_handler_words(chronicle.board(), handler),
                                                   exact_text(timeout_of_worker(worker)), at_time(killed)});
  if (!delivery.has(What::timed_out)) {
    draft.extend(delivery.has(What::attempt_started) ? later("{1} on {2}, which failed the whole batch")
                                                     : later("{1} on {2}, before its turn in the batch"),
                 {job_words(entry.job)});
  } else if (const std::size_t step = step_in_progress(chronicle, killed, handler);
             step < handler.steps.size()) {
    draft.extend("{1} during {2}", {step_words(handler, step)});
    if (std::max(delivery[What::applied], delivery[What::applied_again]) > killed)
      draft.extend("{1}, whose request went on");
  }
  EntryId trouble = trouble_behind(chronicle, killed);
  if (trouble == kNoEntry) trouble = trouble_before(chronicle, killed);
  if (trouble == kNoEntry) trouble = chronicle.stall_of(entry.part, delivery[What::received], killed);
  say_because(draft, chronicle, trouble);
}

Duration timeout_of_worker(const Part& worker) {
  return std::any_cast<const ConsumerParams&>(worker.params).timeout.value_or(kEndless);
}

EntryId root_of_disconnect(const Chronicle& chronicle, EntryId id) {
  while (chronicle[id].what == What::connection_closed || chronicle[id].what == What::connection_lost ||
         chronicle[id].what == What::restarted) {
    id = chronicle[id].cause;
  }
  return id;
}

}  // namespace ackboard
