// Why an accepted job lacks an effect.
#include <algorithm>
#include <utility>

#include "explain/story/claims.hpp"
#include "explain/story/comeback.hpp"
#include "explain/story/detour.hpp"
#include "explain/story/draft.hpp"
#include "explain/story/mistake.hpp"
#include "explain/story/outcome.hpp"
#include "explain/story/parts.hpp"
#include "explain/story/road.hpp"
#include "explain/story/trouble.hpp"
#include "explain/story/webhook.hpp"
#include "sim/parts/consumer.hpp"
#include "sim/parts/producer.hpp"
#include "sim/parts/users.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

const std::vector<Effect>& effects_due(const Chronicle& chronicle, const JobTrack& track) {
  return chronicle.board().effects_of(track.job);
}

class LostWrite {
 public:
  LostWrite(const Chronicle& chronicle, const JobTrack& track, std::uint8_t effect)
      : chronicle_(chronicle), track_(track), effect_(effect), draft_(chronicle) {}

  // On a board of services, the story begins at the message with which the job's chain has ended.
  Story tell(const ChainEnd& end) {
    const Board& board = chronicle_.board();
    const std::vector<Effect>& effects = effects_due(chronicle_, track_);
    effects.empty() ? say_head()
                    : void(draft_.say("{1} lost its {2}", {job_words(track_.job), missing_effect(effects)}));
    if (end.unstored != nullptr) {
      say_never_stored(draft_, chronicle_, track_, chronicle_[end.unstored->published].route);
      return tell_unstored(*end.unstored);
    }
    const MessageTrack& last = track_.message(*std::ranges::max_element(
        end.messages, {}, [this](MessageId id) { return track_.message(id).gone; }));
    const BoardHandler& handler = *board.handler_at(chronicle_[last.gone]);
    const std::string& topic = board.routes[index(last.route)].topic;
    draft_.clause().say(
        "{1} had to handle {2}",
        {with_handler(board.part_of(handler).drafted, handler.name() == topic ? nullptr : &handler),
         topic.empty() ? say("it") : topic_words(board, last.route)});
    return tell_gone(last);
  }

  Story tell() {
    say_head();
    if (track_.messages.empty()) return tell_unstored(track_.publishes.back());
    const MessageTrack& last = last_gone();
    const bool is_further = last.subscriber != applier();
    for (const PublishTrack& publish : track_.publishes) {
      if (is_further && is_unconfirmed_relay(publish) && std::max(publish.lost, publish.refused) != kNoEntry)
        return tell_unstored(publish);
    }
    if (is_further && chronicle_[last.gone].what == What::settled) return tell_unpublished(last);
    return tell_gone(last);
  }

 private:
  [[nodiscard]] SubscriberId applier() const {
    return first_applier(chronicle_.board(), track_.job, effect_);
  }
  [[nodiscard]] const BrokerQueue& queue_of_applier() const {
    const Board& board = chronicle_.board();
    return board.queues[index(board.subscribers[index(applier())].queues.front())];
  }

  Story tell_gone(const MessageTrack& last) {
    switch (chronicle_[last.gone].what) {
      case What::dropped:
        say_dropped(draft_, chronicle_, last);
        return finish(last.gone);
      case What::lost_in_crash:
        return tell_forgotten(last);
      case What::skipped:
        return tell_skipped(last);
      default:
        return tell_settled(last);
    }
  }

  // Where a job is to have several effects, it is said which one is missing, and what there is.
  void say_head() {
    const std::vector<Effect>& effects = effects_due(chronicle_, track_);
    const StoryPlace job = job_words(track_.job);
    if (effects.size() < 2) return void(draft_.say("{1} was lost", {job}));
    const std::string missing = missing_effect(effects);
    if (track_.effects.empty()) return void(draft_.say("{1} lost its {2}", {job, missing}));
    const EntryId there = track_.effects.front();
    // A job counts as applied only with all its effects.
    if (effects[chronicle_[there].detail].done == "applied")
      return void(draft_.say("{1} got one {2} {3}, but its {4} is lost",
                             {job, effect_noun(chronicle_, there), at_time(there), missing}));
    draft_.say("{1} was {2} {3}, but its {4} is lost",
               {job, done_words(chronicle_, there), at_time(there), missing});
  }

  // Of which queue is said where the consumers of several queues do the same.
  [[nodiscard]] std::string missing_effect(const std::vector<Effect>& effects) const {
    const Effect& missing = effects[effect_];
    const auto alike = std::count_if(effects.begin(), effects.end(),
                                     [&](const Effect& each) { return each.name == missing.name; });
    const std::string& queue = queue_of_applier().name;
    if (alike < 2) return say("effect `{1}`", {missing.name});
    const Board& board = chronicle_.board();
    if (!queue.empty() && !board.has_services)
      return say("effect `{1}` of queue `{2}`", {missing.name, queue});
    return say("effect `{1}` of {2}", {missing.name, board.part_of(board.handler_of(applier())).drafted});
  }

  Story finish(EntryId entry) {
    say_half_done(draft_, chronicle_, track_);
    return draft_.finish(StoryKind::lost_write, entry);
  }

  // Of the queue whose consumers were to do it.
  [[nodiscard]] const MessageTrack& last_gone() const {
    const auto rank = [this](const MessageTrack& message) {
      return std::pair(message.subscriber == applier(), message.gone);
    };
    return *std::max_element(
        track_.messages.begin(), track_.messages.end(),
        [&](const MessageTrack& left, const MessageTrack& right) { return rank(left) < rank(right); });
  }

  [[nodiscard]] std::string broker(EntryId entry) const {
    return broker_words(chronicle_.board(), chronicle_[entry].part);
  }

  [[nodiscard]] std::string_view phrase(EntryId entry, std::string_view english) const {
    return phrase_at(chronicle_.board(), chronicle_[entry], english);
  }

  // It never came to the broker whose consumers were to do it: who handled it before did not publish it.
  Story tell_unpublished(const MessageTrack& message) {
    const PartId next = queue_of_applier().broker;
    const std::string& where = chronicle_.board().parts[index(next)].name;
    for (const PublishTrack& publish : track_.publishes) {
      const Entry& entry = chronicle_[publish.ignored];
      if (entry.what == What::unrouted && entry.part == next) return tell_unrouted(publish);
      if (entry.what == What::ignored && entry.part == next) return tell_ignored(publish);
    }
    for (const Part& provider : chronicle_.board().parts) {
      const auto is_its_event = [&](const PublishTrack& each) {
        return &chronicle_.part_of(each.published) == &provider;
      };
      if (provider.notifies != next ||
          std::any_of(track_.publishes.begin(), track_.publishes.end(), is_its_event))
        continue;
      draft_.clause().say(applies_named_effect(chronicle_.board(), provider)
                              ? later("{1} never processed it, so it sent no event to {2}")
                              : later("{1} never charged it, so it sent no event to {2}"),
                          {provider.name, where});
      return finish(message.gone);
    }
    for (const DeliveryTrack& delivery : message.deliveries) {
      if (!delivery.has(What::attempt_stopped) || !delivery.has(What::transaction_committed)) continue;
      say_stop(draft_.clause(), chronicle_, delivery);
      draft_.extend("{1}, after its commit and before it had published it to {2}", {where});
    }
    const DeliveryTrack& last = message.deliveries.back();
    if (last.has(What::suppressed)) {
      if (!say_skipped_by_claim(draft_, chronicle_, track_, last))
        draft_.clause()
            .say("the redelivery was skipped, because its key was recorded")
            .mention(last[What::suppressed]);
    } else if (is_acknowledged_after_failure(last)) {
      say_acknowledged_after_failure(last);
    } else {
      draft_.clause().say("{1} removed it {2}", {broker(message.gone), at_time(message.gone)});
    }
    draft_.clause().say("it was never published to {1}", {where});
    return finish(message.gone);
  }

  // Whose publish the broker had stored last, of those that look like this job to it. kNoJob: it does not
  // compare what is in them, or they differ.
  [[nodiscard]] JobId job_of_same_content(EntryId ignored) const {
    const Board& board = chronicle_.board();
    const PartId broker = chronicle_[ignored].part,
                 from = chronicle_[track_.publishes.front().published].part;
    const Part& users = board.parts[index(from)];
    const RouteId route = chronicle_[ignored].route;
    const bool is_alike = board.params<UsersParams>(from).content == Content::alike;
    if (!is_alike || board.params<BrokerParams>(broker).known_by != KnownBy::content) return kNoJob;
    for (std::size_t at = index(ignored) - 1; at-- > 0;) {
      const Entry& entry = chronicle_.trace()[at];
      const bool is_theirs =
          entry.job >= users.first_job && index(entry.job) < index(users.first_job) + users.jobs;
      if (entry.what == What::stored && entry.route == route && is_theirs && entry.job != track_.job &&
          !has_new_amount(entry))
        return entry.job;
    }
    return kNoJob;
  }

  [[nodiscard]] bool has_new_amount(const Entry& stored) const {
    const Entry& asked = chronicle_[chronicle_[stored.cause].cause];
    return asked.what == What::asked_again && (asked.detail & kNewAmount) != 0;
  }

  Story tell_ignored(const PublishTrack& publish) {
    if (const JobId other = job_of_same_content(publish.ignored); other != kNoJob) {
      draft_.clause().say("it had the same content as {1}, and {2} deduplicates by content",
                          {job_words(other), broker(publish.ignored)});
    }
    draft_.clause().say("{1} treated it as a duplicate {2}, confirmed it and dropped it",
                        {broker(publish.ignored), at_time(publish.ignored)});
    return finish(publish.ignored);
  }

  Story tell_unrouted(const PublishTrack& publish) {
    draft_.clause().say("{1} had no queue for it {2}", {broker(publish.ignored), at_time(publish.ignored)});
    is_unconfirmed_relay(publish)
        ? say_unnoticed(publish)
        : void(draft_.clause().say("the publish was confirmed anyway, because `mandatory` is off"));
    return finish(publish.ignored);
  }

  // Only without confirms is such a job accepted, or where the broker took it for another one.
  Story tell_unstored(const PublishTrack& publish) {
    draft_.mention(publish.published);
    if (publish.refused != kNoEntry) {
      draft_.clause().say("{1} was full {2} and refused it",
                          {broker(publish.refused), at_time(publish.refused)});
      say_unnoticed(publish);
      return finish(publish.refused);
    }
    if (chronicle_[publish.ignored].what == What::unrouted) return tell_unrouted(publish);
    if (publish.ignored != kNoEntry) return tell_ignored(publish);
    draft_.clause();
    say_lost_publish(publish);
    say_unnoticed(publish);
    return finish(publish.lost);
  }

  [[nodiscard]] bool is_unconfirmed_relay(const PublishTrack& publish) const {
    return is_relay_without_confirms(chronicle_.board(), chronicle_[publish.published].part);
  }

  void say_unnoticed(const PublishTrack& publish) {
    if (chronicle_.part_of(publish.published).role == Role::scheduler && chronicle_.board().has_services)
      return;
    if (!is_unconfirmed_relay(publish))
      return void(draft_.clause().say("the producer did not notice, because <confirms> are off"));
    draft_.clause().say("{1} marked it as sent anyway, because <confirms> are off",
                        {chronicle_.part_of(publish.published).name});
  }

  void say_lost_publish(const PublishTrack& publish) {
    const Entry& lost = chronicle_[publish.lost];
    const std::string users = is_unconfirmed_relay(publish)
                                  ? chronicle_.part_of(publish.published).name
                                  : users_words(chronicle_.board(), chronicle_[publish.published].part);
    if (chronicle_.board().parts[index(lost.part)].role == Role::broker) {
      draft_.say("its publish {1} went over a connection that was already lost",
                 {at_time(publish.published)});
    } else if (was_disconnected(publish.published)) {
      draft_.say("{1} published it {2} while its connection was down", {users, at_time(publish.published)});
    } else if (took_its_connection(chronicle_, publish.lost)) {
      draft_.say("its publish was lost with {1} {2}", {connection_of(users), at_time(publish.lost)});
    } else {
      draft_.say("its publish was lost {1}", {at_time(publish.lost)});
    }
  }

  [[nodiscard]] bool was_disconnected(EntryId published) const {
    for (std::size_t at = index(published); at-- > 0;) {
      const Entry& entry = chronicle_.trace()[at];
      if (entry.part != chronicle_[published].part) continue;
      if (entry.what == What::reconnected) return false;
      if (entry.what == What::connection_lost) return true;
    }
    return false;
  }

  Story tell_forgotten(const MessageTrack& message) {
    draft_.mention(chronicle_[message.gone].cause);
    draft_.clause().say(message.deliveries.empty()
                            ? later("{1} crashed {2} before it had delivered it")
                            : phrase(message.gone, later("{1} crashed {2} before <it was acked>")),
                        {broker(message.gone), at_time(message.gone)});
    draft_.clause().say(why_forgotten(message));
    return finish(message.gone);
  }

  [[nodiscard]] const char* why_forgotten(const MessageTrack& message) const {
    const Part& broker = chronicle_.part_of(message.gone);
    if (std::any_cast<BrokerParams>(&broker.params)->outlives_crash == OutlivesCrash::nothing)
      return later("it keeps messages only in its memory");
    const PublishTrack& publish = track_.publishes[chronicle_.board().has_services ? message.publish : 0];
    return awaits_confirms(chronicle_.part_of(publish.published)) &&
                   !is_unconfirmed_relay(track_.publishes[message.publish])
               ? later("the message was not persistent")
               : later("no message survives a crash without <confirms>");
  }

  Story tell_skipped(const MessageTrack& message) {
    say_comebacks(draft_, chronicle_, message.deliveries);
    draft_.clause().say(
        "its consumer group had no committed offset, so the group started {1} at the latest offset",
        {at_time(message.gone)});
    return finish(message.gone);
  }

  // It was not acknowledged itself, but a position stands for all before it.
  Story tell_passed_over(const MessageTrack& message) {
    const DeliveryTrack& last = track_.delivery(chronicle_[message.gone]);
    const EntryId commit = chronicle_[message.gone].kept_by;
    if (last.has(What::attempt_stopped) && last[What::attempt_stopped] < message.gone)
      say_stop(draft_.clause(), chronicle_, last);
    draft_.clause().say(chronicle_.part_of(message.gone).queue_kind->has_positions
                            ? later("the offset commit of {1} {2} covered it too")
                            : later("the <ack> of {1} {2} covered it too"),
                        {message_words(chronicle_.board(), chronicle_[commit]), at_time(commit)});
    const EntryId end = std::max(last[What::attempt_stopped], last[What::attempt_ended]);
    if (end > message.gone) {
      if (last[What::attempt_started] < message.gone)
        draft_.extend("{1} while its handler was still running");
      say_bad_end(draft_, chronicle_, last);
    } else if (last[What::discarded] > message.gone) {
      say_stop(draft_.clause(), chronicle_, last);
    }
    return finish(message.gone);
  }

  // A client library acknowledged what it handed out, whatever became of it.
  Story tell_unhandled(const MessageTrack& message, const DeliveryTrack& last) {
    const Board& board = chronicle_.board();
    const bool is_known = chronicle_[last[What::sent]].detail < 255;  // one that names its link
    const std::string consumer =
        is_known ? board.parts[index(board.links[chronicle_[last[What::sent]].detail].client)].name
                 : ackboard::say("its consumer");
    if (const EntryId end = chronicle_[last[What::discarded]].cause;
        chronicle_[end].job != kNoJob && last.has(What::received) &&
        settings_of(chronicle_, last).rest_of_batch == RestOfBatch::omit && end < last[What::acknowledged])
      draft_.clause().say("its batch stopped {1} and reported only {2} as failed",
                          {at_time(end), job_words(chronicle_[end].job)});
    draft_.clause().say("the client library of {1} <acked it> {2} before it was handled",
                        {consumer, at_time(last[What::acknowledged])});
    if (const EntryId end = chronicle_[last[What::discarded]].cause; chronicle_[end].what == What::crashed)
      draft_.clause().say("{1} crashed {2}", {consumer, at_time(end)});
    say_nothing_left(message);
    return finish(message.gone);
  }

  Story tell_settled(const MessageTrack& message) {
    const bool is_passed_over = chronicle_[message.gone].kept_by != kNoEntry &&
                                !track_.delivery(chronicle_[message.gone]).has(What::acknowledged);
    if (is_passed_over) return tell_passed_over(message);
    // The acknowledgment of an earlier delivery may have settled a later one.
    const DeliveryTrack& last = track_.delivery(chronicle_[chronicle_[message.gone].cause]);
    if (!last.has(What::attempt_started)) return tell_unhandled(message, last);
    const BoardHandler& handler = handler_of(chronicle_, last);
    const auto effect = std::ranges::find_if(handler.steps, [this](const BoardStep& step) {
      return has_effect(step.kind->role) && step.effect == effect_;
    });
    if (effect == handler.steps.end()) {
      draft_.clause().say(phrase(message.gone, later("<it was acked> {1} by a handler that has no effect")),
                          {at_time(last[What::acknowledged])});
      return finish(message.gone);
    }
    if (last.has(What::suppressed))
      return say_skipped_by_claim(draft_, chronicle_, track_, last) ? finish(message.gone)
                                                                    : tell_recorded_first(message, last);
    if (is_acknowledged_for_crash(handler, last)) {
      say_stop(draft_.clause(), chronicle_, last);
      draft_.clause().say("it was acknowledged anyway, because `acks_on_crash` is on");
      return finish(message.gone);
    }
    if (is_acknowledged_after_failure(last)) {
      say_acknowledged_after_failure(last);
      say_nothing_left(message);
      return finish(message.gone);
    }
    if (effect->kind->role == StepRole::calls && last.has(What::recognized) && !last.has(What::failed)) {
      draft_.clause().say(
          "{1} treated it as a duplicate {2}, because another payment had used the same idempotency key",
          {chronicle_.part_of(last[What::recognized]).name, at_time(last[What::recognized])});
      return finish(message.gone);
    }
    draft_.clause().say(
        phrase(message.gone, later("<it was acked> {1} before {2}")),
        {at_time(last[What::acknowledged]), step_words(handler, step_that_counts(handler, effect))});
    if (last.has(What::failed)) say_why_failed(draft_.clause(), chronicle_, last);
    if (last.has(What::attempt_stopped)) say_stop(draft_.clause(), chronicle_, last);
    say_nothing_left(message);
    return finish(message.gone);
  }

  // A handler whose last step is `ack` cannot have sent the acknowledgment of an unfinished job itself.
  [[nodiscard]] bool is_acknowledged_for_crash(const BoardHandler& handler,
                                               const DeliveryTrack& delivery) const {
    const Entry& stop = chronicle_[chronicle_[delivery[What::attempt_stopped]].cause];
    return settings_of(chronicle_, delivery).acks_on_crash.value_or(false) && handler.handler_steps > 0 &&
           handler.handler().back().role == StepRole::acknowledges && stop.what == What::crashed &&
           stop.cause == delivery[What::acknowledged];
  }

  static bool is_acknowledged_after_failure(const DeliveryTrack& delivery) {
    return delivery.has(What::failed) && delivery[What::failed] < delivery[What::acknowledged];
  }

  void say_nothing_left(const MessageTrack& message) {
    draft_.clause().say(phrase(message.gone, later("{1} had nothing left to deliver again")),
                        {broker(message.gone)});
  }

  // Besides `on_failure`, a call's `on_error`, `on_409` or `on_422`, or `if_missing`, can ask for that.
  void say_acknowledged_after_failure(const DeliveryTrack& delivery) {
    say_why_failed(draft_.clause(), chronicle_, delivery);
    const EntryId failed = delivery[What::failed];
    const bool is_usual = settings_of(chronicle_, delivery).on_failure == OnFailure::ack;
    draft_.clause().say(
        phrase(failed, is_usual ? later("it was acknowledged anyway {1}, because `on_failure` is `ack`")
                                : later("it was acknowledged anyway {1}")),
        {at_time(delivery[What::acknowledged])});
    if (!is_usual && delivery.has(What::effect_missing)) draft_.extend("{1}, because `if_missing` is `ack`");
  }

  using StepPlace = std::vector<BoardStep>::const_iterator;

  // The effect, or where that was done before the acknowledgment the commit of its transaction.
  static std::size_t step_that_counts(const BoardHandler& handler, StepPlace effect) {
    const auto with = [&](StepPlace from, StepRole role) {
      return std::find_if(from, handler.steps.end(),
                          [role](const BoardStep& step) { return step.kind->role == role; });
    };
    const auto acknowledged = with(handler.steps.begin(), StepRole::acknowledges);
    const auto commit = with(acknowledged, StepRole::closes);
    const bool is_pending = effect < acknowledged && commit != handler.steps.end();
    return static_cast<std::size_t>((is_pending ? commit : effect) - handler.steps.begin());
  }

  // Others had recorded the same key, in a table that they share: no repeat at all.
  [[nodiscard]] const DeliveryTrack* recorded_by_others(const DeliveryTrack& stopped) const {
    const DeliveryTrack* others = nullptr;
    for (const MessageTrack& each : track_.messages) {
      for (const DeliveryTrack& delivery : each.deliveries) {
        if (!delivery.has(What::key_recorded) || delivery[What::key_recorded] > stopped[What::suppressed])
          continue;
        if (each.subscriber == track_.message(stopped.message).subscriber) return nullptr;
        others = &delivery;
      }
    }
    return others;
  }

  [[nodiscard]] bool is_deduplicated_by_entity(const DeliveryTrack& skipped) const {
    const std::vector<BoardStep>& steps = handler_of(chronicle_, skipped).steps;
    const std::span<const EntryId> entries = chronicle_.entries_of(track_.job);
    const auto has_entity_key = [](const BoardStep& step) {
      return step.key == KeyOf::entity && (step.role == StepRole::records || step.role == StepRole::looks_up);
    };
    return std::any_of(steps.begin(), steps.end(), has_entity_key) &&
           std::none_of(entries.begin(), entries.end(),
                        [this](EntryId id) { return chronicle_[id].what == What::key_recorded; });
  }

  // The repeat was stopped by a key whose effect never came.
  Story tell_recorded_first(const MessageTrack& message, const DeliveryTrack& repeat) {
    if (const std::string flaw = why_always_lost(chronicle_, track_); !flaw.empty()) {
      draft_.clause().say(
          "{1} skipped it as a duplicate {2}",
          {chronicle_.actor_of(repeat[What::attempt_started]), at_time(repeat[What::suppressed])});
      draft_.mention(repeat[What::key_recorded]).clause().say("{1}", {flaw});
      return finish(message.gone);
    }
    if (const DeliveryTrack* const others = recorded_by_others(repeat)) {
      draft_.clause().say(
          "{1} skipped it as a duplicate {2}, because {3} had recorded the same key in their shared table",
          {chronicle_.actor_of(repeat[What::attempt_started]), at_time(repeat[What::suppressed]),
           chronicle_.actor_of((*others)[What::attempt_started])});
      return finish(message.gone);
    }
    if (is_deduplicated_by_entity(repeat)) {
      draft_.clause().say(
          "{1} skipped it as a duplicate {2}, because its deduplication key is the entity, which an earlier "
          "job had recorded",
          {chronicle_.actor_of(repeat[What::attempt_started]), at_time(repeat[What::suppressed])});
      return finish(message.gone);
    }
    const DeliveryTrack* stopped_later = nullptr;
    for (const MessageTrack& each : track_.messages) {
      if (chronicle_.board().has_services && each.subscriber != message.subscriber) continue;
      for (const DeliveryTrack& delivery : each.deliveries) {
        const bool is_in_cache = delivery.has(What::key_recorded) &&
                                 chronicle_.part_of(delivery[What::key_recorded]).kind->keeps_records;
        if (!is_in_cache && (!delivery.has(What::key_recorded) || delivery.has(What::rolled_back))) continue;
        draft_.mention(delivery[What::key_recorded]);
        if (was_redelivered_first(delivery, repeat)) {
          say_comeback(draft_.clause(), chronicle_, delivery);
          stopped_later = &delivery;
        } else if (delivery.has(What::attempt_stopped)) {
          say_stop(draft_.clause(), chronicle_, delivery);
        } else {
          say_bad_end(draft_, chronicle_, delivery);
        }
      }
    }
    draft_.clause().say(phrase(repeat[What::sent], later("{1} delivered it again {2}")),
                        {broker(repeat[What::sent]), at_time(repeat[What::received])});
    draft_.clause().say("that redelivery was skipped, because its key was recorded although it was never {1}",
                        {say(effects_due(chronicle_, track_)[effect_].done)});
    draft_.mention(repeat[What::suppressed]);
    if (stopped_later != nullptr) say_bad_end(draft_, chronicle_, *stopped_later);
    return finish(message.gone);
  }

  // Its lease ended and the repeat came while it was still handled; what stopped it came after that.
  static bool was_redelivered_first(const DeliveryTrack& delivery, const DeliveryTrack& repeat) {
    return (delivery.has(What::lease_ended) || delivery.has(What::send_failed)) &&
           std::max(delivery[What::attempt_stopped], delivery[What::failed]) > repeat[What::received] &&
           delivery.message == repeat.message;
  }

  const Chronicle& chronicle_;
  const JobTrack& track_;
  std::uint8_t effect_;
  StoryDraft draft_;
};

}  // namespace

Story tell_lost_write(const Chronicle& chronicle, const JobTrack& track, std::uint8_t effect) {
  const std::vector<Effect>& due = effects_due(chronicle, track);
  if (chronicle.board().has_services) {
    const ChainEnd end = end_of_chain(chronicle, track, effect);
    const auto applies_it = [&](MessageId id) {
      return due.empty() || due[effect].appliers[index(track.message(id).subscriber)];
    };
    const bool is_plain = end.unstored != nullptr || (!end.messages.empty() && end.next.empty() &&
                                                      std::ranges::all_of(end.messages, applies_it) &&
                                                      !needs_event_list(chronicle, track, end.messages));
    return is_plain ? LostWrite(chronicle, track, effect).tell(end)
                    : tell_detour_loss(chronicle, track, effect, end);
  }
  if (!due.empty() && (track.has_detour || (effect > 0 && !due[effect].is_required)))
    return tell_detour_loss(chronicle, track, effect);
  return LostWrite(chronicle, track, effect).tell();
}

}  // namespace ackboard
