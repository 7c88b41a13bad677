#include "explain/story/comeback.hpp"

#include <algorithm>
#include <set>
#include <vector>

#include "explain/story/claims.hpp"
#include "explain/story/trouble.hpp"
#include "explain/story/webhook.hpp"
#include "io/text/unit_text.hpp"
#include "sim/parts/broker.hpp"
#include "sim/parts/consumer.hpp"

namespace ackboard {
namespace {

// How far a handler had come, as more of a clause about something else.
struct Progress {
  const char* during;  // {2}: a step
  const char* buffered;
  const char* travelling;
};
constexpr Progress kWhileThisOne{later("{1}, during {2} of this one"),
                                 later("{1}, while its own message was still buffered"),
                                 later("{1}, while this one was on its way")};
constexpr Progress kWithThisOne{later("{1}, during {2} of this one"),
                                later("{1}, with this one in its buffer"),
                                later("{1}, with this one on its way")};
constexpr Progress kWithIt{later("{1} during {2}"), later("{1} with it in its buffer"),
                           later("{1} with it on its way")};
constexpr Progress kStopped{later("{1} during {2}"), later("{1} in its buffer"), later("{1} on its way")};

// These fail a handler by design, without a fault that the reader knows of.
bool is_refusal(What what) {
  return what == What::throttled || what == What::queued || what == What::effect_missing ||
         what == claim_events().busy;
}

class Comeback {
 public:
  Comeback(StoryDraft& draft, const Chronicle& chronicle, const DeliveryTrack& delivery, bool tells_stop)
      : draft_(draft), chronicle_(chronicle), delivery_(delivery), tells_stop_(tells_stop) {}

  void say() {
    if (is_webhook()) return say_failed_send(draft_, chronicle_, delivery_);
    const EntryId killed = chronicle_.timeout_of(delivery_);
    if (killed != kNoEntry && killed < delivery_.given_back() && !has(What::acknowledged)) {
      say_timeout(draft_, chronicle_, delivery_);
      if (has(What::lease_ended))
        draft_.extend("{1}, so its <lease> expired {2}", {at_time(delivery_.given_back())});
      return;
    }
    if (was_delayed(chronicle_, delivery_)) return say_delayed();
    delivery_.has(What::lease_ended) ? say_lease() : say_connection();
  }

  // The connection that carried it is gone, or the process that handled it.
  void say_loss() {
    const EntryId root = root_of_loss();
    const Entry& entry = chronicle_[root];
    if (entry.what == What::timed_out) return say_timeout(draft_, chronicle_, delivery_);
    if (entry.what != What::crashed) return say_lost_with(root);
    if (chronicle_.part_of(root).role == Role::broker) return say_broker_crash(root);
    say_crash(root);
  }

  void say_crash(EntryId crash) {
    draft_.say("{1} crashed {2}", {chronicle_.actor_of(crash), at_time(crash)});
    say_place_of_crash(crash);
  }

  // What ended the delivery after its lease; kNoEntry: nothing did, or it is told with its lease.
  [[nodiscard]] EntryId late_loss() const {
    const EntryId overdue = std::max((*this)[What::lease_ended], (*this)[What::send_failed]);
    if (overdue == kNoEntry || is_blocked_by_claim(delivery_) || (is_webhook() && !has(What::received)))
      return kNoEntry;
    const EntryId ended = std::max((*this)[What::attempt_stopped], (*this)[What::discarded]);
    const EntryId next = delivery_.next;
    const bool is_told = !is_webhook() && has(What::attempt_stopped) && (next == kNoEntry || ended < next);
    return ended > overdue && !is_told ? root_of_loss() : kNoEntry;
  }

 private:
  [[nodiscard]] EntryId operator[](What what) const { return delivery_[what]; }
  [[nodiscard]] bool has(What what) const { return delivery_.has(what); }
  [[nodiscard]] const Part& consumer() const {
    return chronicle_.board().parts[index(consumer_of(chronicle_, delivery_))];
  }
  [[nodiscard]] const BoardHandler& handler() const { return handler_of(chronicle_, delivery_); }
  [[nodiscard]] std::string handler_name() const { return handler_words(chronicle_.board(), handler()); }
  // "job 4", or "`reserve` of job 4".
  [[nodiscard]] StoryPiece message_at(EntryId id) const {
    return message_words(chronicle_.board(), chronicle_[id]);
  }
  [[nodiscard]] bool is_webhook() const {
    return is_webhook_part(chronicle_.board(), chronicle_[(*this)[What::sent]].part);
  }

  void say_connection() {
    const EntryId cause = chronicle_[delivery_.given_back()].cause;
    if (chronicle_[delivery_.given_back()].what == What::reopened) {
      draft_.say("{1} crashed {2} before it had saved its <ack>",
                 {broker_words(chronicle_.board(), chronicle_[cause].part), at_time(cause)});
      return;
    }
    if (chronicle_[cause].what == What::lease_ended || chronicle_[cause].what == What::returned) {
      draft_.say("{1} was requeued {2} with all later messages of its group",
                 {message_at(cause), at_time(cause)});
      return;
    }
    if (chronicle_[cause].what == What::partition_moved)
      return say_rebalance(draft_, chronicle_, delivery_, cause);
    if (chronicle_.part_of(delivery_.given_back()).queue_kind->has_positions) {
      const EntryId failed = failure_of_another(cause);
      if (failed != kNoEntry) return say_went_back(failed);
    }
    // Given back by its handler: what led to that is of the delivery, not of its connection.
    if (has(What::failed) && is_of_it(chronicle_[cause])) return say_failure();
    const bool is_requeued_with_batch = has(What::marked) && chronicle_[cause].job == delivery_.job;
    if (const EntryId failed = is_requeued_with_batch ? failure_in_batch() : kNoEntry;
        chronicle_[failed].what == What::failed) {
      draft_.say("its batch failed {1}, because {2} failed", {at_time(failed), message_at(failed)});
    } else if (has(What::acknowledgment_lost)) {
      draft_.say("its <ack> was lost with its connection {1}", {at_time((*this)[What::acknowledgment_lost])});
    } else if (has(What::delivery_lost)) {
      draft_.say("its delivery was lost with its connection {1}", {at_time((*this)[What::delivery_lost])});
    } else {
      say_loss();
    }
  }

  // With which the consumer of a topic went back behind this one too; kNoEntry: it did not.
  [[nodiscard]] EntryId failure_of_another(EntryId id) const {
    while (id != kNoEntry && chronicle_[id].what != What::failed &&
           chronicle_[id].what != What::attempt_started)
      id = chronicle_[id].cause;
    if (chronicle_[id].what != What::failed && has(What::marked)) id = failure_in_batch();
    return chronicle_[id].what == What::failed && !is_of_it(chronicle_[id]) ? id : kNoEntry;
  }

  // Whether the entry is about a copy of this delivery's message.
  [[nodiscard]] bool is_of_it(const Entry& entry) const {
    const Entry& sent = chronicle_[(*this)[What::sent]];
    return entry.job == delivery_.job &&
           (!chronicle_.board().has_services || (entry.route == sent.route && entry.queue == sent.queue));
  }

  // After this one was handled, and before its batch was over.
  [[nodiscard]] EntryId failure_in_batch() const {
    const PartId worker = chronicle_[(*this)[What::marked]].part;
    for (EntryId id = next_of((*this)[What::marked]); id < delivery_.given_back(); id = next_of(id)) {
      if (chronicle_[id].part == worker && chronicle_[id].what == What::failed) return id;
    }
    return kNoEntry;
  }

  void say_went_back(EntryId failed) {
    const StoryPlace job = message_at(failed), when = at_time(failed);
    if (has(What::marked)) return void(draft_.say("its batch failed {1}, because {2} failed", {when, job}));
    draft_.say("{1} failed, so {2} rewound to that offset {3}", {job, chronicle_.part_of(failed).name, when});
  }

  // A handler requeued it, and the broker hid it for a while. No lease ran out.
  void say_delayed() {
    const EntryId other = has(What::marked) ? failure_in_batch() : kNoEntry;
    if (has(What::failed) && (*this)[What::failed] < delivery_.given_back()) {
      say_failure();
    } else if (other != kNoEntry) {
      say_went_back(other);
    } else {
      draft_.say("another attempt failed and requeued it");
    }
    const auto& broker = chronicle_.board().params<BrokerParams>(chronicle_[delivery_.given_back()].part);
    draft_.extend(broker.returns_after > 0s ? later("{1}, and `returns_after` hid it {2}")
                                            : later("{1}, and its retry waited {2}"),
                  {until_time(delivery_.given_back())});
  }

  void say_failure() {
    const EntryId failed = (*this)[What::failed], trouble = trouble_behind(chronicle_, failed);
    const bool refused = has(What::rejected);
    if (trouble == kNoEntry) {
      draft_.say(refused ? later("{1} timed out and <rejected it> {2}")
                         : later("{1} timed out and <requeued it> {2}"),
                 {handler_name(), at_time(failed)});
      return;
    }
    say_trouble(draft_, chronicle_, trouble, (*this)[What::attempt_started]);
    draft_.extend(refused ? later("{1}, so {2} <rejected it> {3}") : later("{1}, so {2} <requeued it> {3}"),
                  {handler_name(), at_time(failed)});
  }

  // A crash, or the crossing with which a connection was lost.
  [[nodiscard]] EntryId root_of_loss() const { return root_of(loss()); }

  [[nodiscard]] EntryId root_of(EntryId id) const { return root_of_disconnect(chronicle_, id); }

  // Whether that loss is what stopped the attempt: one that finishes without its connection may be stopped by
  // something later.
  [[nodiscard]] bool is_stopped_by(EntryId root) const {
    return has(What::attempt_stopped) && root_of(chronicle_[(*this)[What::attempt_stopped]].cause) == root;
  }

  [[nodiscard]] EntryId loss() const {
    const bool is_back = !tells_stop_ && delivery_.has(What::returned);
    const bool stopped_first =
        has(What::attempt_stopped) && (!is_back || (*this)[What::attempt_stopped] < (*this)[What::returned]);
    if (stopped_first) return chronicle_[(*this)[What::attempt_stopped]].cause;
    const EntryId discarded = (*this)[What::discarded];
    if (has(What::discarded) && chronicle_[chronicle_[discarded].cause].what != What::sent) {
      return chronicle_[discarded].cause;
    }
    if (!has(What::lease_ended)) return chronicle_[(*this)[What::returned]].cause;
    // It, or its acknowledgment, crossed a connection that was gone.
    EntryId id = has(What::discarded) ? discarded : (*this)[What::settled_nothing];
    const PartId client = chronicle_[has(What::discarded) ? discarded : (*this)[What::received]].part;
    while (id != kNoEntry &&
           (chronicle_[id].what != What::connection_lost || chronicle_[id].part != client)) {
      id = EntryId{static_cast<std::uint32_t>(id) - 1};
    }
    return id;
  }

  void say_lost_with(EntryId root) {
    const Entry& entry = chronicle_[root];
    const QueueKind* const queues = chronicle_.part_of(delivery_.given_back()).queue_kind;
    const StoryPlace whose =
        is_of_it(entry) ? StoryPlace(ackboard::say("another delivery of it")) : StoryPlace(message_at(root));
    if (entry.what == What::given_up_on && chronicle_[entry.cause].what == What::sent &&
        chronicle_.board().params<BrokerParams>(entry.part).ack_timeout_cancels) {
      draft_.say("{1} cancelled its consumer {2}, because `ack_timeout` expired",
                 {broker_words(chronicle_.board(), entry.part), at_time(root)});
    } else if (entry.what == What::given_up_on) {
      draft_.say(chronicle_[entry.cause].what == What::sent
                     ? later("{1} closed its connection {2}, because the <ack timeout> expired")
                     : later("{1} closed its connection {2}, because its heartbeats stopped"),
                 {broker_words(chronicle_.board(), entry.part), at_time(root)});
    } else if (is_webhook()) {
      draft_.say("its connection was lost {1}", {at_time(root)});
      return say_progress(kWhileThisOne);
    } else if (entry.job != kNoJob && queues != nullptr && queues->has_positions) {
      draft_.say("{1} rewound to the offset of {2} {3}", {consumer().name, whose, at_time(root)});
      return say_because(draft_, chronicle_, chronicle_.timeout_of(entry.message, entry.delivery));
    } else if (entry.job == kNoJob) {  // it was cut
      draft_.say("its connection was lost {1}", {at_time(root)});
    } else if (entry.what == What::failed || entry.what == What::threw ||
               (root == chronicle_[(*this)[What::discarded]].cause && failure_of_another(root) != kNoEntry)) {
      draft_.say("its batch failed {1}, because {2} failed", {at_time(root), whose});
    } else if (entry.what == What::acknowledgment_lost) {
      draft_.say("its connection was lost {1} with the <ack> of {2}", {at_time(root), whose});
    } else {
      draft_.say("its connection was lost {1} with the delivery of {2}", {at_time(root), whose});
    }
    say_progress_after(root);
  }

  void say_progress_after(EntryId root) {
    say_progress(kWhileThisOne);
    const EntryId acknowledged = (*this)[What::acknowledged];
    if (!has(What::acknowledged) || acknowledged < root) return;
    draft_.mention((*this)[What::settled_nothing]);
    // After the next delivery it changes nothing any more, and would be out of the order of time.
    if (delivery_.next != kNoEntry && acknowledged > delivery_.next) {
      draft_.extend("{1}, {2} kept working", {consumer().name});
    } else {
      draft_.extend("{1}, {2} kept working and its <ack> {3} had no effect",
                    {consumer().name, at_time(acknowledged)});
    }
  }

  void say_broker_crash(EntryId crash) {
    draft_.say("{1} crashed {2}", {broker_words(chronicle_.board(), chronicle_[crash].part), at_time(crash)});
    const bool was_settled = has(What::settled) && (*this)[What::settled] < crash;
    if (is_webhook() && !is_stopped_by(crash)) return;
    if (!is_webhook() && has(What::acknowledged) && (*this)[What::acknowledged] < crash && !was_settled) {
      draft_.extend("{1} before its <ack> arrived").mention((*this)[What::settled_nothing]);
    } else if (is_stopped_by(crash)) {
      draft_.extend("{1} and {2} stopped it", {consumer().name});
      say_progress(kStopped);
    } else {
      draft_.extend(has(What::attempt_started) ? later("{1} before <it was acked>")
                                               : later("{1} before it was handled"));
    }
  }

  void say_place_of_crash(EntryId crash) {
    const Entry& entry = chronicle_[crash];
    const Entry* at = entry.cause != kNoEntry ? &chronicle_.before_crash(crash) : nullptr;
    const bool mine = at != nullptr && at->job == delivery_.job && at->message == delivery_.message &&
                      at->delivery == delivery_.number;
    if (mine) {
      draft_.extend("{1} {2}", {crash_place(chronicle_, entry)});
    } else if (at != nullptr && is_of_it(*at)) {
      draft_.extend("{1} on another delivery of it");
      say_progress(kWithThisOne);
    } else if (at != nullptr && at->job != kNoJob) {
      draft_.extend("{1} on {2}", {message_words(chronicle_.board(), *at)});
      say_progress(kWithThisOne);
    } else {
      say_progress(kWithIt);
    }
  }

  void say_progress(const Progress& words) {
    if (is_stopped_by(root_of_loss())) {
      const std::size_t step = delivery_.steps.current();
      if (step < handler().steps.size()) draft_.extend(words.during, {step_words(handler(), step)});
    } else if (has(What::discarded)) {
      draft_.extend(has(What::received) ? words.buffered : words.travelling);
    } else if (has(What::attempt_ended) && !has(What::acknowledged)) {
      if (has(What::failed)) return;
      draft_.extend(phrase_at(chronicle_.board(), chronicle_[(*this)[What::sent]].part,
                              later("{1}, and no step sends <an ack>")));
    }
  }

  void say_lease() {
    const EntryId end = (*this)[What::lease_ended];
    const auto before = [&](What what) { return has(what) && (*this)[what] < end; };
    if (before(What::delivery_lost)) {
      draft_.say("its delivery was lost {1}", {at_time((*this)[What::delivery_lost])});
    } else if (before(What::acknowledgment_lost)) {
      draft_.say("its <ack> was lost {1}", {at_time((*this)[What::acknowledgment_lost])});
    } else if (before(What::settled_nothing) || before(What::attempt_stopped) || before(What::discarded)) {
      say_loss();
    } else {
      return say_lease_alone(end);
    }
    draft_.extend("{1}, so its <lease> expired {2}", {at_time(end)});
  }

  // Nothing was lost: the time was too short.
  void say_lease_alone(EntryId end) {
    const bool running = has(What::attempt_started) && (*this)[What::attempt_started] < end;
    const bool received = has(What::received) && (*this)[What::received] < end;
    const bool acknowledged = has(What::acknowledged) && (*this)[What::acknowledged] < end;
    if (const EntryId last = (*this)[What::renewal_ended]; last != kNoEntry && last < end) {
      const Duration most = settings_of(chronicle_, delivery_).max_renewal.value_or(kEndless);
      draft_.say("{1} stopped renewing {2}, after its `max_renewal` of {3}",
                 {consumer().drafted, at_time(last), exact_text(most)});
      draft_.extend("{1}, so its <lease> expired {2}", {at_time(end)});
    } else if (running && !acknowledged && would_have_fit(end)) {
      draft_.say("it waited in the buffer of {1} {2}",
                 {consumer().name, until_time((*this)[What::attempt_started])});
      draft_.extend("{1}, so its <lease> expired {2}", {at_time(end)});
    } else {
      draft_.say("its <lease> expired {1}", {at_time(end)});
    }
    EntryId trouble = kNoEntry;
    if (acknowledged) {
      draft_.extend("{1} before its <ack> arrived").mention((*this)[What::acknowledged]);
    } else if (running && has(What::attempt_ended) && (*this)[What::attempt_ended] < end) {
      say_no_acknowledgment(end);
    } else if (running) {
      draft_.extend(is_waiting(end) ? later("{1} while it waited for the key that another attempt held")
                                    : later("{1} while its handler was still running"));
      trouble = trouble_behind(chronicle_, end);
    } else if (received) {
      draft_.extend("{1} while it waited in the buffer of {2}", {consumer().name});
    } else {
      draft_.extend("{1} before it had arrived");
    }
    if (trouble == kNoEntry && has(What::received))
      trouble = chronicle_.stall_of(chronicle_[(*this)[What::received]].part, (*this)[What::sent], end);
    say_because(draft_, chronicle_, trouble);
    say_what_followed(end);
  }

  // The handler was done with it. In a batch its acknowledgment waits for the others.
  void say_no_acknowledgment(EntryId end) {
    if (has(What::failed)) {
      draft_.extend("{1}, because its handler had failed {2}", {at_time((*this)[What::failed])});
      const EntryId trouble = trouble_behind(chronicle_, (*this)[What::failed]);
      const bool is_function = std::any_cast<const ConsumerParams&>(consumer().params).runtime.has_value();
      if (trouble == kNoEntry || !(is_function || is_refusal(chronicle_[trouble].what))) return;
      StoryDraft reason(chronicle_);
      say_trouble(reason, chronicle_, trouble);
      draft_.extend("{1} ({2})", {reason.outline()}).mention_all(reason);
      return;
    }
    if (!has(What::marked)) {
      draft_.extend("{1}, because its handler never sends <an ack>");
      return;
    }
    const PartId worker = chronicle_[(*this)[What::marked]].part;
    for (EntryId id = next_of((*this)[What::marked]); id < end; id = next_of(id)) {
      const Entry& entry = chronicle_[id];
      if (entry.part != worker) continue;
      if (entry.what == What::crashed) {
        draft_.extend("{1}, because {2} crashed {3} before the <ack> of its batch",
                      {consumer().name, at_time(id)});
        return;
      }
      if (entry.what != What::failed) continue;
      draft_.extend("{1}, because {2} failed {3} and with it the whole batch", {message_at(id), at_time(id)});
      return;
    }
    draft_.extend("{1}, because its batch had not finished");
  }
  static EntryId next_of(EntryId id) { return EntryId{static_cast<std::uint32_t>(id) + 1}; }

  // The lease alone might have done no harm: a late acknowledgment that is accepted keeps the message from
  // being delivered again, and a record that is written late stops the repeat.
  void say_what_followed(EntryId end) {
    const EntryId next = delivery_.next;
    const auto followed = [&](What what) {
      return has(what) && (*this)[what] > end && (next == kNoEntry || (*this)[what] < next);
    };
    if (followed(What::acknowledgment_lost) && accepts_late(chronicle_[end].part)) {
      draft_.extend("{1}, and its <ack> was lost {2}", {at_time((*this)[What::acknowledgment_lost])});
    } else if (followed(What::attempt_stopped)) {
      StoryDraft loss(chronicle_);
      Comeback(loss, chronicle_, delivery_, true).say_loss();
      draft_.extend("{1}, and {2}", {loss});
    }
  }

  [[nodiscard]] bool accepts_late(PartId broker) const {
    return late_ack_of(chronicle_.board(), broker) != LateAck::refused;
  }

  // Started at once, it would have been done before its lease ended.
  [[nodiscard]] bool would_have_fit(EntryId lease_end) const {
    const Time started = chronicle_[(*this)[What::attempt_started]].at;
    if (!has(What::acknowledged) || started == chronicle_[(*this)[What::received]].at) return false;
    const Duration lease = chronicle_[lease_end].at - chronicle_[(*this)[What::sent]].at;
    return chronicle_[(*this)[What::acknowledged]].at - started < lease;
  }

  [[nodiscard]] bool is_waiting(EntryId end) const {
    if (!has(What::waiting_for_key) || (*this)[What::waiting_for_key] > end) return false;
    const auto ends_wait = [&](What what) {
      return (*this)[what] > (*this)[What::waiting_for_key] && (*this)[what] <= end;
    };
    return !ends_wait(What::suppressed) && !ends_wait(What::key_recorded) && !ends_wait(What::key_taken_up) &&
           !ends_wait(What::result_saved);
  }

  StoryDraft& draft_;
  const Chronicle& chronicle_;
  const DeliveryTrack& delivery_;
  bool tells_stop_;  // why the attempt stopped; else why the message came back
};

}  // namespace

bool was_delayed(const Chronicle& chronicle, const DeliveryTrack& delivery) {
  return chronicle[delivery[What::lease_ended]].detail != 0;
}

void say_comeback(StoryDraft& draft, const Chronicle& chronicle, const DeliveryTrack& delivery) {
  draft.mention(delivery.given_back());
  Comeback(draft, chronicle, delivery, false).say();
  name_message(draft, chronicle.board(), chronicle[delivery[What::sent]]);
}

void say_stop(StoryDraft& draft, const Chronicle& chronicle, const DeliveryTrack& delivery) {
  draft.mention(delivery[What::attempt_stopped]);
  Comeback(draft, chronicle, delivery, true).say_loss();
}

void say_crash_during(StoryDraft& draft, const Chronicle& chronicle, const DeliveryTrack& delivery,
                      EntryId crash) {
  Comeback(draft, chronicle, delivery, true).say_crash(crash);
}

void say_late_losses(StoryDraft& draft, const Chronicle& chronicle,
                     const std::vector<DeliveryTrack>& deliveries) {
  std::set<EntryId> told;
  for (const DeliveryTrack& delivery : deliveries) {
    StoryDraft unused(chronicle);
    const EntryId loss = Comeback(unused, chronicle, delivery, true).late_loss();
    if (loss == kNoEntry || draft.tells(loss) || !told.insert(loss).second) continue;
    Comeback(draft.clause(), chronicle, delivery, true).say_loss();
  }
}

}  // namespace ackboard
