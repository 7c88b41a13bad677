#include "explain/story/webhook.hpp"

#include <utility>

#include "explain/story/comeback.hpp"
#include "explain/story/trouble.hpp"
#include "sim/parts/consumer.hpp"

namespace ackboard {
namespace {

// Each row has a phrase about brokers and its wording for webhooks, with the same places.
constexpr std::pair<std::string_view, std::string_view> kWebhookPhrases[] = {
    {"the broker", later("the sender")},
    {"its <ack> was lost {1}", later("its 2xx response was lost {1}")},
    {"the <ack> of {1} was lost {2}", later("the 2xx response for {1} was lost {2}")},
    {"the acknowledgment of {1}", later("the 2xx response for {1}")},
    {"crash {1} just after it received the acknowledgment of {2}",
     later("crash {1} just after it received the 2xx response for {2}")},
    {"{1} delivered it again {2}", later("{1} retried it {2}")},
    {"{1} sent it again {2}", later("{1} retried it {2}")},
    {"it was moved out of the dead-letter queue {1}", later("its redelivery was requested {1}")},
    {"{1} dropped it {2} after {3}, because there is no <dead letters>", later("{1} gave up {2} after {3}")},
    {"{1} was dead-lettered {2} after {3}", later("{1} was given up {2} after {3}")},
    {"{1} had nothing left to deliver again", later("{1} had no reason to retry")},
    {"{1} crashed {2} before <it was acked>", later("{1} crashed {2} before it had a 2xx response")},
    {"<it was acked> {1} by a handler that has no effect",
     later("a handler that has no effect returned 2xx {1}")},
    {"<it was acked> {1} before {2}", later("the handler returned 2xx {1} before {2}")},
    {"it was acknowledged anyway {1}", later("the handler returned 2xx anyway {1}")},
    {"it was acknowledged anyway {1}, because `on_failure` is `ack`",
     later("the handler returned 2xx anyway {1}, because `on_failure` is `ack`")},
    {"{1} acknowledged and skipped a copy {2}", later("{1} returned 2xx to a copy {2} and skipped it")},
    {"{1} is still held by the broker", later("{1} has no 2xx response yet")},
    {"{1}, because its handler never sends <an ack>", later("{1}, because its handler never responds")},
    {"{1}, and no step sends <an ack>", later("{1}, and no step responds")},
    {"{1} <acked it> {2} before its work was done", later("{1} returned 2xx {2} before its work was done")},
    {"{1} <acked it> anyway {2}", later("{1} returned 2xx anyway {2}")},
    // A job's timeline.
    {"<acked it>", later("returned 2xx")},
    {"the <ack> was lost", later("the 2xx response was lost")},
    {"received the <ack>, so the message is done", later("received the 2xx response")},
    {"the acknowledgment settled nothing", later("the 2xx response came too late to count")},
    {"put it back into its queue", later("its retry was due")},
    {"took it back after the last <attempt>", later("had no retry left")},
    {"dropped it, because there is no <dead letters>", later("gave up on it")},
    {"dead-lettered it", later("gave up on it, and listed it as failed")},
    {"had it moved out of its dead-letter queue", later("was asked to redeliver it")},
};

// The same for the requests of a producer. These rows come first.
constexpr std::pair<std::string_view, std::string_view> kRequestPhrases[] = {
    {"delivery {2} of {1}", later("attempt {2} at the request of {1}")},
    {"its delivery was lost {1}", later("its request was lost {1}")},
    {"the delivery of {1} was lost {2}", later("the request of {1} was lost {2}")},
    {"the delivery was lost", later("the request was lost")},
    {"{1} delivered the {2} copy {3}", later("{1} sent the {2} request {3}")},
};

PartId holder_of_entry(const Board& board, const Entry& entry) {
  return entry.message == kNoMessage ? entry.part : board.queues[index(entry.queue)].broker;
}

class FailedSend {
 public:
  FailedSend(StoryDraft& draft, const Chronicle& chronicle, const DeliveryTrack& delivery)
      : draft_(draft),
        chronicle_(chronicle),
        delivery_(delivery),
        failed_(delivery[What::send_failed]),
        sender_(broker_words(chronicle.board(), chronicle[delivery[What::sent]].part)) {}

  void say() {
    draft_.mention(failed_);
    const EntryId sent = delivery_[What::sent], end = failed_ == kNoEntry ? delivery_.given_back() : failed_;
    if (const EntryId crash = chronicle_.last_event(What::crashed, chronicle_[sent].part, sent, end);
        crash != kNoEntry && !came_first(What::acknowledgment_lost) && !came_first(What::delivery_lost)) {
      draft_.say("{1} crashed {2} before it had saved a response", {sender_, at_time(crash)});
      return;
    }
    switch (SendFailure{chronicle_[failed_].detail}) {
      case SendFailure::refused:
        return say_unreachable();
      case SendFailure::reset:
        return say_reset();
      case SendFailure::error:
        return say_error();
      case SendFailure::timeout:
        return say_overdue();
    }
  }

 private:
  [[nodiscard]] bool came_first(What what) const { return delivery_.has(what) && delivery_[what] < failed_; }

  // Replicas share one name, so that retries which fail alike are counted together.
  [[nodiscard]] const std::string& endpoint() const {
    return chronicle_.board().parts[index(endpoint_id())].drafted;
  }

  [[nodiscard]] PartId endpoint_id() const { return consumer_of(chronicle_, delivery_); }

  void say_unreachable() {
    const EntryId sent = delivery_[What::sent];
    const EntryId lost = chronicle_.last_event(What::connection_lost, endpoint_id(), kNoEntry, sent);
    const EntryId crash = chronicle_.last_event(What::crashed, endpoint_id(), kNoEntry, sent);
    const EntryId root = crash > lost ? crash : root_of_disconnect(chronicle_, lost);
    if (root == crash && crash != kNoEntry) {
      draft_.say("{1} had crashed {2} and was unreachable {3}",
                 {endpoint(), at_time(root), at_time(failed_)});
    } else {
      draft_.say("{1} could not connect to {2} {3}", {sender_, endpoint(), at_time(failed_)}).mention(root);
    }
  }

  // Returns false if neither the request nor its response was lost.
  bool say_lost_message() {
    if (came_first(What::acknowledgment_lost)) {
      draft_.say("its 2xx response was lost {1}", {at_time(delivery_[What::acknowledgment_lost])});
    } else if (came_first(What::delivery_lost)) {
      draft_.say(phrase_at(chronicle_.board(), chronicle_[delivery_[What::sent]],
                           later("its delivery was lost {1}")),
                 {at_time(delivery_[What::delivery_lost])});
    }
    return came_first(What::acknowledgment_lost) || came_first(What::delivery_lost);
  }

  void say_reset() {
    if (say_lost_message()) return;
    const EntryId root = root_of_disconnect(chronicle_, chronicle_[failed_].cause);
    if (chronicle_[root].what == What::crashed && chronicle_.part_of(root).role == Role::consumer)
      return say_crash_during(draft_, chronicle_, delivery_, root);
    draft_.say("its connection was reset {1} before a response arrived", {at_time(root)});
  }

  void say_error() {
    if (const EntryId killed = chronicle_.timeout_of(delivery_); killed != kNoEntry) {
      say_timeout(draft_, chronicle_, delivery_);
      draft_.extend("{1}, so {2} got a 5xx", {sender_});
      return;
    }
    const EntryId failure = delivery_[What::failed];
    say_why_failed(draft_, chronicle_, delivery_);
    draft_.extend(OnFailure{chronicle_[failure].detail} == OnFailure::refuse
                      ? later("{1}, so {2} got a 4xx {3}")
                      : later("{1}, so {2} got a 5xx {3}"),
                  {sender_, at_time(failed_)});
  }

  void say_overdue() {
    if (!say_lost_message()) {
      if (came_first(What::attempt_stopped)) {
        say_stop(draft_, chronicle_, delivery_);
      } else if (came_first(What::failed)) {
        say_why_failed(draft_, chronicle_, delivery_);
        draft_.extend("{1}, and no response reached {2} in time", {sender_});
        return say_because(draft_, chronicle_, stall());
      } else {
        return say_too_slow();
      }
    }
    draft_.extend("{1}, so {2} timed out {3}", {sender_, at_time(failed_)});
  }

  void say_too_slow() {
    draft_.say("{1} timed out {2}", {sender_, at_time(failed_)});
    EntryId trouble = kNoEntry;
    if (came_first(What::acknowledged)) {
      draft_.extend("{1} before its 2xx response arrived");
    } else if (came_first(What::attempt_ended)) {
      draft_.extend("{1}, because its handler never responds");
    } else if (came_first(What::attempt_started)) {
      draft_.extend("{1} while its handler was still running");
      trouble = trouble_behind(chronicle_, failed_);
    } else if (came_first(What::received) && !came_first(What::discarded)) {
      draft_.extend("{1} while the request waited for a free worker");
    } else {
      draft_.extend("{1} before {2} had the request", {endpoint()});
    }
    say_because(draft_, chronicle_, trouble == kNoEntry ? stall() : trouble);
  }

  // The trace does not say when a silent link carries data again, but the request shows that it did not.
  [[nodiscard]] EntryId stall() const {
    const EntryId stall = chronicle_.stall_during(endpoint_id(), delivery_[What::sent], failed_);
    if (stall != kNoEntry || came_first(What::received) || came_first(What::discarded)) return stall;
    return chronicle_.last_event(What::link_silent, endpoint_id(), kNoEntry, failed_);
  }

  StoryDraft& draft_;
  const Chronicle& chronicle_;
  const DeliveryTrack& delivery_;
  EntryId failed_;
  std::string sender_;
};

}  // namespace

bool is_webhook_part(const Board& board, PartId part) {
  if (part == kNoPart) return false;
  const Part& own = board.parts[index(part)];
  if (own.role != Role::consumer) return own.queue_kind != nullptr && own.queue_kind->is_sender;
  return std::ranges::all_of(own.input_links(), [&](LinkId link) {
    return is_webhook_part(board, board.links[index(link)].server);
  });
}

bool is_webhook_entry(const Board& board, const Entry& entry) {
  const bool is_of_message = entry.part != kNoPart && board.parts[index(entry.part)].role == Role::consumer;
  return is_webhook_part(board, is_of_message ? holder_of_entry(board, entry) : entry.part);
}

std::string_view phrase_at(const Board& board, const Entry& entry, std::string_view english) {
  return is_webhook_entry(board, entry) ? phrase_at(board, holder_of_entry(board, entry), english) : english;
}

std::string_view phrase_at(const Board& board, PartId part, std::string_view english) {
  if (!is_webhook_part(board, part)) return english;
  for (const auto& [of_broker, of_request] : kRequestPhrases) {
    if (of_broker == english && board.parts[index(part)].sends_requests()) return of_request;
  }
  for (const auto& [of_broker, of_webhook] : kWebhookPhrases) {
    if (of_broker == english) return of_webhook;
  }
  return english;
}

void say_failed_send(StoryDraft& draft, const Chronicle& chronicle, const DeliveryTrack& delivery) {
  FailedSend(draft, chronicle, delivery).say();
}

std::string_view send_failure_words(const Entry& failed) {
  switch (SendFailure{failed.detail}) {
    case SendFailure::timeout:
      return later("timed out without a response");
    case SendFailure::error:
      return later("got an error response");
    case SendFailure::refused:
      return later("could not connect to the endpoint");
    case SendFailure::reset:
      break;
  }
  return later("lost the connection before a response arrived");
}

}  // namespace ackboard
