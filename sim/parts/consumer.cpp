#include "sim/parts/consumer.hpp"

#include <algorithm>

#include "sim/parts/broker.hpp"

namespace ackboard {

Consumer::Consumer(Simulation& simulation, PartId part)
    : simulation_(simulation),
      part_id_(part),
      part_(simulation.board().parts[index(part)]),
      link_id_(part_.links.front()),
      link_(simulation.board().links[index(link_id_)]),
      params_(simulation.params<ConsumerParams>(part)),
      state_(simulation.part_state<ConsumerState>(part)),
      asked_(simulation.asked_at(part)) {}

void Consumer::start() {
  state_ = {};
  state_.first_buffered = state_.last_buffered = state_.first_free = state_.last_kept = kNone;
  for (std::uint32_t i = part_.workers; i-- > 0;) {
    row_at(part_.first_worker + i).next_free = state_.first_free;
    state_.first_free = part_.first_worker + i;
  }
}

void Consumer::on_event(const Event& event) {
  switch (event.signal) {
    case Signal::delivery_arrives:
      return on_delivery(event);
    case Signal::batch_due:
      state_.batch_pending = false;
      return start_attempts();
    case Signal::answer_arrives:
      return on_answer(event);
    case Signal::confirm_arrives:
      return on_confirm(event);
    case Signal::pause_over:
      return on_pause_over(event.subject);
    case Signal::answer_overdue:
      row_at(event.subject).event = kNone;
      return ask_again(event.subject);
    case Signal::step_done:
      return on_step_done(event.subject);
    case Signal::renewal_due:
      return on_renewal_due(event);
    case Signal::partitions_move:
      return on_partitions_move(event);
    case Signal::commit_due:
      return on_commit_due(event);
    case Signal::poll_overdue:
      return on_poll_overdue(event);
    case Signal::heartbeats_overdue:
      return on_heartbeats_overdue(event);
    default:
      return;
  }
}

void Consumer::on_step_done(std::uint32_t attempt) {
  AttemptRow& row = row_at(attempt);
  row.event = kNone;
  if (complete_step(row, step_of(row), errand_of(row))) advance(attempt);
}

void Consumer::on_delivery(const Event& event) {
  DeliveryRow& row = delivery_row(event.subject);
  const JobId job = simulation_.state().messages[index(row.message)].job;
  if (!link_row().client_up || event.session != link_row().client_session)
    return drop(event.subject, event.cause);
  if (link_.has_positions && !is_awaited(event.subject)) {
    drop(event.subject, event.cause);
    return tell_broker(event.subject, AcknowledgmentAux::frees_place, event.cause);
  }
  row.client_side = ClientSide::buffered;
  row.entry = simulation_.note(What::received, part_id_, job, row.message, row.number, event.cause);
  buffer(event.subject);
  if (params_.renew_every) schedule_renewal();
  if (!takes_batches()) return start_attempts();
  // What is read at one instant comes as one batch.
  if (state_.batch_pending) return;
  state_.batch_pending = true;
  simulation_.schedule(Duration::zero(), {.part = part_id_, .signal = Signal::batch_due});
}

void Consumer::buffer(std::uint32_t delivery) {
  delivery_row(delivery).next_buffered = kNone;
  (state_.first_buffered == kNone ? state_.first_buffered
                                  : delivery_row(state_.last_buffered).next_buffered) = delivery;
  state_.last_buffered = delivery;
}

// An attempt that takes no time ends within start_attempt() and asks for the next: not from within, for
// thousands of repeats that the record stops may wait in the buffer.
void Consumer::start_attempts() {
  if (is_starting_) return;
  is_starting_ = true;
  if (takes_batches()) {
    for (std::uint32_t at = part_.first_worker; at < part_.first_worker + part_.workers; ++at)
      go_on_with_batch(row_at(at));
  }
  if (state_.gives_up) give_up_partitions();
  while (state_.first_buffered != kNone && state_.first_free != kNone && !state_.batch_pending &&
         !state_.gives_up) {
    const std::uint32_t attempt = state_.first_free;
    const DeliveryId delivery{state_.first_buffered};
    state_.first_free = row_at(attempt).next_free;
    if (takes_batches()) {
      take_batch(attempt);
    } else {
      state_.first_buffered = delivery_row(state_.first_buffered).next_buffered;
    }
    if (link_.has_positions) begin_poll(attempt, delivery);
    if (may_fall_silent()) fall_silent(attempt);
    start_attempt(attempt, delivery);
    if (takes_batches()) go_on_with_batch(row_at(attempt));
  }
  if (state_.kept > 0 && is_idle()) link_.has_positions ? await_more() : acknowledge_kept();
  is_starting_ = false;
}

// As many as wait, up to its size: a list of its own.
void Consumer::take_batch(std::uint32_t attempt) {
  row_at(attempt).batch = state_.first_buffered;
  std::uint32_t last = state_.first_buffered;
  for (std::int64_t size = 1; size < params_.batch && delivery_row(last).next_buffered != kNone; ++size)
    last = delivery_row(last).next_buffered;
  state_.first_buffered = delivery_row(last).next_buffered;
  delivery_row(last).next_buffered = kNone;
}

void Consumer::start_attempt(std::uint32_t attempt, DeliveryId delivery) {
  AttemptRow& row = row_at(attempt);
  const std::uint32_t batch = takes_batches() ? row.batch : kNone;
  const std::uint32_t poll_timer = row.poll_timer, silence_timer = row.silence_timer;
  row = {};
  row.batch = batch;
  row.poll_timer = poll_timer;
  row.silence_timer = silence_timer;
  row.acknowledged = params_.auto_ack;
  row.running = true;
  row.started = simulation_.now();
  row.delivery = static_cast<std::uint32_t>(delivery);
  row.number = ++simulation_.state().jobs[index(job_of(row))].attempts;
  row.entry = delivery_row(row.delivery).entry;
  delivery_row(row.delivery).client_side = ClientSide::running;
  note(What::attempt_started, row);
  advance(attempt);
}

void Consumer::end_attempt(AttemptRow& row) {
  note(What::attempt_ended, row);
  count_waste(row);
  DeliveryRow& delivery = delivery_row(row.delivery);
  delivery.client_side = ClientSide::done;
  if (row.batch != kNone) {
    delivery.entry = row.entry;
    delivery.in_batch = std::max(delivery.in_batch, InBatch::handled);
    row.running = false;  // its worker goes on with the batch
    return;
  }
  if (row.holds_place) free_place(row);
  free_worker(row);
  listen_again();
}

// While its only thread runs a handler nothing is sent, no heartbeat either; and only a connection broker
// counts those. It learns of what came of that when it uses the connection again.
void Consumer::fall_silent(std::uint32_t attempt) {
  LinkId first = kNoLink;
  Time noticed = kNever;
  for (const LinkId link : part_.links) {
    const Link& each = simulation_.board().links[index(link)];
    const LinkRow& row = simulation_.state().links[index(link)];
    const QueueKind* const queues = simulation_.board().parts[index(each.server)].queue_kind;
    if (queues == nullptr || !queues->lives_by_connections() || !row.client_up || !row.server_up) continue;
    const Time end = simulation_.silence_noticed_at(link, state_.last_sent);
    if (end >= noticed) continue;
    noticed = end;
    first = link;
  }
  if (first == kNoLink) return;
  row_at(attempt).silence_timer = simulation_.state().queue.push(
      noticed, {.part = part_id_, .signal = Signal::heartbeats_overdue, .link = first, .subject = attempt});
}

void Consumer::on_heartbeats_overdue(const Event& event) {
  AttemptRow& row = row_at(event.subject);
  row.silence_timer = kNone;
  LinkRow& link = simulation_.state().links[index(event.link)];
  if (link.client_up && link.server_up)
    link.lost = simulation_.close_connection(event.link, row.entry, false);
  fall_silent(event.subject);
}

// By its broker, which it does not know yet.
bool Consumer::is_given_up(LinkId link) {
  const LinkRow& row = simulation_.state().links[index(link)];
  return may_fall_silent() && row.client_up && !row.server_up && row.client_session == row.server_session;
}

void Consumer::listen_again() {
  if (!may_fall_silent()) return;
  state_.last_sent = simulation_.now();
  for (const LinkId link : part_.links) {
    const LinkRow& row = simulation_.state().links[index(link)];
    if (is_given_up(link)) simulation_.lose_connection(link, row.client_session, row.lost);
  }
}

// Handles one delivery after the other, and settles them when the last is handled.
void Consumer::go_on_with_batch(AttemptRow& row) {
  while (row.batch != kNone && !row.running) {
    const std::uint32_t next = delivery_row(row.delivery).next_buffered;
    if (next == kNone) return settle_batch(row, false);
    start_attempt(row_index(row), DeliveryId{next});
  }
}

// As a whole, or with a list of what failed. Each delivery is settled in the name of its attempt, which is
// over.
void Consumer::settle_batch(AttemptRow& row, bool has_failed) {
  const OnFailure on_failure = has_failed ? OnFailure{row.failure} : params_.on_failure;
  std::uint32_t at = row.batch;
  row.batch = kNone;
  state_.settles_batch = true;
  for (; at != kNone; at = delivery_row(at).next_buffered) {
    DeliveryRow& delivery = delivery_row(at);
    const bool gives_back = has_failed || delivery.in_batch == InBatch::to_give_back;
    row.delivery = at;
    row.entry = delivery.entry;
    row.acknowledged = false;
    row.holds_place = true;
    if (!gives_back && delivery.in_batch == InBatch::to_acknowledge) acknowledge(row, true);
    if (gives_back) settle_failed(row, on_failure);
    if (row.holds_place) free_place(row);
  }
  state_.settles_batch = false;
  if (link_.has_positions && !params_.commit_every) commit_positions();
  free_worker(row);
}

void Consumer::stop_attempt(AttemptRow& row, EntryId cause) {
  if (row.event != kNone) simulation_.state().queue.cancel(row.event);
  if (!simulation_.state().waiting.empty()) store().forget_waiting(row_index(row));
  if (row.open || waits_for_database(row)) roll_back(row);
  row.entry = cause;
  delivery_row(row.delivery).entry = note(What::attempt_stopped, row);
  count_waste(row);
  delivery_row(row.delivery).client_side = ClientSide::lost;
  free_worker(row);
}

void Consumer::free_worker(AttemptRow& row) {
  row.running = false;
  row.batch = kNone;
  for (std::uint32_t* timer : {&row.poll_timer, &row.silence_timer}) {
    if (*timer != kNone) simulation_.state().queue.cancel(*timer);
    *timer = kNone;
  }
  row.next_free = state_.first_free;
  state_.first_free = row_index(row);
}

// Handler time is wasted on a job that another attempt had applied.
void Consumer::count_waste(const AttemptRow& row) {
  if (row.applied_first || !simulation_.is_applied(job_of(row))) return;
  Duration& wasted = simulation_.state().counters.wasted_time;
  wasted = sum_of(wasted, simulation_.now() - row.started);
}

void Consumer::on_connection_up(LinkId link) {
  if (link == link_id_ && link_.has_positions) on_topic_connected();
  if (link != part_.store) return;
  for (std::uint32_t at = part_.first_worker; at < part_.first_worker + part_.workers; ++at) {
    AttemptRow& row = row_at(at);
    if (!row.running || !row.blocked) continue;
    row.blocked = false;
    ask(at);
  }
}

// That of a database takes its transactions with it; a call that went over it has no answer.
void Consumer::on_connection_lost(LinkId link, EntryId cause) {
  if (link == link_id_) {
    if (!link_.has_positions) state_.kept = 0;
    // The client of a topic connects again by itself, and nobody else learns of it.
    const bool stops = params_.on_connection_loss == OnConnectionLoss::stop && !link_.has_positions;
    if (stops) drop_what_it_holds(cause);
    return;
  }
  State& state = simulation_.state();
  const bool is_store =
      simulation_.board().parts[index(simulation_.board().links[index(link)].server)].role == Role::store;
  for (std::uint32_t at = part_.first_worker; at < part_.first_worker + part_.workers; ++at) {
    AttemptRow& row = row_at(at);
    const bool asks = row.running && row.call != kNone && state.calls[row.call].link == link;
    if (is_store && row.running && (asks || row.open || row.blocked)) {
      row.open = row.blocked = false;
      row.kept_by = cause;
      fail(row);
    } else if (asks) {
      state.queue.cancel(row.event);
      row.event = kNone;
      ask_again(at);
    }
  }
}

void Consumer::on_crash(EntryId cause) {
  drop_what_it_holds(cause);
  state_.renewal_pending = false;
  state_.kept = 0;
  if (!link_.has_positions) return;
  state_.commit_pending = state_.gives_up = false;
  for (PositionRow& position : positions()) position = {};
}

void Consumer::drop_what_it_holds(EntryId cause) {
  drop_buffered(state_.first_buffered, cause);
  state_.first_buffered = kNone;
  for (std::uint32_t at = part_.first_worker; at < part_.first_worker + part_.workers; ++at) {
    AttemptRow& row = row_at(at);
    if (row.batch != kNone) drop_buffered(delivery_row(row.delivery).next_buffered, cause);
    if (row.running) {
      stop_attempt(row, cause);
    } else if (row.batch != kNone) {
      free_worker(row);
    }
  }
}

void Consumer::drop_buffered(std::uint32_t first, EntryId cause) {
  for (std::uint32_t at = first; at != kNone; at = delivery_row(at).next_buffered) drop(at, cause);
}

void Consumer::drop(std::uint32_t delivery, EntryId cause) {
  DeliveryRow& row = delivery_row(delivery);
  row.client_side = ClientSide::lost;
  row.entry = simulation_.note_of(What::discarded, part_id_, delivery, cause);
}

std::uint32_t Consumer::held() {
  const auto length = [this](std::uint32_t first) {
    std::uint32_t count = 0;
    for (std::uint32_t at = first; at != kNone; at = delivery_row(at).next_buffered) ++count;
    return count;
  };
  std::uint32_t count = length(state_.first_buffered);
  for (std::uint32_t at = part_.first_worker; at < part_.first_worker + part_.workers; ++at) {
    const AttemptRow& row = row_at(at);
    count += row.batch != kNone ? length(row.batch) : std::uint32_t{row.running};
  }
  return count;
}

}  // namespace ackboard
