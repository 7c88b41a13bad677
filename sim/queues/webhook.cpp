// An HTTP sender, such as Stripe or GitHub. It sends each event whether or not the endpoint is up, and
// retries on its own schedule. A failed delivery stays unsettled, with `is_delayed`, until its retry is due.
#include <algorithm>

#include "sim/param.hpp"
#include "sim/parts/broker_run.hpp"
#include "sim/parts/users_run.hpp"
#include "sim/queues/queue_kind.hpp"

namespace ackboard {
namespace {

void set_sender_timer(Broker& broker, DeliveryId delivery, Duration after, Signal signal,
                      SendFailure why = SendFailure::timeout) {
  broker.delivery_row(delivery).timer =
      broker.simulation().schedule(after, {.part = broker.id(),
                                           .signal = signal,
                                           .aux = static_cast<std::uint8_t>(why),
                                           .subject = static_cast<std::uint32_t>(delivery)});
}

// Stops waiting for the delivery's response. Returns false if the sender had stopped before.
bool stop_waiting(Broker& broker, DeliveryId delivery) {
  DeliveryRow& row = broker.delivery_row(delivery);
  if (row.broker_side != BrokerSide::unsettled || row.is_delayed) return false;
  if (row.timer != kNone) broker.simulation().state().queue.cancel(row.timer);
  row.timer = kNone;
  return true;
}

void await_response(Broker& broker, DeliveryId delivery) {
  const LinkId link = broker.delivery_row(delivery).link;
  const Duration timeout = broker.params().response_timeout;
  if (broker.requester() != kNoPart)
    broker.delivery_row(delivery).lease_end = later(broker.simulation().now(), timeout);
  if (timeout == kEndless && broker.link_row(link).server_up) return;
  if (broker.link_row(link).server_up)
    return set_sender_timer(broker, delivery, timeout, Signal::response_overdue);
  const Duration round_trip = broker.simulation().board().links[index(link)].round_trip;
  set_sender_timer(broker, delivery, std::min(round_trip, timeout), Signal::response_overdue,
                   SendFailure::refused);
}

// A producer repeats its request when the timeout of the last one is over, even if that has failed earlier.
void repeat_request(Broker& broker, DeliveryId delivery) {
  DeliveryRow& row = broker.delivery_row(delivery);
  const MessageRow& message = broker.message_row(row.message);
  if (message.deliveries < broker.params().tries) {
    row.is_delayed = true;
    return set_sender_timer(broker, delivery, row.lease_end - broker.simulation().now(), Signal::retry_due);
  }
  const EntryId failed = message.entry;
  broker.give_back(row.message, broker.take_back(delivery, What::returned, failed));
  Users(broker.simulation(), broker.requester()).on_response(message.submission, false, failed);
}

void fail_attempt(Broker& broker, DeliveryId delivery, SendFailure why, EntryId cause) {
  if (!stop_waiting(broker, delivery)) return;
  DeliveryRow& row = broker.delivery_row(delivery);
  MessageRow& message = broker.message_row(row.message);
  message.entry =
      broker.simulation().note_of(What::send_failed, broker.id(), static_cast<std::uint32_t>(delivery), cause,
                                  static_cast<std::uint8_t>(why), broker.progress_of(delivery));
  if (broker.requester() != kNoPart) return repeat_request(broker, delivery);
  const SharedList<Duration>& schedule = broker.params().retry_schedule;
  const std::size_t attempts = message.deliveries - message.spared;
  if (attempts > schedule.size())
    return broker.give_back(row.message, broker.take_back(delivery, What::returned, message.entry));
  row.is_delayed = true;
  set_sender_timer(broker, delivery, schedule[attempts - 1], Signal::retry_due);
}

void on_sender_timer(Broker& broker, const Event& event) {
  const DeliveryId delivery{event.subject};
  DeliveryRow& row = broker.delivery_row(delivery);
  row.timer = kNone;
  if (row.broker_side != BrokerSide::unsettled) return;  // a crash has lost the event
  const EntryId last = broker.message_row(row.message).entry;
  if (event.signal == Signal::response_overdue) {
    fail_attempt(broker, delivery, SendFailure{event.aux}, last);
  } else {
    broker.give_back(row.message, broker.take_back(delivery, What::returned, last));
  }
  broker.dispatch_after_this_instant();
}

void on_response(Broker& broker, DeliveryId delivery, EntryId cause) {
  const DeliveryRow& row = broker.delivery_row(delivery);
  if (!stop_waiting(broker, delivery))
    return void(broker.note(What::settled_nothing, row.message, row.number, cause));
  const SubmissionId submission = broker.message_row(row.message).submission;
  broker.settle(delivery, cause);
  if (broker.requester() != kNoPart)
    Users(broker.simulation(), broker.requester()).on_response(submission, true, cause);
}

// A closed connection fails the requests that it carried.
void on_endpoint(Broker& broker, const Event& event, bool up, EntryId cause) {
  for (std::uint32_t at = up ? kNone : broker.state().oldest; at != kNone;) {
    const DeliveryId delivery{at};
    const DeliveryRow& row = broker.delivery_row(delivery);
    at = row.next;
    if (row.link == event.link && row.session == event.session)
      fail_attempt(broker, delivery, SendFailure::reset, cause);
  }
  broker.dispatch();
}

// A restarted sender waits until its links are up again, so that it wastes no attempt on a running endpoint.
void on_sender_restart(Broker& broker, EntryId /*cause*/) {
  Duration longest{};
  const Board& board = broker.simulation().board();
  for (const LinkId link : board.parts[index(broker.id())].links)
    longest = std::max(longest, board.links[index(link)].one_way);
  broker.dispatch_soon(longest + 1ns);
}

Sentence needs_a_sender(const Board& board, std::size_t part) {
  return board.parts[part].queue_kind->is_sender ? "" : "does nothing: it needs \"redelivery\": \"webhook\"";
}

Sentence schedules_no_retry(const Board& board, std::size_t part) {
  const auto& params = board.params<BrokerParams>(PartId{static_cast<std::uint16_t>(part)});
  return params.deletes_at_read && params.returns_after == 0s ? Sentence{} : needs_a_sender(board, part);
}

void add_webhook_params(std::vector<ParamSpec>& all) {
  all.push_back(param<BrokerParams, &BrokerParams::response_timeout>(
      {.name = "response_timeout",
       .type = ParamType::duration,
       .standard = BrokerParams{}.response_timeout,
       .least = Duration{1ms},
       .most = kLongestDuration,
       .meaning = "Webhook sender: how long it waits for a response. A later 2xx does not count.",
       .source = "GitHub: 10 s",
       .in_vain = needs_a_sender}));
  all.push_back(param<BrokerParams, &BrokerParams::retry_schedule>(
      {.name = "retry_schedule",
       .type = ParamType::durations,
       .standard = SharedList<Duration>{},
       .least = Duration::zero(),
       .most = kLongestDuration,
       .meaning = "Webhook sender: the pause before each retry, counted from the failed attempt. After the "
                  "last retry, the event is dead-lettered or lost.",
       .source = "GitHub does not retry",
       .in_vain = schedules_no_retry}));
}

void check_endpoint(const Board& board, const Link& link, std::vector<PartKind::Complaint>& complaints) {
  const ClientSettings& endpoint = link.settings;
  const std::string& name = board.parts[index(link.client)].drafted;
  if (!link.protocol->loses_one_alone || link.protocol->needs_lease) {
    complaints.push_back({"redelivery",
                          {"is `webhook`, but the link to `{1}` uses `{2}`; a webhook needs http1 or http2",
                           {name, std::string(link.protocol->name)}}});
  }
  const char* setting = endpoint.batch > 1       ? "batch"
                        : endpoint.ack_every > 1 ? "ack_every"
                        : endpoint.prefetch      ? "prefetch"
                        : endpoint.auto_ack      ? "auto_ack"
                                                 : nullptr;
  if (setting == nullptr) return;
  complaints.push_back({"redelivery",
                        {"is `webhook`, so `{1}` cannot set `{2}`: each event is a request of its own, and "
                         "the step `ack` responds to it",
                         {name, setting}}});
}

void check_sender(const Board& board, PartId id, std::vector<PartKind::Complaint>& complaints) {
  if (board.params<BrokerParams>(id).states_tries)
    complaints.push_back(
        {"max_attempts", "does not apply to a webhook sender; list its retries in \"retry_schedule\""});
  for (const LinkId each : board.parts[index(id)].links) {
    const Link& link = board.links[index(each)];
    if (link.talk == Talk::consuming && link.first_replica == index(each))
      check_endpoint(board, link, complaints);
  }
}

// The sender is somebody else's machine. A search pauses a handler for long enough to meet the first retry.
void lay_out_sender(Board& board, PartId id) {
  Part& part = board.parts[index(id)];
  auto& params = std::any_cast<BrokerParams&>(part.params);
  params.price_micro_usd = params.price_micro_usd.value_or(0);
  if (!part.sends_requests())
    part.tries = params.tries = static_cast<std::int64_t>(params.retry_schedule.size()) + 1;
  if (params.response_timeout == kEndless) return;
  const Duration first_pause = params.retry_schedule.empty() ? 0s : params.retry_schedule.front();
  board.longest_hold = std::max(board.longest_hold, params.response_timeout + first_pause);
}

}  // namespace

extern const QueueKind webhook_queue;
const QueueKind webhook_queue{
    .name = "webhook",
    .no_lease = "does nothing on a webhook sender, which has no leases; it needs \"redelivery\": \"lease\"",
    .loses_one_alone = true,
    .is_sender = true,
    .add_params = add_webhook_params,
    .check = check_sender,
    .lay_out = lay_out_sender,
    .on_sent = await_response,
    .on_acknowledgment = on_response,
    .on_given_back = [](Broker& broker, DeliveryId delivery,
                        EntryId cause) { fail_attempt(broker, delivery, SendFailure::error, cause); },
    .on_event = on_sender_timer,
    .on_client = on_endpoint,
    .on_restart = on_sender_restart,
};

}  // namespace ackboard
