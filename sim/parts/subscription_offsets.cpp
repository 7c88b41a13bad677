// How a consumer shares a topic with others: it commits positions, and gives partitions up when the group
// divides them anew.
#include "sim/parts/broker.hpp"
#include "sim/parts/subscription.hpp"

namespace ackboard {

template <class Which>
void Subscription::drop_from_buffer(EntryId cause, Which which) {
  take_from_buffer([&](std::uint32_t delivery) { return is_own(delivery) && which(message_of(delivery)); },
                   [&](std::uint32_t delivery) {
                     drop(delivery, cause);
                     tell_broker(delivery, AcknowledgmentAux::frees_place, cause);
                   });
}

PositionRow& Subscription::position_of(std::uint32_t delivery) {
  const MessageRow& message = message_of(delivery);
  return simulation_.state().positions[link_.first_position + message.partition];
}

std::span<PositionRow> Subscription::positions() {
  const std::size_t partitions = simulation_.board().queues[index(link_.queue)].partitions;
  return std::span(simulation_.state().positions).subspan(link_.first_position, partitions);
}

// It must ask for more in time. Where the client library acknowledges, it does so for all that it hands out.
void Subscription::begin_poll(std::uint32_t attempt, DeliveryId first) {
  row_at(attempt).poll_timer = simulation_.schedule(
      params_.poll_timeout,
      {.part = part_id_, .signal = Signal::poll_overdue, .link = link_id_, .subject = attempt});
  if (!settings().auto_ack) return;
  std::uint32_t at = static_cast<std::uint32_t>(first);
  do {
    DeliveryRow& row = delivery_row(at);
    row.entry = simulation_.note_of(What::acknowledged, part_id_, at, row.entry);
    keep_position(at, row.entry);
    at = settings().batch > 1 ? row.next_buffered : kNone;
  } while (at != kNone);
}

void Subscription::keep_position(std::uint32_t delivery, EntryId entry) {
  if (settings().commits == Commits::own_offset) return store_position(delivery, entry);
  delivery_row(delivery).entry = entry;
  advance_watermark(delivery, InBatch::acknowledged);
}

// Stores the last acknowledged offset that no open message precedes. A client tracks the offsets that it has
// fetched and not committed; here, the broker's list of unsettled deliveries stands for that table.
void Subscription::advance_watermark(std::uint32_t delivery, InBatch outcome) {
  delivery_row(delivery).in_batch = outcome;
  const MessageRow& own = message_of(delivery);
  for (const AttemptRow& row : workers()) {
    if (!row.is_active() || row.acknowledged || row.delivery == delivery || !is_own(row.delivery)) continue;
    const MessageRow& running = message_of(row.delivery);
    if (running.partition == own.partition && running.place < own.place &&
        delivery_row(row.delivery).broker_side == BrokerSide::unsettled)
      return;  // a shortcut: this earlier message holds the offset back
  }
  const auto for_each_fetched = [&](auto visit) {
    std::uint32_t at = simulation_.part_state<BrokerState>(link_.server).oldest;
    for (; at != kNone; at = delivery_row(at).next) {
      const MessageRow& message = message_of(at);
      if (message.queue == own.queue && message.partition == own.partition) visit(at, message.place);
    }
  };
  ReadySet& unread =
      simulation_.state().ready[simulation_.board().queues[index(own.queue)].first_partition + own.partition];
  std::uint32_t lowest_open = unread.empty() ? kNone : unread.first(), last = kNone;
  for_each_fetched([&](std::uint32_t at, std::uint32_t place) {
    if (delivery_row(at).in_batch < InBatch::acknowledged) lowest_open = std::min(lowest_open, place);
  });
  for_each_fetched([&](std::uint32_t at, std::uint32_t place) {
    if (place < lowest_open && delivery_row(at).in_batch == InBatch::acknowledged &&
        (last == kNone || place > message_of(last).place))
      last = at;
  });
  if (last != kNone && last != position_of(last).delivery) store_position(last, delivery_row(last).entry);
}

// The position behind that record: it stands for all before it, handled or not.
void Subscription::store_position(std::uint32_t delivery, EntryId entry) {
  PositionRow& position = position_of(delivery);
  position.delivery = delivery;
  position.entry = entry;
  position.is_due = true;
  connection().last_kept = delivery;
  delivery_row(delivery).entry = entry;
  if (settings().commit_every) return schedule_commit();
  if (++connection().kept >= settings().ack_every && !state_.settles_batch) commit_positions();
}

// The client library commits by itself, whatever the handler does.
void Subscription::schedule_commit() {
  if (connection().commit_pending) return;
  connection().commit_pending = true;
  const Duration age = simulation_.now() - kStart;
  const Duration left = *settings().commit_every - age % *settings().commit_every;
  simulation_.schedule(
      left, {.part = part_id_, .signal = Signal::commit_due, .link = link_id_, .number = process()});
}

// It reads when a worker is free, and learns that there is nothing left when a fetch comes back empty.
void Subscription::await_more() {
  constexpr Duration kEmptyFetch = 500ms;  // Kafka: fetch.max.wait.ms
  simulation_.schedule(kEmptyFetch,
                       {.part = part_id_,
                        .signal = Signal::commit_due,
                        .link = link_id_,
                        .subject = static_cast<std::uint32_t>(delivery_row(connection().last_kept).message),
                        .number = process()});
}

void Subscription::on_commit_due(const Event& event) {
  if (event.number != process()) return;
  if (settings().commit_every) {
    connection().commit_pending = false;
    return commit_positions();
  }
  const bool is_last =
      connection().kept > 0 && MessageId{event.subject} == delivery_row(connection().last_kept).message;
  if (is_last && is_idle()) commit_positions();
}

void Subscription::commit_positions() {
  connection().kept = 0;
  if (!connection().client_up) return;  // as soon as it is connected again
  for (PositionRow& position : positions()) {
    if (!position.is_due) continue;
    position.is_due = false;
    const DeliveryRow& delivery = delivery_row(position.delivery);
    const Event event{.signal = Signal::acknowledgment_arrives,
                      .aux = static_cast<std::uint8_t>(AcknowledgmentAux::keeps_place),
                      .link = link_id_,
                      .session = connection().client_session,
                      .subject = position.delivery};
    // Each connection over which it is sent once more is a moment of its own, or one fault would lose all of
    // them.
    EntryId entry = position.entry;
    simulation_.send(Crossing::acknowledgment, event, entry, [&] {
      Passage passage = simulation_.passage_of(delivery);
      passage.request = request_of(event.session, delivery);
      return passage;
    });
  }
}

// What was on its way may be lost, so all is said once more.
void Subscription::on_topic_connected() {
  for (PositionRow& position : positions()) position.is_due = position.delivery != kNone;
  commit_positions();
  if (connection().gives_up) give_up_partitions();
}

// What has not begun is dropped, and read by whoever is next; what runs is finished.
bool Subscription::on_partitions_move(const Event& event) {
  if (event.number != process()) return false;
  const State& state = simulation_.state();
  const std::uint32_t first = simulation_.board().queues[index(link_.queue)].first_partition;
  const bool is_in = state.members[index(link_id_)].is_in;
  drop_from_buffer(event.cause, [&](const MessageRow& message) {
    return !is_in || state.partitions[first + message.partition].moves;
  });
  begin_to_give_up(event.cause);
  return true;
}

void Subscription::begin_to_give_up(EntryId cause) {
  if (!std::exchange(connection().gives_up, true)) ++state_.links_giving_up;
  connection().gives_up_for = cause;
}

void Subscription::give_up_partitions() {
  for (const AttemptRow& row : workers()) {
    if ((row.is_active() || row.batch != kNone) && is_own(row.delivery)) return;
  }
  if (!connection().client_up) return;  // as soon as it is connected again
  if (settings().commit_every) commit_positions();
  connection().gives_up = false;
  --state_.links_giving_up;
  for (PositionRow& position : positions()) position = {};
  tell_group(MemberNews::ready, connection().gives_up_for);
}

// Its heartbeats come all the same, for another thread sends them; but whoever does not ask for more for so
// long is taken for stuck.
void Subscription::on_poll_overdue(const Event& event) {
  AttemptRow& row = row_at(event.subject);
  row.poll_timer = kNone;
  const EntryId late =
      simulation_.note(What::polled_late, part_id_, kNoJob, kNoMessage, 0, row.entry, link_detail(link_id_));
  tell_group(MemberNews::leaves, late);
  drop_from_buffer(late, [](const MessageRow&) { return true; });
  begin_to_give_up(late);
}

void Subscription::tell_group(MemberNews news, EntryId cause) {
  simulation_.send_group_news({.part = link_.server,
                               .signal = Signal::member_news,
                               .aux = static_cast<std::uint8_t>(news),
                               .link = link_id_,
                               .number = process(),
                               .cause = cause});
}

// Another handler failed at that record or an earlier one, and the consumer has gone back since: this one
// comes again, or has come. To go back once more would be to wait for what nobody sends.
bool Subscription::is_read_again(std::uint32_t delivery) {
  const DeliveryRow& row = delivery_row(delivery);
  if (row.broker_side == BrokerSide::returned) return true;
  const RowLog<MessageRow>& messages = simulation_.state().messages;
  const MessageId awaited = position_of(delivery).awaited;
  return awaited != kNoMessage && messages[index(awaited)].place <= messages[index(row.message)].place;
}

// There is no negative acknowledgment: it goes back to the record that failed, and reads all from there on
// again.
void Subscription::seek_back(AttemptRow& row) {
  if (is_read_again(row.delivery)) return;
  const MessageRow& failed = message_of(row.delivery);
  position_of(row.delivery).awaited = delivery_row(row.delivery).message;
  drop_from_buffer(row.entry, [&](const MessageRow& message) {
    return message.partition == failed.partition && message.place > failed.place;
  });
  if (!connection().client_up) return;  // it reads on from there when it is connected again
  row.holds_place = false;
  tell_broker(row.delivery, AcknowledgmentAux::gives_back, row.entry);
}

// What was fetched before it went back is not what it waits for.
bool Subscription::is_awaited(std::uint32_t delivery) {
  PositionRow& position = position_of(delivery);
  if (position.awaited == kNoMessage) return true;
  const bool is_gone =
      simulation_.state().messages[index(position.awaited)].state == MessageState::dropped;  // deleted by age
  if (!is_gone && position.awaited != delivery_row(delivery).message) return false;
  position.awaited = kNoMessage;
  return true;
}

}  // namespace ackboard
