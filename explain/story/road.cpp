#include "explain/story/road.hpp"

#include <algorithm>
#include <string>

#include "explain/story/claims.hpp"
#include "explain/story/comeback.hpp"
#include "explain/story/outcome.hpp"
#include "explain/story/trouble.hpp"
#include "explain/story/webhook.hpp"
#include "sim/parts/users.hpp"

namespace ackboard {
namespace {

// What of a job crossed a link and was lost; `own`: of the job that is told of.
struct LostCrossing {
  const char* own = nullptr;
  const char* of_another = nullptr;  // {1}: the job
};

LostCrossing lost_crossing(What what) {
  switch (what) {
    case What::publish_lost:
      return {later("its publish was lost {1}"), later("the publish of {1} was lost {2}")};
    case What::confirm_lost:
      return {later("its confirm was lost {1}"), later("the confirm of {1} was lost {2}")};
    case What::delivery_lost:
      return {later("its delivery was lost {1}"), later("the delivery of {1} was lost {2}")};
    case What::acknowledgment_lost:
      return {later("its <ack> was lost {1}"), later("the <ack> of {1} was lost {2}")};
    case What::request_lost:
      return {later("its request was lost {1}"), later("the request of {1} was lost {2}")};
    case What::answer_lost:
      return {later("its response was lost {1}"), later("the response of {1} was lost {2}")};
    default:
      return {};
  }
}

void say_crash(StoryDraft& draft, const Chronicle& chronicle, EntryId id, JobId own) {
  const Part& part = chronicle.part_of(id);
  const Entry& crash = chronicle[id];
  // The job whose step or crossing it followed, if it was another one.
  const JobId job = crash.cause == kNoEntry ? kNoJob : chronicle[crash.cause].job;
  draft.say("{1} crashed {2} {3}",
            {part.role == Role::broker ? broker_words(chronicle.board(), crash.part) : chronicle.actor_of(id),
             at_time(id), crash_place(chronicle, crash, job == own ? kNoJob : job)});
}

bool repeats(const Entry& entry, const Entry& lost) {
  const bool is_publish = lost.what == What::publish_lost || lost.what == What::confirm_lost;
  if (is_publish) return entry.what == What::published && entry.job == lost.job && entry.route == lost.route;
  return entry.what == What::sent && entry.message == lost.message;
}

// A crash, the loss of what crossed a link, or another trouble.
bool is_crash_or_loss(What what) {
  const bool delays_no_other_job = what == What::renewal_ended || what == What::keys_erased ||
                                   what == What::effect_missing || what == claim_events().busy;
  if (delays_no_other_job) return false;
  return !event_kind(what).trouble.empty() || lost_crossing(what).own != nullptr;
}

}  // namespace

void say_crash_or_loss(StoryDraft& draft, const Chronicle& chronicle, EntryId id, JobId own) {
  const Entry& entry = chronicle[id];
  if (entry.what == What::crashed) return say_crash(draft, chronicle, id, own);
  const LostCrossing lost = lost_crossing(entry.what);
  if (entry.what == What::asked_again) {
    draft.say("its client retried it {1}", {at_time(id)});
  } else if (lost.own == nullptr) {
    say_trouble(draft, chronicle, id);
  } else if (entry.job == own) {
    draft.say(phrase_at(chronicle.board(), entry, lost.own), {at_time(id)});
  } else {
    draft.say(phrase_at(chronicle.board(), entry, lost.of_another),
              {message_words(chronicle.board(), entry), at_time(id)});
  }
}

bool took_its_connection(const Chronicle& chronicle, EntryId lost) {
  if (index(lost) >= chronicle.trace().size()) return false;
  const Entry& next = chronicle.trace()[index(lost)];
  return next.what == What::connection_lost && next.cause == lost;
}

namespace {

// Whether a loss took effect before `limit`: with its connection, or by what is sent once more. What comes
// later could not delay what began at `limit`.
bool took_effect_before(const Chronicle& chronicle, EntryId id, EntryId limit) {
  if (id > limit) return false;
  const Entry& lost = chronicle[id];
  if (lost.what == What::crashed || took_its_connection(chronicle, id)) return true;
  const auto entries = chronicle.entries_of(lost.job);
  return std::any_of(entries.begin(), entries.end(), [&](EntryId each) {
    return id < each && each <= limit && repeats(chronicle[each], lost);
  });
}

// Before the confirm of a publish had come.
void say_lost_connection_of_users(StoryDraft& draft, const Chronicle& chronicle, EntryId reconnected,
                                  const std::string& users) {
  EntryId root = chronicle[reconnected].cause;
  while (chronicle[root].what == What::connection_lost || chronicle[root].what == What::restarted) {
    root = chronicle[root].cause;
  }
  const JobId job = chronicle[root].job;
  if (chronicle[root].what == What::crashed) {
    draft.say("{1} crashed {2} before its confirm had come",
              {broker_words(chronicle.board(), chronicle[root].part), at_time(root)});
  } else if (chronicle[root].what == What::published) {  // a Kafka producer closed it
    draft.say("the confirm of {1} was overdue, so {2} was closed {3}",
              {job_words(job), connection_of(users), at_time(chronicle[reconnected].cause)});
  } else if (job == kNoJob) {  // it was cut
    draft.say("{1} was lost {2} before its confirm had come", {connection_of(users), at_time(root)});
  } else if (chronicle[root].what == What::confirm_lost) {
    draft.say("{1} was lost {2} with the confirm of {3} before its confirm had come",
              {connection_of(users), at_time(root), job_words(job)});
  } else {
    draft.say("{1} was lost {2} with the publish of {3} before its confirm had come",
              {connection_of(users), at_time(root), job_words(job)});
  }
}

bool follows_lost_connection(const Chronicle& chronicle, EntryId id) {
  const EntryId cause = chronicle[id].cause;
  return cause != kNoEntry &&
         (chronicle[cause].what == What::reconnected || chronicle[cause].what == What::connection_lost);
}

}  // namespace

bool awaits_confirms(const Part& users) {
  const auto* params = std::any_cast<UsersParams>(&users.params);
  return params == nullptr || params->confirms;
}

namespace {

// Of a relay that died: its last mark was older than that publish.
EntryId crash_between(const Chronicle& chronicle, PartId part, EntryId from, EntryId to) {
  for (std::size_t at = index(to); --at > index(from);) {
    const EntryId id{static_cast<std::uint32_t>(at)};
    if (chronicle[id].what == What::crashed && chronicle[id].part == part) return id;
  }
  return kNoEntry;
}

}  // namespace

void say_why_unconfirmed(StoryDraft& draft, const Chronicle& chronicle, const PublishTrack& before,
                         EntryId then) {
  const PartId publisher = chronicle[then].part;
  if (chronicle.board().parts[index(publisher)].role != Role::publisher) {
    const EntryId crash = crash_between(chronicle, publisher, before.published, then);
    if (crash != kNoEntry)
      return void(
          draft.say(chronicle.board().has_services && chronicle.part_of(then).role != Role::relay
                        ? later("{1} crashed {2}")
                    : chronicle.part_of(then).role == Role::relay
                        ? later("{1} crashed {2} before it had marked it as sent")
                        : later("{1} crashed {2} before the <ack> of the message that it was handling"),
                    {chronicle.actor_of(crash), at_time(crash)}));
    if (chronicle[chronicle[then].cause].what == What::put_in_outbox)
      return void(draft.say("it was put into the outbox once more {1}", {at_time(chronicle[then].cause)}));
    const bool is_same_attempt = chronicle[then].cause == chronicle[before.published].cause;
    if (chronicle.part_of(then).role == Role::consumer && !is_same_attempt)
      return void(draft.say("{1} handled the message before it once more", {chronicle.actor_of(then)}));
  }
  const std::string users = users_words(chronicle.board(), chronicle[before.published].part);
  const EntryId cause = chronicle[then].cause;
  const bool by_connection = follows_lost_connection(chronicle, then);
  EntryId lost = before.lost != kNoEntry ? before.lost : before.confirm_lost;
  if (lost > then) lost = kNoEntry;  // too late to matter
  const bool was_unrouted = before.ignored < then && chronicle[before.ignored].what == What::unrouted;
  if (was_unrouted) {
    draft.say("{1} had no queue for it {2}, and said so",
              {broker_words(chronicle.board(), chronicle[before.ignored].part), at_time(before.ignored)});
  } else if (lost != kNoEntry && by_connection) {
    draft.say(before.lost != kNoEntry ? later("its publish was lost with {1} {2}")
                                      : later("its confirm was lost with {1} {2}"),
              {connection_of(users), at_time(lost)});
  } else if (lost != kNoEntry) {
    draft.say(lost_crossing(chronicle[lost].what).own, {at_time(lost)});
  } else if (by_connection) {
    say_lost_connection_of_users(draft, chronicle, cause, users);
  } else {
    draft.say("its confirm had not come in time");
  }
}

namespace {

// The user asked for it again, whatever had become of the first time; kNoEntry: the users repeat it by
// themselves.
EntryId asked_again_before(const Chronicle& chronicle, EntryId published) {
  const EntryId cause = chronicle[published].cause;
  return cause != kNoEntry && chronicle[cause].what == What::asked_again ? cause : kNoEntry;
}

// The same, as a draft of one clause.
StoryDraft why_published_again(const Chronicle& chronicle, const JobTrack& track, std::size_t publish,
                               std::size_t before) {
  StoryDraft why(chronicle);
  const EntryId asked = asked_again_before(chronicle, track.publishes[publish].published);
  if (asked != kNoEntry) {
    why.say("its client retried it {1}", {at_time(asked)});
    return why;
  }
  const EntryId published = track.publishes[publish].published;
  if (chronicle.part_of(published).role == Role::scheduler) {
    why.say("a scan found it unfinished");
    return why;
  }
  if (chronicle.part_of(published).role == Role::called) {
    why.say(applies_named_effect(chronicle.board(), chronicle.part_of(published))
                ? later("{1} processed it again {2} and sent another event")
                : later("{1} charged it again {2} and sent another event"),
            {chronicle.part_of(published).name, at_time(published)});
    return why;
  }
  say_why_unconfirmed(why, chronicle, track.publishes[before], published);
  return why;
}

// The second of the two.
void say_publish_of_users(StoryDraft& draft, const Chronicle& chronicle, EntryId published) {
  if (asked_again_before(chronicle, published) != kNoEntry ||
      chronicle.part_of(published).role == Role::called)
    return void(draft.mention(published));
  const Board& board = chronicle.board();
  const std::string topic = topic_words(board, chronicle[published].route);
  const bool is_producer = chronicle.part_of(published).role == Role::publisher;
  const std::string who =
      is_producer ? users_words(board, chronicle[published].part) : chronicle.actor_of(published);
  if (topic.empty()) return void(draft.clause().say("{1} published it again {2}", {who, at_time(published)}));
  draft.clause().say("{1} published {2} again {3}", {who, topic, at_time(published)});
}

}  // namespace

void say_published_again(StoryDraft& draft, const Chronicle& chronicle, const JobTrack& track,
                         std::size_t publish, std::size_t before) {
  draft.clause().say("{1}", {why_published_again(chronicle, track, publish, before)});
  say_publish_of_users(draft, chronicle, track.publishes[publish].published);
}

void say_published_again(StoryDraft& draft, const Chronicle& chronicle, const JobTrack& track,
                         std::size_t publish, std::size_t before, const StoryDraft& meanwhile) {
  const StoryDraft why = why_published_again(chronicle, track, publish, before);
  const EntryId time = meanwhile.last_time();
  const bool comes_first = why.last_time() == kNoEntry || time < why.last_time();
  if (comes_first) draft.clause().say("{1}", {meanwhile});
  draft.clause().say("{1}", {why});
  if (!comes_first && !why.tells(time)) draft.clause().say("{1}", {meanwhile});
  say_publish_of_users(draft, chronicle, track.publishes[publish].published);
}

std::size_t publish_before(const Chronicle& chronicle, const JobTrack& track, std::size_t publish) {
  const auto route_of = [&](std::size_t at) { return chronicle[track.publishes[at].published].route; };
  for (std::size_t before = publish; before-- > 0;) {
    if (route_of(before) == route_of(publish)) return before;
  }
  return publish;
}

// A late acknowledgment may have settled the last all the same.
void Road::add_comebacks(const MessageTrack& message, std::uint32_t number) {
  const bool is_settled = message.gone != kNoEntry && chronicle_[message.gone].what == What::settled;
  for (const DeliveryTrack& delivery : message.deliveries) {
    const bool is_last = delivery.number == message.deliveries.size();
    const bool is_back = has_come(delivery.given_back()) || has_come(delivery[What::send_failed]);
    if (!is_back || (is_last && is_settled) || delivery.number >= number) continue;
    back_.push_back(delivery);
  }
}

std::size_t Road::say_publishes(std::size_t last) {
  constexpr std::size_t kMost = 4;
  std::size_t told = 0, repeats = 0;
  const bool counts_all = !chronicle_.board().has_services;
  for (std::size_t at = 1; at <= last && has_come(track_.publishes[at].published); ++at) {
    repeats += std::size_t{counts_all || chronicle_[track_.publishes[at].published].delivery > 1};
    if (repeats < kMost) say_publish_after(at);
    told = at;
  }
  if (repeats >= kMost) {
    counts_all ? draft_.clause().say("it was published {1} in all", {times_text(told + 1)})
               : draft_.clause().say("its messages were published again {1} in all", {times_text(repeats)});
  }
  return told;
}

// What a handler or a relay sends on, to another broker, is no repeat the first time.
void Road::say_publish_after(std::size_t at) {
  const EntryId published = track_.publishes[at].published;
  const std::size_t before = publish_before(chronicle_, track_, at);
  if (before == at) return;
  const StoryDraft why = why_published_again(chronicle_, track_, at, before);
  say_meanwhile(why.last_time() == kNoEntry ? published : why.last_time());
  draft_.clause().say("{1}", {why});
  say_meanwhile(published);
  say_publish_of_users(draft_, chronicle_, published);
}

bool Road::tells_publishing() const {
  const PublishTrack& last = track_.publishes.back();
  return (track_.publishes.size() > 1 && has_come(track_.publishes[1].published)) || has_come(last.lost) ||
         has_come(last.refused);
}

void Road::say_meanwhile(EntryId moment) {
  const auto end_of = [](const DeliveryTrack& each) {
    return each.has(What::send_failed) ? each[What::send_failed] : each.given_back();
  };
  const auto later = std::stable_partition(back_.begin(), back_.end(),
                                           [&](const DeliveryTrack& each) { return end_of(each) < moment; });
  std::sort(back_.begin(), later, [&](const DeliveryTrack& left, const DeliveryTrack& right) {
    return end_of(left) < end_of(right);
  });
  if (later != back_.begin()) say_comebacks(draft_, chronicle_, {back_.begin(), later});
  back_.erase(back_.begin(), later);
  while (!losses_.empty() && losses_.front() < moment) {
    if (!draft_.tells(losses_.front()))
      say_crash_or_loss(draft_.clause(), chronicle_, losses_.front(), track_.job);
    losses_.erase(losses_.begin());
  }
}

void Road::say_publish(EntryId id, const char* words) {
  if (!has_come(id)) return;
  say_meanwhile(id);
  draft_.clause().say(words, {at_time(id)});
  name_message(draft_, chronicle_.board(), chronicle_[id]);
}

void Road::add_losses(bool crashes_only, EntryId limit) {
  constexpr std::size_t kMost = 3;
  const std::size_t all = limit == kNoEntry ? chronicle_.trace().size() : index(limit);
  for (std::size_t at = 1; at <= all && losses_.size() < kMost; ++at) {
    const EntryId id{static_cast<std::uint32_t>(at)};
    const What what = chronicle_[id].what;
    const bool is_loss = !crashes_only && is_crash_or_loss(what) && could_hold_up(id, limit);
    const bool is_load = what == What::queued || what == What::throttled;
    if (is_load && !losses_.empty() && chronicle_[losses_.back()].what == what) continue;
    if (what == What::crashed || is_loss) losses_.push_back(id);
  }
}

// A lost confirm of its own leaves the message where it is. What another loss led to is not looked for
// where what the broker holds counts: what is not settled stays there.
bool Road::could_hold_up(EntryId id, EntryId limit) const {
  const Entry& loss = chronicle_[id];
  if (loss.what == What::confirm_lost && loss.job == track_.job) return false;
  const bool counts_held = limit == kNoEntry || chronicle_[limit].what == What::stored;
  return counts_held || took_effect_before(chronicle_, id, limit);
}

}  // namespace ackboard
