// How a consumer settles its deliveries, and gives them back.
#include "sim/parts/consumer.hpp"

namespace ackboard {

bool Consumer::is_connected(const AttemptRow& row) {
  const LinkRow& link = link_row();
  return link.client_up && (link_.has_positions || delivery_row(row.delivery).session == link.client_session);
}

void Consumer::acknowledge(AttemptRow& row, bool ends) {
  row.acknowledged = true;
  if (row.batch != kNone) {
    delivery_row(row.delivery).in_batch = InBatch::to_acknowledge;
    return void(note(What::marked, row));
  }
  note(What::acknowledged, row);
  if (link_.has_positions) return keep_position(row.delivery, row.entry);
  if (!is_connected(row)) return void(note(What::settled_nothing, row));  // its connection is gone
  if (params_.ack_every > 1 && !state_.settles_batch) return acknowledge_later(row);
  const bool keeps_place = !ends && link_.is_read;
  if (!keeps_place) row.holds_place = false;
  const auto aux = keeps_place ? AcknowledgmentAux::keeps_place : AcknowledgmentAux::settles;
  const Sent sent = send_acknowledgment(row.delivery, aux, row.entry);
  if (sent == Sent::lost && ends && link_.is_read)
    tell_broker(row.delivery, AcknowledgmentAux::lost, row.entry);
}

Sent Consumer::send_acknowledgment(std::uint32_t id, AcknowledgmentAux aux, EntryId& entry) {
  const DeliveryRow& delivery = delivery_row(id);
  const Event event{.signal = Signal::acknowledgment_arrives,
                    .aux = static_cast<std::uint8_t>(aux),
                    .link = link_id_,
                    .session = delivery.session,
                    .subject = id};
  return simulation_.send(Crossing::acknowledgment, event, entry,
                          [&] { return simulation_.passage_of(delivery); });
}

// With the next ones, in one acknowledgment for all; or when there is nothing else to do.
void Consumer::acknowledge_later(const AttemptRow& row) {
  delivery_row(row.delivery).entry = row.entry;
  delivery_row(row.delivery).in_batch = InBatch::to_acknowledge;
  state_.last_kept = row.delivery;
  if (++state_.kept >= params_.ack_every) acknowledge_kept();
}

void Consumer::acknowledge_kept() {
  state_.kept = 0;
  DeliveryRow& last = delivery_row(state_.last_kept);
  if (link_row().client_up && last.session == link_row().client_session)
    send_acknowledgment(state_.last_kept, AcknowledgmentAux::settles_all, last.entry);
}

// Who is to give partitions up still has that to do: a client that does not commit by itself does not do so
// for that either.
bool Consumer::is_idle() {
  if (state_.first_buffered != kNone || state_.gives_up) return false;
  for (std::uint32_t at = part_.first_worker; at < part_.first_worker + part_.workers; ++at) {
    if (row_at(at).running) return false;
  }
  return true;
}

void Consumer::schedule_renewal() {
  if (state_.renewal_pending) return;
  state_.renewal_pending = true;
  simulation_.schedule(*params_.renew_every,
                       {.part = part_id_, .signal = Signal::renewal_due, .number = process()});
}

// Another thread of the client asks for more time as long as there is something to ask it for.
void Consumer::on_renewal_due(const Event& event) {
  if (event.number != process()) return;
  state_.renewal_pending = false;
  bool holds_some = state_.first_buffered != kNone;
  const auto renew = [this](std::uint32_t delivery) {
    const DeliveryRow& row = delivery_row(delivery);
    if (link_row().client_up && row.session == link_row().client_session)
      tell_broker(delivery, AcknowledgmentAux::renews, row.entry);
  };
  for (std::uint32_t at = part_.first_worker; at < part_.first_worker + part_.workers; ++at) {
    const AttemptRow& row = row_at(at);
    if (!row.running) continue;
    holds_some = true;
    if (!row.acknowledged) renew(row.delivery);
    const bool has_more = row.batch != kNone && params_.renews == Renews::held;
    for (std::uint32_t next = has_more ? delivery_row(row.delivery).next_buffered : kNone; next != kNone;
         next = delivery_row(next).next_buffered)
      renew(next);
  }
  for (std::uint32_t at = state_.first_buffered; at != kNone && params_.renews == Renews::held;
       at = delivery_row(at).next_buffered)
    renew(at);
  if (holds_some) schedule_renewal();
}

// A consumer that reads does so when a worker is free: a delivery keeps its place in the prefetch until its
// handler has ended, acknowledged early or not, also where that connection is gone. To one that is pushed to,
// a delivery that was not acknowledged stays unsettled as long as its connection lives.
void Consumer::free_place(AttemptRow& row) {
  if (link_.is_read && link_row().client_up)
    tell_broker(row.delivery, AcknowledgmentAux::frees_place, row.entry);
}

void Consumer::give_back(AttemptRow& row, AcknowledgmentAux how) {
  if (link_.has_positions && how == AcknowledgmentAux::gives_back) return seek_back(row);
  if (!is_connected(row)) return;
  row.holds_place = false;
  tell_broker(row.delivery, how, row.entry);
}

void Consumer::tell_broker(std::uint32_t delivery, AcknowledgmentAux aux, EntryId cause) {
  simulation_.tell_server({.signal = Signal::acknowledgment_arrives,
                           .aux = static_cast<std::uint8_t>(aux),
                           .link = link_id_,
                           .session = link_row().client_session,
                           .subject = delivery,
                           .cause = cause});
}

}  // namespace ackboard
