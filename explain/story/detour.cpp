#include "explain/story/detour.hpp"

#include <algorithm>
#include <set>

#include "explain/story/comeback.hpp"
#include "explain/story/mistake.hpp"
#include "explain/story/outcome.hpp"
#include "explain/story/parts.hpp"
#include "explain/story/road.hpp"
#include "explain/story/trouble.hpp"
#include "explain/story/webhook.hpp"
#include "io/text/say.hpp"
#include "sim/parts/scheduler.hpp"

namespace ackboard {
namespace {

// The mistake becomes the reason of the headline, and the last sentence of the story.
void add_mistake(Mistake mistake, StoryHarm& harm, std::string& sentence) {
  if (mistake.words.empty()) return;
  sentence += ' ' + say("This was possible because {1}.", {mistake.words});
  harm.reason = std::move(mistake.words);
  harm.evidence = std::move(mistake.evidence);
}

// The last write before `again` that applied or undid the same effect. kNoEntry if there is none.
EntryId last_alike_write(const Chronicle& chronicle, EntryId again) {
  const Entry& entry = chronicle[again];
  EntryId last = kNoEntry;
  for (const EntryId id : chronicle.entries_of(entry.job)) {
    const What what = chronicle[id].what;
    const bool is_alike = entry.what == What::undone_again
                              ? what == What::undone
                              : what == What::applied || what == What::applied_again;
    if (id < again && is_alike && chronicle[id].detail == entry.detail) last = id;
  }
  return last;
}

class Detour {
 public:
  // Keeps the references. If there are `messages`, it tells only their events.
  Detour(StoryDraft& draft, const Chronicle& chronicle, const JobTrack& track, MessageSet messages = {})
      : draft_(draft),
        chronicle_(chronicle),
        board_(chronicle.board()),
        track_(track),
        effects_(board_.effects_of(track.job)),
        messages_(std::move(messages)) {}

  // Adds a clause for each deciding event before `end`. Of events that read alike it tells the first.
  void say_events(EntryId end = Road::kAtTheEnd) {
    constexpr std::ptrdiff_t kEntriesAtEachEnd = 300;  // of a job that goes round in circles
    const std::span<const EntryId> entries = chronicle_.entries_of(track_.job);
    const auto last = std::lower_bound(entries.begin(), entries.end(), end);
    std::set<std::string> told;
    for (auto at = entries.begin(); at != last; ++at) {
      if (at - entries.begin() == kEntriesAtEachEnd && last - at > kEntriesAtEachEnd)
        at = last - kEntriesAtEachEnd;
      if (!is_wanted(*at)) continue;
      StoryDraft clause(chronicle_);
      if (!board_.has_services || !say_event_of_service(clause, *at)) say_event(clause, *at);
      if (clause.outline().empty() || draft_.tells(clause.first_time())) continue;
      if (!names_handler(clause, *at)) name_message(clause, board_, chronicle_[*at]);
      if (told.insert(clause.outline()).second) draft_.clause().say("{1}", {clause});
      draft_.mention_all(clause);
    }
  }

  void say_end() {
    const JobEnd& end = track_.standing.end();
    if (end.outcome && end.missing.none())
      return void(draft_.clause("{1}; in the end {2}")
                      .say("it has the outcome `{1}`", {chronicle_.board().outcomes[*end.outcome].name}));
    if (end.is_undone) draft_.clause("{1}; in the end {2}").say("all its effects were undone");
    if (!end.is_undone && lacks_some())
      draft_.clause("{1}; in the end {2}").say("it has {1}, but lacks {2}", {names(true), names(false)});
  }

  [[nodiscard]] bool lacks_some() const {
    return track_.standing.end().is_partial && !names(true).empty() && !names(false).empty();
  }

  // The effects that count for the job's end and stand, or those that it lacks.
  [[nodiscard]] std::string names(bool stands) const {
    const EndRules& rules = end_rules_of(chronicle_.board(), track_.job);
    const EffectSet &standing = track_.standing.effects(), &missing = track_.standing.end().missing;
    const EffectSet lacking = missing.any() ? missing : rules.required & ~standing;
    const bool has_own_rules = !rules.allowed.empty() || (missing & ~rules.required).any();
    const EffectSet present = has_own_rules ? standing : standing & rules.required;
    return effect_list(chronicle_.board(), track_.job, stands ? present : lacking);
  }

 private:
  // A scan belongs to no message, but may have made any of them.
  [[nodiscard]] bool is_wanted(EntryId id) const {
    if (messages_.empty() || chronicle_.part_of(id).role == Role::scheduler) return true;
    if (messages_.contains(message_behind(chronicle_, id))) return true;
    const Entry& entry = chronicle_[id];
    return entry.message == kNoMessage && has_route(entry) && is_wanted_route(entry.route);
  }

  [[nodiscard]] bool is_wanted_route(RouteId route) const {
    return std::ranges::any_of(messages_, [&](MessageId id) { return track_.message(id).route == route; });
  }

  [[nodiscard]] bool names_handler(const StoryDraft& clause, EntryId id) const {
    const BoardHandler* const handler = board_.has_services ? chronicle_.handler_at(id) : nullptr;
    return handler != nullptr && !handler->name().empty() &&
           clause.outline().contains(with_handler("", handler));
  }

  // Several handlers work on one job, so these clauses say which one acted. Returns false if the event has
  // its usual words.
  bool say_event_of_service(StoryDraft& clause, EntryId id) const {
    const Entry& entry = chronicle_[id];
    const auto by_handler = [&](const char* words, const std::string& what = {}) {
      clause.say(words, {handler_words(board_, *chronicle_.handler_at(id)), at_time(id), what});
      return true;
    };
    const auto effect = [&] -> const Effect& { return effects_[entry.detail]; };
    switch (entry.what) {
      case What::applied:
      case What::rewritten:
        if (effect().is_status) return by_handler(later("{1} set the status to `{3}` {2}"), effect().name);
        if (entry.what == What::rewritten || chronicle_[entry.cause].what == What::waived) return false;
        [[fallthrough]];
      case What::applied_again:
        return by_handler(id == track_.repeats_of[entry.detail].front()
                              ? later("{1} applied `{3}` {2}")
                              : later("{1} applied `{3}` again {2}"),
                          effect().name);
      case What::undone:
        return by_handler(later("{1} undid `{3}` {2}"), effect().name);
      case What::status_unmatched:
        return by_handler(later("the guard of {1} found the status `{3}` {2} and stopped it"), effect().name);
      case What::suppressed:
        if (chronicle_[entry.cause].what == What::status_unmatched || is_behind_later_offset(entry))
          return false;
        return by_handler(later("{1} skipped it as a duplicate {2}"));
      case What::acknowledged:
        say_vain_acknowledgment(clause, id);
        return true;
      case What::published:
        return say_publish_of_service(clause, id);
      case What::delay_ended:
        if (messages_.empty() || messages_.contains(parent_of(chronicle_, track_, entry.message)))
          clause.say("the delay of {1} ended {2}",
                     {topic_of(board_, entry).empty() ? say("its message") : topic_words(board_, entry.route),
                      at_time(id)});
        return true;
      case What::condition_met:
      case What::step_skipped:
        // A branch of its case is the job's usual course. Only a test that skips a step has changed it.
        return tests_case(*chronicle_.handler_at(id), entry) ||
               (entry.what == What::condition_met && has_skipped(entry));
      case What::failed:
        return trouble_behind(chronicle_, id) == kNoEntry && by_handler(later("{1} failed {2}"));
      default:
        return false;
    }
  }

  // Whether another condition of the same step has skipped it in this delivery.
  [[nodiscard]] bool has_skipped(const Entry& met) const {
    return std::ranges::any_of(chronicle_.entries_of(track_.job), [&](EntryId id) {
      const Entry& each = chronicle_[id];
      return each.what == What::step_skipped && each.message == met.message &&
             each.delivery == met.delivery && guarded_place(each.detail) == guarded_place(met.detail);
    });
  }

  // Says nothing if the handler has done its work.
  void say_vain_acknowledgment(StoryDraft& clause, EntryId id) const {
    const DeliveryTrack& delivery = track_.delivery(chronicle_[id]);
    const EntryId end = delivery[delivery.has(What::failed) ? What::failed : What::attempt_stopped];
    const std::span<const BoardStep> steps = handler_of(chronicle_, delivery).handler();
    const bool is_early = end > id && !steps.empty() && steps.back().role != StepRole::acknowledges;
    if (!is_early && (end == kNoEntry || end > id || delivery.has(What::giving_up))) return;
    const char* const words =
        is_early ? later("{1} <acked it> {2} before its work was done") : later("{1} <acked it> anyway {2}");
    clause.say(phrase_at(board_, chronicle_[id], words), {chronicle_.actor_of(id), at_time(id)});
  }

  // A first publish is told only if it is a later message, or if it links two of the story's messages.
  bool say_publish_of_service(StoryDraft& clause, EntryId id) const {
    const Entry& entry = chronicle_[id];
    const Part& part = chronicle_.part_of(id);
    const bool is_link = messages_.contains(message_behind(chronicle_, id)) && is_wanted_route(entry.route);
    const bool is_told = entry.delivery > 1 || is_link || part.follows != kNoPart;
    if (!is_told || part.role == Role::scheduler || chronicle_[entry.cause].what == What::asked_again)
      return true;
    const std::string topic = topic_words(board_, entry.route);
    if (topic.empty()) {
      clause.say(entry.delivery > 1 ? later("{1} published it again {2}") : later("{1} published it {2}"),
                 {chronicle_.actor_of(id), at_time(id)});
    } else {
      clause.say(is_request_route(board_, entry.route) ? later("{1} sent the request {2} {3}")
                 : entry.delivery > 1                  ? later("{1} published {2} again {3}")
                                                       : later("{1} published {2} {3}"),
                 {chronicle_.actor_of(id), topic, at_time(id)});
    }
    return true;
  }
  void say_event(StoryDraft& clause, EntryId id) const {
    const Entry& entry = chronicle_[id];
    const Part& part = chronicle_.part_of(id);
    const auto by_part = [&](const char* words) {
      clause.say(words, {chronicle_.actor_of(id), at_time(id)});
    };
    const auto of_effect = [&](const char* words) {
      clause.say(words, {effects_[entry.detail].name, at_time(id)});
    };
    if ((entry.what == What::applied || entry.what == What::rewritten) && effects_[entry.detail].is_status)
      return of_effect(later("its status became `{1}` {2}"));
    switch (entry.what) {
      case What::status_unmatched:
        return of_effect(later("a guard found the status `{1}` {2} and stopped its handler"));
      case What::error_ignored:
        return by_part(later("{1} logged the error {2} and went on"));
      case What::applied_late:
        return of_effect(later("`{1}` was applied {2}"));
      case What::applied:
        if (chronicle_[entry.cause].what == What::waived) return of_effect(later("`{1}` was left out {2}"));
        return of_effect(id == track_.repeats_of[entry.detail].front()
                             ? later("`{1}` was applied {2}")
                             : later("`{1}` was applied again {2}"));
      case What::applied_again:
        return of_effect(later("`{1}` was applied again {2}"));
      case What::undone:
        return of_effect(later("`{1}` was undone {2}"));
      case What::undone_again:
        return of_effect(later("`{1}` was undone {2} although there was nothing to undo"));
      case What::condition_met:
      case What::step_skipped:
        return say_condition(clause, id);
      case What::giving_up:
        return by_part(later("{1} gave up {2}"));
      case What::selected:
        return by_part(later("{1} selected it {2}"));
      case What::scans_futile:
        return void(clause.say("no later scan of {1} changes anything", {part.drafted}).mention(id));
      case What::published:
        return entry.delivery > 1 && part.role != Role::scheduler &&
                       chronicle_[entry.cause].what != What::asked_again
                   ? by_part(later("{1} published it again {2}"))
                   : void();
      case What::received:
        return entry.delivery > 1 ? by_part(later("{1} received it again {2}")) : void();
      case What::called:
        return entry.detail > 1 ? by_part(later("{1} retried its call {2}")) : void();
      case What::recognized:
        return by_part(later("{1} only replayed its first response {2}"));
      case What::suppressed:
        if (chronicle_[entry.cause].what == What::status_unmatched) return;
        return by_part(is_behind_later_offset(entry)
                           ? later("{1} skipped it {2} because a later offset was stored")
                           : later("{1} skipped it as a duplicate {2}"));
      case What::dead_lettered:
        return by_part(later("{1} dead-lettered it {2}"));
      case What::redriven:
        return void(clause.say("it was moved out of the dead-letter queue {1}", {at_time(id)}));
      case What::dropped:
      case What::lost_in_crash:
      case What::ignored:
      case What::unrouted:
        return by_part(part.sends_requests() ? later("{1} gave up {2}") : later("{1} dropped it {2}"));
      default:
        return say_fault(clause, id);
    }
  }

  [[nodiscard]] bool is_behind_later_offset(const Entry& skipped) const {
    const DeliveryTrack& own = track_.delivery(skipped);
    const std::vector<BoardStep>& steps = handler_of(chronicle_, own).steps;
    const std::vector<DeliveryTrack>& all = track_.message(skipped.message).deliveries;
    return !own.has(What::offset_stored) &&
           std::any_of(steps.begin(), steps.end(),
                       [](const BoardStep& step) { return step.role == StepRole::stores_offset; }) &&
           std::none_of(all.begin(), all.end(),
                        [](const DeliveryTrack& each) { return each.has(What::transaction_committed); });
  }

  void say_fault(StoryDraft& clause, EntryId id) const {
    const Entry& entry = chronicle_[id];
    if (entry.what == What::attempt_stopped) return say_stop(clause, chronicle_, track_.delivery(entry));
    if (entry.what == What::lease_ended || entry.what == What::returned || entry.what == What::send_failed) {
      const DeliveryTrack& delivery = track_.delivery(entry);
      if (!delivery.has(What::failed)) say_comeback(clause, chronicle_, delivery);
    } else if (entry.what == What::failed) {
      const EntryId trouble = trouble_behind(chronicle_, id);
      trouble == kNoEntry ? void(clause.say("its handler failed {1}", {at_time(id)}))
                          : say_trouble(clause, chronicle_, trouble);
    } else if (!event_kind(entry.what).trouble.empty()) {
      say_trouble(clause, chronicle_, id);
    } else if (entry.what == What::asked_again || event_kind(entry.what).category == EventCategory::loss) {
      say_crash_or_loss(clause, chronicle_, id, track_.job);
    }
  }

  void say_condition(StoryDraft& clause, EntryId id) const {
    const Entry& entry = chronicle_[id];
    const BoardHandler& handler = handler_of(chronicle_, track_.delivery(entry));
    const bool is_copy =
        chronicle_[track_.publishes[track_.message(entry.message).publish].published].delivery > 1 ||
        entry.delivery > 1;
    clause.say("{1} {2} {3}",
               {handler_words(board_, handler), condition_words(chronicle_, track_, entry), at_time(id)});
    if (entry.what == What::step_skipped) {
      const std::size_t step = guarded_place(entry.detail);
      clause.extend("{1} and skipped {2}",
                    {board_.has_services ? step_name_of(board_, entry.job, handler.steps[step])
                                         : step_words(handler, step)});
    }
    if (entry.what == What::condition_met && is_copy) clause.extend("{1} for a later delivery");
  }

  StoryDraft& draft_;
  const Chronicle& chronicle_;
  const Board& board_;
  const JobTrack& track_;
  const std::vector<Effect>& effects_;
  MessageSet messages_;
};

}  // namespace

std::string condition_words(const Chronicle& chronicle, const JobTrack& track, const Entry& entry) {
  const Board& board = chronicle.board();
  const BoardStep& step = handler_of(chronicle, track.delivery(entry)).steps[condition_place(entry.detail)];
  if (step.condition.on == Condition::On::job_case) {
    const std::string& own = end_rules_of(board, entry.job).job_case;
    return own.empty() ? say("saw a job without a case") : say("saw the case `{1}`", {own});
  }
  const bool is_true = (entry.what == What::condition_met) == step.condition.wants;
  if (step.condition.on == Condition::On::redelivered)
    return is_true ? say("saw a redelivery") : say("saw a first delivery");
  if (step.condition.on == Condition::On::newer)
    return is_true ? say("found no newer version") : say("found a newer version");
  const std::string& name = board.effects_of(entry.job)[step.effect].name;
  if (step.condition.on == Condition::On::enough)
    return is_true ? say("found enough in `{1}`", {name}) : say("found too little in `{1}`", {name});
  if (board.effects_of(entry.job)[step.effect].is_status)
    return is_true ? say("read the status `{1}`", {name}) : say("read a status other than `{1}`", {name});
  return is_true ? say("found `{1}` committed", {name}) : say("did not find `{1}`", {name});
}

void say_events_of(StoryDraft& draft, const Chronicle& chronicle, const JobTrack& track,
                   const MessageSet& messages, EntryId end) {
  Detour(draft, chronicle, track, messages).say_events(end);
}

void say_end_state(StoryDraft& draft, const Chronicle& chronicle, const JobTrack& track) {
  Detour(draft, chronicle, track).say_end();
}

void say_never_stored(StoryDraft& draft, const Chronicle& chronicle, const JobTrack& track, RouteId route) {
  const Board& board = chronicle.board();
  const std::string topic = topic_words(board, route);
  const PartId broker = board.routes[index(route)].broker;
  const auto route_of = [&](const PublishTrack& each) { return chronicle[each.published].route; };
  const bool was_published = std::ranges::contains(track.publishes, route, route_of);
  if (topic.empty()) {
    draft.clause().say(
        was_published ? later("it was never stored in {1}") : later("it was never published to {1}"),
        {board.parts[index(broker)].name});
  } else {
    draft.clause().say(
        was_published ? later("{1} was never stored in {2}") : later("{1} was never published"),
        {topic, broker_words(board, broker)});
  }
}

bool was_applied_before(const JobTrack& track, std::size_t effect, EntryId end) {
  return effect < track.repeats_of.size() && !track.repeats_of[effect].empty() &&
         track.repeats_of[effect].front() < end;
}

Story tell_detour_duplicate(const Chronicle& chronicle, const JobTrack& track, EntryId again) {
  const Entry& entry = chronicle[again];
  const bool is_undo = entry.what == What::undone_again;
  const bool was_applied = was_applied_before(track, entry.detail, again);
  const EntryId rival = last_alike_write(chronicle, again);
  const bool follows_chain = chronicle.board().has_services && !track.has_recovery;
  StoryDraft draft(chronicle);
  Detour detour(draft, chronicle, track,
                follows_chain ? messages_between(chronicle, track, rival, again) : MessageSet());
  draft.say(
      !is_undo      ? later("{1} had `{2}` applied again {3}")
      : was_applied ? later("{1} had `{2}` undone again {3}")
                    : later("{1} had `{2}` undone {3} without having it"),
      {job_words(track.job), chronicle.board().effects_of(track.job)[entry.detail].name, at_time(again)});
  const BoardHandler& handler = handler_of(chronicle, track.delivery(entry));
  if (chronicle.board().has_services)
    draft.extend("{1} by {2}", {drafted_handler_words(chronicle.board(), handler)});
  detour.say_events(again);
  const std::vector<BoardStep>& steps = handler.steps;
  const auto calls_with = [&](KeyOf key) {
    return std::any_of(steps.begin(), steps.end(), [&](const BoardStep& step) {
      return step.role == StepRole::calls && step.effect == entry.detail && step.undoes == is_undo &&
             step.key == key;
    });
  };
  const bool lacks_key = calls_with(KeyOf::none);
  if (was_applied && lacks_key)
    draft.clause().say("the request to {1} had no idempotency key", {chronicle.part_of(again).name});
  const bool has_own_offset =
      track.delivery(entry).has(What::offset_stored) && track.message(entry.message).copy > 1;
  if (has_own_offset) draft.clause().say("that copy had an offset of its own");
  Story story = draft.finish(StoryKind::duplicate, again);
  if (!(was_applied && lacks_key) && !has_own_offset) story.harm.reason.clear();
  if (was_applied && (calls_with(KeyOf::fresh) || calls_with(KeyOf::per_call)))
    story.harm.reason = say("its idempotency key was new");
  story.harm.rival = rival;
  if (story.harm.reason.empty())
    add_mistake(mistake_behind_duplicate(chronicle, track, story.harm.rival, again), story.harm,
                story.sentence);
  return story;
}

Story tell_detour_loss(const Chronicle& chronicle, const JobTrack& track, std::size_t effect,
                       const ChainEnd& end) {
  const std::vector<Effect>& effects = chronicle.board().effects_of(track.job);
  StoryDraft draft(chronicle);
  Detour detour(draft, chronicle, track, track.has_recovery ? MessageSet() : end.messages);
  effects.empty()
      ? draft.say("{1} was lost", {job_words(track.job)})
      : draft.say("{1} lost its {2}", {job_words(track.job), say("effect `{1}`", {effects[effect].name})});
  for (const RouteId route : end.next) say_never_stored(draft, chronicle, track, route);
  detour.say_events();
  detour.say_end();
  EntryId last =
      end.messages.empty() || track.has_recovery ? chronicle.entries_of(track.job).back() : kNoEntry;
  for (const MessageId id : end.messages) last = std::max(last, track.message(id).gone);
  Story story = draft.finish(StoryKind::lost_write, last);
  story.harm.reason.clear();  // the last clause is only the last event
  add_mistake(mistake_behind_end(chronicle, track), story.harm, story.sentence);
  return story;
}

Story tell_detour_dead_letter(const Chronicle& chronicle, const JobTrack& track, EntryId set_aside) {
  const bool follows_chain = chronicle.board().has_services && !track.has_recovery;
  StoryDraft draft(chronicle);
  Detour detour(draft, chronicle, track,
                follows_chain ? MessageSet{chronicle[set_aside].message} : MessageSet());
  draft.say("{1} was dead-lettered {2} after {3}",
            {job_words(track.job), at_time(set_aside),
             nth_try(chronicle.terms(), std::max(chronicle[set_aside].delivery, 1U))});
  name_handler(draft, chronicle.board(), chronicle[set_aside]);
  detour.say_events(set_aside);
  detour.say_end();
  return draft.finish(StoryKind::dead_lettered, set_aside);
}

Cause tell_detour(const Chronicle& chronicle, const JobTrack& track) {
  StoryDraft draft(chronicle);
  Detour detour(draft, chronicle, track);
  const Board& board = chronicle.board();
  const Standing& standing = track.standing;
  const JobEnd& end = standing.end();
  const StoryPlace job = job_words(track.job);
  if (track.completed != kNoEntry) {
    draft.say("{1} has all its effects", {job});
  } else if (end.outcome && !end.is_applied && !end.is_partial) {
    draft.say("{1} has the outcome `{2}`", {job, board.outcomes[*end.outcome].name});
  } else if (end.not_undone.any()) {
    draft.say(board.has_statuses ? later("{1} still has {2}, which its handler had to undo")
                                 : later("{1} still has {2}, which a scheduled handler had to undo"),
              {job, effect_list(board, track.job, end.not_undone)});
  } else if (end.is_undone && end.missing.any()) {
    draft.say("{1} was undone, but lacks {2}", {job, detour.names(false)});
  } else if (detour.lacks_some()) {
    draft.say("{1} has {2}, but lacks {3}", {job, detour.names(true), detour.names(false)});
  } else {
    draft.say(standing.is_undone()     ? later("{1} was undone")
              : standing.is_declined() ? later("{1} was declined")
                                       : later("{1} has no effect"),
              {job});
  }
  return tell_detour(chronicle, track, draft);
}

Cause tell_detour(const Chronicle& chronicle, const JobTrack& track, const StoryDraft& head) {
  StoryDraft draft(chronicle);
  Detour detour(draft, chronicle, track);
  draft.say("{1}", {head});
  StoryHarm harm = draft.harm(StoryHarm::Kind::end_state, track.job);
  detour.say_events();
  const EntryId last = chronicle.entries_of(track.job).back();
  if (const PartId scheduler = awaited_scheduler(chronicle, track);
      scheduler != kNoPart && chronicle[last].what != What::scans_futile) {
    harm.reason =
        say("the run ended before the next scan of {1}", {chronicle.board().parts[index(scheduler)].drafted});
    draft.clause().say("{1}", {harm.reason});
  }
  Cause cause{draft.sentence(), draft.mention(last).entries(), last, harm};
  add_mistake(mistake_behind_end(chronicle, track), cause.harm, cause.sentence);
  return cause;
}

PartId awaited_scheduler(const Chronicle& chronicle, const JobTrack& track) {
  const Board& board = chronicle.board();
  for (const PartId id : board.schedulers) {
    const auto& params = board.params<SchedulerParams>(id);
    const EntryId up = chronicle.last_event(What::restarted, id, kNoEntry, Road::kAtTheEnd);
    if (chronicle.last_event(What::crashed, id, up, Road::kAtTheEnd) != kNoEntry ||
        board.parts[index(id)].group != board.users_of(track.job).group)
      continue;
    const bool has_needed =
        params.needed == BoardStep::kNoRequirement || track.standing.stands(params.needed);
    if (has_needed && !track.standing.stands(params.excluded) && is_accepted(chronicle, track)) return id;
  }
  return kNoPart;
}

}  // namespace ackboard
