// Why a job has an effect once more.
#include <algorithm>
#include <optional>
#include <span>
#include <string>

#include "explain/story/chronicle.hpp"
#include "explain/story/claims.hpp"
#include "explain/story/comeback.hpp"
#include "explain/story/detour.hpp"
#include "explain/story/draft.hpp"
#include "explain/story/parts.hpp"
#include "explain/story/road.hpp"
#include "explain/story/trouble.hpp"
#include "explain/story/webhook.hpp"
#include "io/text/unit_text.hpp"
#include "sim/part_kind.hpp"
#include "sim/parts/broker.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

// ---- why the record did not stop a repeat ----

const BoardStep* first_step_with(const BoardHandler& handler, StepRole role) {
  const auto found = std::ranges::find(handler.steps, role, &BoardStep::role);
  return found == handler.steps.end() ? nullptr : &*found;
}

bool has_step(const BoardHandler& handler, StepRole role) {
  return first_step_with(handler, role) != nullptr;
}

const BoardStep& step_that_applies(const BoardHandler& handler, std::uint8_t effect) {
  return *std::ranges::find_if(handler.steps, [effect](const BoardStep& step) {
    return has_effect(step.role) && step.effect == effect;
  });
}

// Who keeps the record says so: the consumer's database, or the consumer itself where it has none.
bool has_unique_record(const Board& board, const BoardHandler& handler) {
  const Part& keeper = board.record_keeper(handler);
  const std::span<const ParamSpec> specs = keeper.kind->params();
  const auto unique = std::find_if(specs.begin(), specs.end(),
                                   [](const ParamSpec& spec) { return spec.name == "unique_record"; });
  return unique == specs.end() || std::get<bool>(unique->get(keeper.params));
}

// The check of the repeat found nothing.
std::string why_nothing_found(const DeliveryTrack& first, EntryId checked, const std::string& effect) {
  const EntryId recorded = first[What::key_recorded];
  const EntryId committed = first[What::transaction_committed];
  const EntryId end = std::max(first[What::attempt_stopped], first[What::attempt_ended]);
  if (recorded != kNoEntry && recorded <= checked && committed > checked)
    return say("its check found nothing, because the first attempt had not committed its key yet");
  if (recorded <= checked && end != kNoEntry && end < checked)
    return say("its check found nothing, because {1} was never recorded", {effect});
  return say("its check found nothing, because the first attempt had not recorded it yet");
}

std::string why_not_in_record(KeyOf key) {
  switch (key) {
    case KeyOf::message_id:
      return say("its deduplication key was the message ID, which had changed");
    case KeyOf::delivery_tag:
      return say("its deduplication key was the delivery tag, which had changed");
    case KeyOf::fresh:
    case KeyOf::per_call:
      return say("its deduplication key was new for each attempt");
    case KeyOf::entity:
    case KeyOf::none:
    case KeyOf::business_id:
      break;
  }
  return say("its deduplication key was the business ID, which had changed");
}

// Somebody else's system knows a payment by the key that it is given, and by nothing of ours.
std::string why_not_recognized(const BoardHandler& handler, std::uint8_t effect, const Part& service) {
  const std::string& asked = service.name;
  if (find_param_value(service, "idempotency_keys") == Value{false})
    return say("{1} does not support idempotency keys", {asked});
  const auto call = std::ranges::find_if(handler.steps, [effect](const BoardStep& step) {
    return step.kind->role == StepRole::calls && step.effect == effect;
  });
  switch (call->key) {
    case KeyOf::none:
      return say("the request to {1} had no idempotency key", {asked});
    case KeyOf::fresh:
    case KeyOf::per_call:
      return say("its idempotency key was new, so {1} saw a new payment", {asked});
    case KeyOf::message_id:
      return say("its idempotency key was the message ID, which had changed, so {1} saw a new payment",
                 {asked});
    case KeyOf::delivery_tag:
      return say("its idempotency key was the delivery tag, which had changed, so {1} saw a new payment",
                 {asked});
    case KeyOf::entity:
    case KeyOf::business_id:
      break;
  }
  return say("{1} processed it again", {asked});
}

bool came_with_new_id(const Chronicle& chronicle, const JobTrack& track, EntryId again) {
  const std::size_t publish = track.message(chronicle[again].message).publish;
  const EntryId cause = chronicle[track.publishes[publish].published].cause;
  return cause != kNoEntry && chronicle[cause].what == What::asked_again &&
         (chronicle[cause].detail & kNewId) != 0;
}

// A broker that assigns message IDs renews one at each redrive, and a producer at each publish. A relay keeps
// the ID of an outbox row, which the trace does not name; the result is then empty.
std::optional<bool> has_same_message_id(const Chronicle& chronicle, const JobTrack& track,
                                        const DeliveryTrack& first, const DeliveryTrack& repeat) {
  const PartId broker = chronicle[repeat[What::sent]].part;
  if (chronicle.board().params<BrokerParams>(broker).names_messages) {
    const std::span<const EntryId> all = chronicle.entries_of(track.job);
    return first.message == repeat.message && std::none_of(all.begin(), all.end(), [&](EntryId id) {
             return chronicle[id].what == What::redriven && first[What::sent] < id && id < repeat[What::sent];
           });
  }
  if (track.message(first.message).publish == track.message(repeat.message).publish) return true;
  const MessageTrack &one = track.message(first.message), &other = track.message(repeat.message);
  const bool has_other_source = one.route != other.route || (chronicle.board().has_services &&
                                                             track.publishes[one.publish].attempt !=
                                                                 track.publishes[other.publish].attempt);
  return has_other_source || chronicle.board().routes[index(other.route)].is_entry() ? std::optional(false)
                                                                                     : std::nullopt;
}

// Whether both know what the other recorded.
bool share_record(const Board& board, const BoardHandler& one, const BoardHandler& other) {
  return &board.record_keeper(one) == &board.record_keeper(other);
}

// The handler records the key, but the repeat came to no step that could have found it in time.
std::string why_looked_too_late(const Chronicle& chronicle, const BoardHandler& handler, EntryId again) {
  const BoardStep* const check = first_step_with(handler, StepRole::looks_up);
  const BoardStep& late = check != nullptr ? *check : *first_step_with(handler, StepRole::records);
  const BoardStep& effect = step_that_applies(handler, chronicle[again].detail);
  if (&late < &effect) return say("its key was not in the deduplication table");
  return say("nothing looks for the key before the {1}, because `{2}` comes after `{3}`",
             {effect_noun(chronicle, again), late.kind->name, effect.kind->name});
}

// The repeat inserted its key before its effect counted.
std::string why_recorded_in_vain(const Chronicle& chronicle, const DeliveryTrack& first,
                                 const DeliveryTrack& repeat) {
  const bool was_there = first.has(What::key_recorded) || first.has(What::key_taken_up);
  if (was_there && !has_unique_record(chronicle.board(), handler_of(chronicle, repeat)))
    return say("the deduplication table has no unique constraint, so both inserts succeeded");
  return say("its key was not in the deduplication table");
}

// Returns whether `keeper` forgot the key that it stored for `first`, before the effect `again`.
bool has_forgotten(const Chronicle& chronicle, const Part& keeper, const DeliveryTrack& first,
                   EntryId again) {
  if (!first.has(What::key_forgotten)) return false;
  const std::span<const EntryId> entries = chronicle.entries_of(first.job);
  for (auto at = std::lower_bound(entries.begin(), entries.end(), first[What::key_forgotten]);
       at != entries.end() && *at < again; ++at) {
    const Entry& entry = chronicle[*at];
    if (entry.what == What::key_forgotten && entry.message == first.message &&
        entry.delivery == first.number && &chronicle.part_of(*at) == &keeper)
      return true;
  }
  return false;
}

// "nothing remembered the first charge". `before`: the effect that it should have remembered; `again`: the
// one that it let through; `nth`: which effect of the job that is.
std::string why_not_stopped(const Chronicle& chronicle, const JobTrack& track, EntryId before, EntryId again,
                            std::size_t nth) {
  const BoardHandler& handler = handler_of(chronicle, track.delivery(chronicle[again]));
  const BoardHandler& other = handler_of(chronicle, track.delivery(chronicle[before]));
  const Part& asked = chronicle.part_of(again);
  const DeliveryTrack& first = track.delivery(chronicle[before]);
  const bool is_forgotten = has_forgotten(
      chronicle, asked.role == Role::called ? asked : chronicle.board().record_keeper(other), first, again);
  const DeliveryTrack& repeat = track.delivery(chronicle[again]);
  const auto came_first = [&](What what) { return repeat.has(what) && repeat[what] < again; };
  const bool is_call = asked.role == Role::called, looked = came_first(What::key_not_found);
  const BoardStep* const record = first_step_with(handler, StepRole::records);
  const std::string noun = effect_noun(chronicle, before);
  const std::string effect = nth > 2 ? say("the {1}s before it", {noun}) : say("the first {1}", {noun});
  // What became of a key matters only if some step stores it, and some step looks for it in time.
  if (!is_call && record == nullptr)
    return looked ? say("its check found nothing, because no step records the key")
                  : say("nothing remembered {1}", {effect});
  if (!is_call && !looked && !came_first(What::key_recorded) && !came_first(What::key_taken_up))
    return why_looked_too_late(chronicle, handler, again);
  const KeyOf key = is_call ? step_that_applies(handler, chronicle[again].detail).key : record->key;
  const bool has_same_key = key == KeyOf::business_id || key == KeyOf::entity ||
                            (key == KeyOf::message_id &&
                             has_same_message_id(chronicle, track, first, repeat).value_or(is_forgotten));
  if ((record != nullptr || has_same_key) && came_with_new_id(chronicle, track, again))
    return say("it came with a new business id");
  if (is_forgotten && has_same_key && is_call && record != nullptr) {
    if (record->key == KeyOf::message_id && has_same_message_id(chronicle, track, first, repeat) == false)
      return say("{1} had forgotten its key by then, and `record` uses the message ID", {asked.name});
    if (record->key == KeyOf::delivery_tag)
      return say("{1} had forgotten its key by then, and `record` uses the delivery tag", {asked.name});
  }
  if (is_forgotten && has_same_key)
    return say("{1} had forgotten its key by then", {is_call ? asked.name : say("the deduplication table")});
  if (is_call) return why_not_recognized(handler, chronicle[again].detail, asked);
  const Board& board = chronicle.board();
  if (!share_record(board, handler, other)) {
    return say("the deduplication table of {1} did not have {2}, which {3} made",
               {board.part_of(handler).name, effect, board.part_of(other).name});
  }
  if (board.has_services && handler.subscriber != other.subscriber) {
    const BoardStep* const others = first_step_with(other, StepRole::records);
    if (others == nullptr) return say("{1} records no key", {drafted_handler_words(board, other)});
    if (others->key_space != record->key_space) return say("each handler has deduplication keys of its own");
  }
  if (came_first(What::key_taken_up) || (has_same_key && came_first(What::key_recorded) &&
                                         repeat[What::key_recorded] < first[What::key_taken_up]))
    return say("its key was in the deduplication table without a result, so its handler continued");
  if (!came_first(What::key_recorded) && first_step_with(handler, StepRole::looks_up)->key != record->key)
    return say("`check` and `record` use different keys");
  if (!has_same_key) return why_not_in_record(record->key);
  if (!looked) return why_recorded_in_vain(chronicle, first, repeat);
  return why_nothing_found(first, repeat[What::key_not_found],
                           nth > 2 ? say("the {1} before it", {noun}) : effect);
}

// ---- why there was a repeat ----

class Duplicate {
 public:
  Duplicate(const Chronicle& chronicle, const JobTrack& track, EntryId again)
      : chronicle_(chronicle), track_(track), again_(again), draft_(chronicle) {
    const std::vector<EntryId>& all = track.repeats_of.at(chronicle[again].detail);
    const auto earlier = std::lower_bound(all.begin(), all.end(), again) - all.begin();
    earlier_ = std::span(all).first(static_cast<std::size_t>(earlier));
    find_rival();
  }

  Story tell() {
    Story story = tell_causes();
    story.harm.rival = rival_;
    return story;
  }

 private:
  Story tell_causes() {
    say_head();
    if (is_same_attempt()) return tell_done_twice();
    const MessageTrack& one = track_.message(chronicle_[rival_].message);
    const MessageTrack& other = track_.message(chronicle_[again_].message);
    if (&one == &other) {
      say_redeliveries();
    } else if (chronicle_.board().has_services && one.publish != other.publish &&
               (one.route != other.route ||
                track_.publishes[one.publish].attempt != track_.publishes[other.publish].attempt)) {
      say_events_of(draft_, chronicle_, track_, messages_between(chronicle_, track_, rival_, again_), again_);
    } else if (one.queue != other.queue && one.publish == other.publish) {
      say_subscribers(one, other);
    } else {
      say_second_copy();
    }
    say_guards();
    mention_record();
    return draft_.finish(StoryKind::duplicate, again_);
  }

  // The earlier effect to tell this one against: the latest of the same message, else the latest.
  void find_rival() {
    const auto same = std::find_if(earlier_.rbegin(), earlier_.rend(), [this](EntryId id) {
      return chronicle_[id].message == chronicle_[again_].message;
    });
    rival_ = same == earlier_.rend() ? earlier_.back() : *same;
  }

  [[nodiscard]] bool is_same_attempt() const {
    return chronicle_[rival_].message == chronicle_[again_].message &&
           chronicle_[rival_].delivery == chronicle_[again_].delivery;
  }

  // No repeat of the broker's: the handler itself does it more than once.
  Story tell_done_twice() {
    const DeliveryTrack& delivery = track_.delivery(chronicle_[again_]);
    const BoardHandler& handler = handler_of(chronicle_, delivery);
    const std::string name = handler_words(chronicle_.board(), handler);
    const std::uint8_t effect = chronicle_[again_].detail;
    const auto steps = std::ranges::count_if(handler.steps, [effect](const BoardStep& step) {
      return has_effect(step.kind->role) && step.effect == effect;
    });
    if (steps == 1) return tell_asked_again(name, delivery);
    draft_.clause().say(
        "the handler of {1} has {2} steps that do it, and runs each of them for every delivery",
        {name, std::to_string(steps)});
    return draft_.finish(StoryKind::duplicate, again_);
  }

  // One call, of which more than one request was carried out.
  Story tell_asked_again(const std::string& caller, const DeliveryTrack& delivery) {
    const std::string asked = chronicle_.part_of(again_).name;
    if (const EntryId lost = delivery[What::answer_lost]; lost != kNoEntry && lost < again_) {
      draft_.clause().say("the response of {1} was lost {2}", {asked, at_time(lost)});
    } else if (const EntryId slow = delivery[What::slowed]; slow != kNoEntry && slow < again_) {
      say_trouble(draft_.clause(), chronicle_, slow);
    } else if (const Entry& next = chronicle_.trace()[index(rival_)];
               next.what == What::error_answered && next.cause == rival_) {
      say_trouble(draft_.clause(), chronicle_, EntryId{static_cast<std::uint32_t>(rival_) + 1});
    } else {
      draft_.clause().say("{1} did not respond in time", {asked});
      if (const EntryId queued = trouble_before(chronicle_, rival_);
          chronicle_[queued].what == What::queued && chronicle_[queued].part == chronicle_[rival_].part)
        say_because(draft_, chronicle_, queued);
    }
    draft_.clause().say("{1} retried", {caller});
    draft_.clause().say("{1}", {why_not_stopped(chronicle_, track_, rival_, again_, earlier_.size() + 1)});
    return draft_.finish(StoryKind::duplicate, again_);
  }

  void say_head() {
    const std::size_t nth = earlier_.size() + 1;
    const StoryPlace job = job_words(track_.job), first = at_time(earlier_.front()), last = at_time(again_);
    const std::string done = done_words(chronicle_, again_);
    if (nth == 2) {
      draft_.say("{1} was {2} {3} and again {4}", {job, done, first, last});
    } else {
      draft_.say("{1} was {2} {3} and {4} {5}", {job, done, first, count_words(nth_time(nth)), last});
    }
    const Board& board = chronicle_.board();
    if (!board.has_services) return;
    const std::string early = drafted_handler_words(board, *chronicle_.handler_at(earlier_.front())),
                      late = drafted_handler_words(board, *chronicle_.handler_at(again_));
    draft_.extend(early == late ? later("{1} by {2}") : later("{1}, first by {2} and then by {3}"),
                  {early, late});
  }

  void say_redeliveries() {
    const std::uint32_t one = chronicle_[rival_].delivery, other = chronicle_[again_].delivery;
    const std::uint32_t from = std::min(one, other), to = std::max(one, other);
    const std::vector<DeliveryTrack>& all = track_.message(chronicle_[again_].message).deliveries;
    say_comeback(draft_.clause(), chronicle_, all[from - 1]);
    const bool tells_each = to - from <= 2;
    for (std::uint32_t number = from + 1; number < to && tells_each; ++number) {
      say_delivered(all[number - 1], number == from + 1);
      say_comeback(draft_.clause(), chronicle_, all[number - 1]);
    }
    if (!tells_each)
      draft_.clause().say(
          "it was redelivered {1} more times",
          {count_words(rounded_text(Quantity::count, static_cast<std::int64_t>(to - from - 1)))});
    say_delivered(all[to - 1], to == from + 1);
    if (other > one) return;
    const EntryId started = track_.delivery(chronicle_[again_])[What::attempt_started];
    draft_.clause().say("{1} kept working on its {2} delivery",
                        {chronicle_.actor_of(started), ordinal(other)});
  }

  void say_delivered(const DeliveryTrack& delivery, bool is_next) {
    const EntryId before = chronicle_[delivery[What::sent]].cause;
    if (chronicle_[before].what == What::redriven)
      draft_.clause().say(phrase_at(chronicle_.board(), chronicle_[before].part,
                                    later("it was moved out of the dead-letter queue {1}")),
                          {at_time(before)});
    const bool arrived = delivery.has(What::received);  // else it is told next how it was lost
    const std::string broker = broker_words(chronicle_.board(), chronicle_[delivery[What::sent]].part);
    const StoryPlace when = at_time(delivery[arrived ? What::received : What::sent]);
    if (is_next) {
      draft_.clause().say(
          phrase_at(chronicle_.board(), chronicle_[delivery[What::sent]].part,
                    arrived ? later("{1} delivered it again {2}") : later("{1} sent it again {2}")),
          {broker, when});
    } else {
      draft_.clause().say(arrived ? later("{1} delivered it {2} {3}") : later("{1} sent it {2} {3}"),
                          {broker, count_words(nth_time(delivery.number)), when});
    }
  }

  // Each queue has a message of every publish.
  void say_subscribers(const MessageTrack& one, const MessageTrack& other) {
    const auto consumer = [&](EntryId effect) {
      return chronicle_.actor_of(track_.delivery(chronicle_[effect])[What::attempt_started]);
    };
    const auto queue = [&](const MessageTrack& message) {
      const std::string& name = chronicle_.board().queues[index(message.queue)].name;
      return name.empty() ? say("the unnamed queue") : say("queue `{1}`", {name});
    };
    draft_.clause().say("{1} takes from {2}, {3} from {4}, and both did it",
                        {consumer(rival_), queue(one), consumer(again_), queue(other)});
  }

  // The job was published again, and the broker had two messages of it.
  void say_second_copy() {
    const MessageTrack& one = track_.message(chronicle_[rival_].message);
    const MessageTrack& other = track_.message(chronicle_[again_].message);
    const bool is_newer = other.publish > one.publish;
    const MessageTrack& newer = is_newer ? other : one;
    const MessageTrack& older = is_newer ? one : other;
    const PublishTrack& after = track_.publishes[newer.publish];
    const EntryId delivered = track_.delivery(chronicle_[is_newer ? again_ : rival_])[What::received];
    const std::optional<StoryDraft> stop = stop_of_first();
    const EntryId stopped = stop ? stop->last_time() : kNoEntry;
    const EntryId published = after.published;
    if (stop && stopped < published) {
      say_published_again(draft_, chronicle_, track_, newer.publish, older.publish, *stop);
    } else {
      say_published_again(draft_, chronicle_, track_, newer.publish, older.publish);
    }
    const bool is_left = stop && stopped > published && !draft_.tells(stopped);
    if (is_left && stopped < delivered) draft_.clause().say("{1}", {*stop});
    const std::size_t copy = copy_of(newer);
    draft_.mention(after.stored).clause();
    draft_.say(
        phrase_at(chronicle_.board(), chronicle_[after.stored], later("{1} delivered the {2} copy {3}")),
        {broker_words(chronicle_.board(), chronicle_[after.stored].part),
         copy == 2 ? StoryPlace(ordinal(copy)) : StoryPlace(count_words(ordinal(copy))), at_time(delivered)});
    if (is_left && stopped > delivered) draft_.clause().say("{1}", {*stop});
  }

  // Its place among the job's messages of the same route, from 1.
  [[nodiscard]] std::size_t copy_of(const MessageTrack& message) const {
    if (chronicle_.board().has_services) return message.copy;
    return 1 + static_cast<std::size_t>(
                   std::ranges::count(track_.messages.data(), &message, message.route, &MessageTrack::route));
  }

  // What stopped the attempt of the first effect, unless that came after the second one.
  [[nodiscard]] std::optional<StoryDraft> stop_of_first() const {
    const DeliveryTrack& earlier = track_.delivery(chronicle_[rival_]);
    const EntryId stopped = earlier[What::attempt_stopped];
    if (stopped == kNoEntry || stopped > again_) return std::nullopt;
    StoryDraft stop(chronicle_);
    say_stop(stop, chronicle_, earlier);
    return stop;
  }

  // Says why each guard let the repeat through: the claim, the deduplication table, and the called part.
  void say_guards() {
    const DeliveryTrack& first = track_.delivery(chronicle_[rival_]);
    const DeliveryTrack& repeat = track_.delivery(chronicle_[again_]);
    const BoardHandler& handler = handler_of(chronicle_, repeat);
    const bool is_call = chronicle_.part_of(again_).role == Role::called;
    const bool has_table = has_step(handler, StepRole::records) || has_step(handler, StepRole::looks_up);
    const bool has_claim = say_claim_let_through(draft_, chronicle_, first, repeat, again_);
    const EntryId recorded = first[What::key_recorded];
    const EntryId checked =
        repeat[repeat.has(What::key_not_found) ? What::key_not_found : What::key_recorded];
    const bool is_same_table =
        chronicle_[recorded].part == chronicle_[checked].part && !first.has(What::rolled_back);
    const bool is_erased = is_same_table && say_key_erased(draft_, chronicle_, recorded, checked);
    if (!is_call && (is_erased || (has_claim && !has_table))) return;
    const bool has_raced = is_call && repeat.has(What::key_not_found) &&
                           (recorded == kNoEntry || recorded > checked) &&
                           chronicle_.part_of(checked).kind->keeps_records;
    if (has_raced) draft_.clause().say("its check found no key in {1}", {chronicle_.part_of(checked).name});
    say_expired_guard();
    draft_.clause().say("{1}", {why_not_stopped(chronicle_, track_, rival_, again_, earlier_.size() + 1)});
  }

  // A call is repeated only if both the consumer's own table and the service let it through.
  void say_expired_guard() {
    if (chronicle_.part_of(again_).role != Role::called || came_with_new_id(chronicle_, track_, again_))
      return;
    const DeliveryTrack& first = track_.delivery(chronicle_[rival_]);
    const Part& keeper = chronicle_.board().record_keeper(handler_of(chronicle_, first));
    if (has_forgotten(chronicle_, keeper, first, again_))
      draft_.clause().say("{1} had forgotten its key by then", {keeper.name});
  }

  void mention_record() {
    draft_.mention(track_.delivery(chronicle_[again_])[What::key_not_found]);
    draft_.mention(track_.delivery(chronicle_[rival_])[What::key_recorded]);
  }

  const Chronicle& chronicle_;
  const JobTrack& track_;
  EntryId again_;
  EntryId rival_ = kNoEntry;
  std::span<const EntryId> earlier_;  // the same effect
  StoryDraft draft_;
};

}  // namespace

Story tell_duplicate(const Chronicle& chronicle, const JobTrack& track, EntryId again) {
  const bool lists_events = chronicle.board().has_services
                                ? needs_event_list(chronicle, track, {chronicle[again].message})
                                : track.has_detour;
  return lists_events ? tell_detour_duplicate(chronicle, track, again)
                      : Duplicate(chronicle, track, again).tell();
}

}  // namespace ackboard
