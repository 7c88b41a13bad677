// RabbitMQ: there is no clock for a message. What a connection carried comes back when it ends, and a channel
// that holds a message for too long is closed.
#include <algorithm>

#include "sim/parts/broker_run.hpp"
#include "sim/queues/queue_kind.hpp"

namespace ackboard {
namespace {

void on_acknowledgment_by_connection(Broker& broker, DeliveryId delivery, EntryId cause) {
  const DeliveryRow& row = broker.delivery_row(delivery);
  if (row.broker_side == BrokerSide::unsettled) return broker.settle(delivery, cause);
  broker.note(What::settled_nothing, row.message, row.number, cause);
}

constexpr Duration kTick = 60s;  // of each channel, from the first delivery while nothing was unsettled

// The moments are not those of one clock, so the earliest is looked for whenever one has passed.
void watch_channels(Broker& broker, Time earliest) {
  BrokerState& state = broker.state();
  const auto moment = static_cast<std::uint64_t>(earliest.time_since_epoch().count());
  if (state.lease_timer != kNone && state.lease_timer_for <= moment) return;
  EventQueue<Event>& queue = broker.simulation().state().queue;
  if (state.lease_timer != kNone) queue.cancel(state.lease_timer);
  state.lease_timer_for = moment;
  state.lease_timer = queue.push(earliest, {.part = broker.id(), .signal = Signal::lease_check});
}

// Measured on RabbitMQ 3.10.8: a channel is closed at the first tick at which a delivery of it is unsettled
// for as long as the timeout. A quorum queue that cancels the consumer instead, from RabbitMQ 4.3, sets a
// timer for the exact deadline (rabbit_fifo.erl).
void watch_delivery(Broker& broker, DeliveryId delivery) {
  const Duration timeout = broker.params().ack_timeout;
  if (timeout == kEndless || !broker.may_hold_for_long()) return;
  DeliveryRow& row = broker.delivery_row(delivery);
  LinkRow& link = broker.link_row(row.link);
  const Time now = broker.simulation().now();
  if (link.outstanding == 0) link.ticks_from = now;
  const Duration age = now - link.ticks_from + timeout;
  row.lease_end = broker.params().ack_timeout_cancels
                      ? later(now, timeout)
                      : later(link.ticks_from, (age + kTick - 1ns) / kTick * kTick);
  watch_channels(broker, row.lease_end);
}

// A client reopens a closed channel. A cancelled consumer keeps its channel, and receives nothing more unless
// it subscribes again.
bool comes_back_after_timeout(Broker& broker, LinkId link) {
  const Simulation& simulation = broker.simulation();
  return !broker.params().ack_timeout_cancels ||
         simulation.params<ConsumerParams>(simulation.board().links[index(link)].client).resubscribes;
}

void close_overdue_channels(Broker& broker) {
  BrokerState& state = broker.state();
  state.lease_timer = kNone;
  if (!broker.is_up()) return;  // all of them come back with its restart
  Time earliest = kNever;
  for (std::uint32_t at = state.oldest; at != kNone;) {
    const DeliveryRow& row = broker.delivery_row(DeliveryId{at});
    if (row.lease_end > broker.simulation().now()) {
      earliest = std::min(earliest, row.lease_end);
      at = row.next;
      continue;
    }
    if (!broker.params().counts_given_back) broker.spare_deliveries_of(row.link, row.session);
    broker.simulation().close_connection(row.link, broker.message_row(row.message).entry,
                                         comes_back_after_timeout(broker, row.link));
    at = state.oldest;  // all that the channel held is out of the list
    earliest = kNever;
  }
  if (earliest != kNever) watch_channels(broker, earliest);
}

// On RabbitMQ 3.10.8, a requeue races with the other connections that close at that moment. Each one that
// loses costs a delivery attempt. The simulated broker sees them all first (docs/fidelity.md).
bool is_another_closing_now(Broker& broker) {
  const Simulation& simulation = broker.simulation();
  bool is_closing = false;
  if (simulation.instant_is_over()) return false;
  simulation.state().queue.for_each([&](Time at, std::uint64_t, const Event& event) {
    if (at != simulation.now() || event.signal != Signal::connection_closed || event.part != broker.id())
      return;
    is_closing = is_closing || simulation.board().links[index(event.link)].talk == Talk::consuming;
  });
  return is_closing;
}

}  // namespace

extern const QueueKind connection_queue;
const QueueKind connection_queue{
    .name = "connection",
    .no_lease =
        "does nothing on a connection broker, which has no leases; it needs \"redelivery\": \"lease\"",
    .confirms_unrouted = true,
    .keeps_expired = true,
    .on_sent = watch_delivery,
    .on_acknowledgment = on_acknowledgment_by_connection,
    .on_event = [](Broker& broker, const Event&) { close_overdue_channels(broker); },
    .on_client =
        [](Broker& broker, const Event& event, bool up, EntryId cause) {
          if (!up) broker.return_deliveries_of(event.link, event.session, cause);
          if (!up && is_another_closing_now(broker)) return broker.dispatch_soon();
          broker.dispatch();
        },
    // The connections that the crash ended are known to be gone now.
    .on_restart = [](Broker& broker, EntryId cause) { broker.return_all_deliveries(cause); },
};

}  // namespace ackboard
