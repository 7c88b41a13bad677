#include "sim/parts/broker_run.hpp"

#include <algorithm>
#include <utility>

#include "sim/entities.hpp"
#include "sim/parts/users.hpp"
#include "sim/queues/products.hpp"

namespace ackboard {

ACKBOARD_INLINE Broker::Broker(Simulation& simulation, PartId part)
    : simulation_(simulation),
      part_id_(part),
      part_(*simulation.view(part).part),
      params_(simulation.params<BrokerParams>(part)),
      kind_(*part_.queue_kind),
      state_(simulation.part_state<BrokerState>(part)) {}

void Broker::handle(Simulation& simulation, PartId part, const Event& event) {
  Broker(simulation, part).on_event(event);
}

void Broker::start() {
  state_ = {};
  state_.oldest = state_.newest = state_.lease_timer = kNone;
  if (kind_.start != nullptr) kind_.start(*this);
}

ACKBOARD_INLINE void Broker::on_event(const Event& event) {
  switch (event.signal) {
    case Signal::publish_arrives:
      return on_publish(event);
    case Signal::acknowledgment_arrives:
      return on_acknowledgment(event);
    case Signal::lease_check:
    case Signal::session_over:
    case Signal::member_news:
    case Signal::response_overdue:
    case Signal::retry_due:
      return kind_.on_event(*this, event);
    case Signal::message_expires:
      return on_expiry(MessageId{event.subject});
    case Signal::dead_letters_back:
      return take_dead_letters_back(event);
    case Signal::dispatch:
      state_.dispatch_pending = false;
      return dispatch();
    default:
      return;
  }
}

// Each queue has a copy of every message.
ACKBOARD_INLINE void Broker::on_publish(const Event& event) {
  State& state = simulation_.state();
  const LinkRow& row = link_row(event.link);
  const SubmissionId submission{event.subject};
  SubmissionRow& published = state.submissions[event.subject];
  const JobId job = published.job;
  if (!row.server_up || event.session != row.server_session) {
    simulation_.note(What::publish_lost, part_id_, job, kNoMessage, event.number, event.cause);
    return;
  }
  const auto answer_with = [&](What what) {
    const bool is_returned = what == What::unrouted &&
                             (producer_of(simulation_.board(), job).mandatory || !kind_.confirms_unrouted);
    const bool is_awaited = is_returned || simulation_.board().links[index(event.link)].confirms;
    const EntryId why = simulation_.note(what, part_id_, job, kNoMessage, event.number, event.cause);
    if (is_awaited) answer(event, what == What::refused || is_returned, why);
  };
  Time* const first = first_like(submission, simulation_.board().links[index(event.link)].client);
  const bool is_known =
      first != nullptr && *first != kNever && simulation_.now() < later(*first, *params_.drops_repeats_for);
  const std::uint16_t process = process_of_publisher(event);
  const bool is_retry = params_.drops_retries && published.stored_by == process;
  if (is_known || is_retry) return answer_with(What::ignored);
  if (simulation_.asks(Question::routing, part_id_) && has_no_queue(event))
    return answer_with(What::unrouted);
  if (is_full()) return answer_with(What::refused);
  if (first != nullptr) *first = simulation_.now();
  if (params_.drops_retries) published.stored_by = process;
  const EntryId stored = take_in(submission, published, event.cause);
  if (simulation_.board().links[index(event.link)].confirms) answer(event, false, stored);
  dispatch_after_this_instant();
}

ACKBOARD_INLINE EntryId Broker::take_in(SubmissionId submission, const SubmissionRow& published,
                                        EntryId cause) {
  ++stored_of(published.job);
  EntryId stored = kNoEntry;
  for (const QueueId queue : part_.queues) stored = store(submission, published, queue, cause);
  return stored;
}

void Broker::accept(SubmissionId submission) {
  const SubmissionRow& published = simulation_.state().submissions[index(submission)];
  take_in(submission, published, published.entry);
  dispatch_soon();
}

bool Broker::has_no_queue(const Event& publish) {
  const FaultPoint point{Question::routing,
                         0,
                         false,
                         0,
                         static_cast<std::uint16_t>(part_id_),
                         0,
                         0,
                         simulation_.state().submissions[publish.subject].job,
                         publish.number,
                         0};
  return simulation_.hit(point).hits;
}

// A producer's library numbers what it sends, so what it sends once more by itself is known. Whoever takes
// the place of a dead process begins to count anew.
std::uint16_t Broker::process_of_publisher(const Event& publish) const {
  const PartId publisher = simulation_.board().links[index(publish.link)].client;
  return static_cast<std::uint16_t>(simulation_.state().parts[index(publisher)].crashes + 1);
}

ACKBOARD_INLINE bool Broker::is_full() const {
  if (state_.held + part_.queues.size() > part_.capacity) return true;
  if (!params_.length_limit || params_.overflow != Overflow::refuses) return false;
  return std::any_of(part_.queues.begin(), part_.queues.end(), [this](QueueId queue) {
    const std::int64_t others = kind_.is_timed() ? unsettled_of(queue) : -room_at_consumers(queue);
    return waiting_in(queue) + others >= *params_.length_limit + params_.overshoot;
  });
}

// When the first publish was stored that this one repeats, and from which its window counts; nullptr: the
// broker compares nothing, or the user asked again with another id or amount.
Time* Broker::first_like(SubmissionId id, PartId publisher) {
  if (!params_.drops_repeats_for) return nullptr;
  State& state = simulation_.state();
  const SubmissionRow& row = state.submissions[index(id)];
  const bool by_content = params_.known_by == KnownBy::content;
  if ((by_content ? row.amount : row.identity) != 0) return nullptr;
  const bool is_alike = by_content && producer_of(simulation_.board(), row.job).content == Content::alike;
  return &known_row(is_alike ? simulation_.board().parts[index(publisher)].first_job : row.job);
}

void Broker::on_restart(EntryId cause) {
  kind_.on_restart(*this, cause);
  State& state = simulation_.state();
  if (params_.time_to_live) {
    for (std::size_t at = state.messages.first(); at < state.messages.size(); ++at) {
      const MessageRow& row = state.messages[at];
      if (row.broker == part_id_ && is_too_old(row)) on_expiry(MessageId{static_cast<std::uint32_t>(at)});
    }
  }
  if (!params_.drops_repeats_for || !params_.forgets_settled) return;
  std::vector<bool> is_held(state.jobs.size(), false);
  for (const MessageRow& row : state.messages) {
    const bool is_here = row.state == MessageState::ready || row.state == MessageState::unsettled;
    if (is_here && row.broker == part_id_) is_held[index(row.job)] = true;
  }
  for (std::size_t job = 0; job < is_held.size(); ++job) {
    if (!is_held[job]) known_row(JobId{static_cast<std::uint32_t>(job)}) = kNever;
  }
}

std::uint32_t& Broker::stored_of(JobId job) {
  return part_.origin == part_id_ ? simulation_.state().jobs[index(job)].stored
                                  : simulation_.relayed_row(job, part_id_).stored;
}

ACKBOARD_INLINE EntryId Broker::store(SubmissionId submission, const SubmissionRow& published, QueueId queue,
                                      EntryId cause) {
  State& state = simulation_.state();
  const MessageId message{static_cast<std::uint32_t>(state.messages.size())};
  MessageRow& row = state.messages.emplace_back();
  row.submission = submission;
  row.job = published.job;
  row.identity = published.identity;
  row.broker = part_id_;
  row.queue = queue;
  row.copy = stored_of(row.job);
  row.place = static_cast<std::uint32_t>(state.places.size());
  state.places.push_back(message);
  row.entry = note(What::stored, message, 0, cause);
  std::uint32_t partition = queue_row(queue).partitions - 1;
  if (params_.message_groups)
    partition = (ordering_key(simulation_.board(), row.job) - 1) % queue_row(queue).partitions;
  if (kind_.partition_of != nullptr) partition = kind_.partition_of(*this, row);
  row.partition = static_cast<std::uint8_t>(partition);
  begin_to_wait(message);
  return row.entry;
}

constexpr Duration kKeptForLong = 24h;

static bool keeps_enqueue_time(const BrokerParams& params) {
  return params.dead_letter_retention && params.product && dead_letters_keep_age(*params.product);
}

ACKBOARD_INLINE void Broker::begin_to_wait(MessageId message) {
  MessageRow& row = message_row(message);
  ready_of(row).insert(row.place);
  if (keeps_enqueue_time(params_)) {
    simulation_.state().enqueued.resize(simulation_.state().messages.size());
    simulation_.state().enqueued[index(message)] = simulation_.now();
  }
  if (params_.time_to_live) {
    row.since = simulation_.now();
    // What is deleted after days is missed when somebody reads on; a dead letter is seen at once.
    if (kind_.keeps_expired || *params_.time_to_live < kKeptForLong)
      simulation_.schedule(*params_.time_to_live, {.part = part_id_,
                                                   .signal = Signal::message_expires,
                                                   .subject = static_cast<std::uint32_t>(message)});
  }
  ++state_.held;
  if (++counters().held > counters().held_peak) counters().held_peak = counters().held;
}

// The confirm, or the refusal, of a publish.
ACKBOARD_INLINE void Broker::answer(const Event& publish, bool refused, EntryId cause) {
  const Event event{.signal = Signal::confirm_arrives,
                    .aux = static_cast<std::uint8_t>(refused),
                    .link = publish.link,
                    .session = publish.session,
                    .subject = publish.subject,
                    .number = publish.number};
  simulation_.send(Crossing::confirm, event, cause, [&] {
    return Passage{.job = simulation_.state().submissions[publish.subject].job, .copy = publish.number};
  });
}

void Broker::return_all_deliveries(EntryId cause) {
  for (const QueueId queue : part_.queues) {
    for (const LinkId link : simulation_.board().queues[index(queue)].consumers)
      return_deliveries_of(link, link_row(link).server_session, cause);
  }
}

// Messages published without confirms may not have come to its disk, so none of them outlives a crash.
bool Broker::outlives_crash(const MessageRow& row) const {
  if (params_.outlives_crash == OutlivesCrash::nothing) return false;
  if (part_.origin != part_id_) return !simulation_.state().submissions[index(row.submission)].lacks_confirm;
  const UsersParams& producer = producer_of(simulation_.board(), row.job);
  return producer.confirms && (producer.persistent || params_.outlives_crash == OutlivesCrash::confirmed);
}

void Broker::on_crash(EntryId cause) {
  forget_unconfirmed_messages(cause);
  if (params_.saves_acks_after > Duration::zero()) forget_acknowledgments(cause);
}

// Those of the last moment were not on its disk yet, so these messages are there again.
void Broker::forget_acknowledgments(EntryId cause) {
  State& state = simulation_.state();
  for (std::size_t at = state.messages.first(); at < state.messages.size(); ++at) {
    const MessageId message{static_cast<std::uint32_t>(at)};
    MessageRow& row = state.messages[at];
    const bool is_saved = simulation_.now() >= later(row.since, params_.saves_acks_after);
    if (row.broker != part_id_ || row.state != MessageState::settled || is_saved || !outlives_crash(row))
      continue;
    row.entry = note(What::reopened, message, row.deliveries, cause);
    row.state = MessageState::ready;
    begin_to_wait(message);
  }
}

// The redrive job runs at each multiple of its interval, but only a run that finds a dead letter is an event.
void Broker::schedule_redrive() {
  if (std::exchange(state_.redrive_pending, true)) return;
  const Duration every = params_.redrive_every.value_or(kEndless);
  simulation_.schedule(every - (simulation_.now() - kStart) % every,
                       {.part = part_id_, .signal = Signal::dead_letters_back, .subject = kNone});
}

// Somebody has seen to what kept them from being handled, so their tries begin anew.
void Broker::take_dead_letters_back(const Event& event) {
  State& state = simulation_.state();
  const bool is_scheduled = event.subject == kNone;
  if (is_scheduled) state_.redrive_pending = false;
  if (!is_up()) return is_scheduled ? schedule_redrive() : void();
  // A message that is redriven for ever can publish in each round, so the rows after the last dead letter
  // grow.
  for (std::size_t at = state.messages.first(); at < state.messages.size() && counters().dead_lettered > 0;
       ++at) {
    const MessageId message{static_cast<std::uint32_t>(at)};
    MessageRow& row = state.messages[at];
    if (row.broker != part_id_ || row.state != MessageState::dead_lettered) continue;
    if (!is_scheduled) ++state.fault_hits[event.subject];
    --counters().dead_lettered;
    row.entry = note(What::redriven, message, row.deliveries, row.entry);
    const bool is_kept = kind_.keeps_expired || params_.dead_letters_expired.value_or(false);
    const Time from = keeps_enqueue_time(params_) ? state.enqueued[at] : row.since;
    const std::optional<Duration> retention = params_.dead_letter_retention;
    if (retention ? simulation_.now() >= later(from, *retention) : !is_kept && is_too_old(row)) {
      row.entry = note(What::dropped, message, row.deliveries,
                       note(What::expired, message, row.deliveries, row.entry));
      row.state = MessageState::dropped;
      ++counters().dropped;
      counters().last_settled = simulation_.now();
      continue;
    }
    if (params_.names_messages) ++row.renamed;
    row.spared = row.deliveries;
    row.state = MessageState::ready;
    take_new_place(row);
    begin_to_wait(message);
  }
  dispatch();
}

void Broker::forget_unconfirmed_messages(EntryId cause) {
  State& state = simulation_.state();
  for (std::size_t at = state.messages.first(); at < state.messages.size(); ++at) {
    const MessageId message{static_cast<std::uint32_t>(at)};
    MessageRow& row = state.messages[at];
    const bool held = row.state == MessageState::ready || row.state == MessageState::unsettled;
    if (row.broker != part_id_ || !held || outlives_crash(row)) continue;
    if (row.state == MessageState::ready) ready_of(row).erase(row.place);
    if (row.state == MessageState::unsettled) {
      unlink_unsettled(row.latest);
      delivery_row(row.latest).broker_side = BrokerSide::returned;
    }
    if (params_.drops_repeats_for) known_row(row.job) = kNever;  // or it would never come again
    state.submissions[index(row.submission)].stored_by = 0;
    row.state = MessageState::lost_in_crash;
    row.entry = note(What::lost_in_crash, message, 0, cause);
    ++counters().lost_in_crash;
    --state_.held;
    --counters().held;
    counters().last_settled = simulation_.now();
  }
}

}  // namespace ackboard
