// Faults that happen at a fixed time: crashes, disconnects, rebalances and frozen processes.
#include <algorithm>

#include "sim/parts/broker.hpp"
#include "sim/queues/partitions.hpp"
#include "sim/simulation.hpp"

namespace ackboard {

void Simulation::schedule_moments() {
  for (std::size_t at = 0; at < board_.faults.size(); ++at) {
    const Fault& fault = board_.faults[at];
    if (fault.question != Question::moment) continue;
    const bool hits_link = fault.kind->is_of_link;
    const auto places = static_cast<std::uint16_t>(hits_link ? board_.links.size() : board_.parts.size());
    for (std::uint16_t place = 0; place < places; ++place) {
      if (!looks_at(fault, hits_link ? Question::crossing : Question::moment, place)) continue;
      schedule_moment(fault.kind->at_moment, hits_link, place, fault.at, at);
    }
  }
}

void Simulation::schedule_injected_moments(std::size_t first) {
  for (std::size_t at = first; at < injections_.size(); ++at) {
    const Injection& injection = injections_[at];
    has_long_faults_ = has_long_faults_ || injection.amount > kLongFault;
    if (injection.point.question != Question::moment) continue;
    state_.fault_hits.resize(board_.faults.size() + injections_.size());
    const bool hits_link =
        is_moment_of(injection.point, Signal::disconnect) || is_moment_of(injection.point, Signal::rebalance);
    const std::size_t places = hits_link ? board_.links.size() : board_.parts.size();
    for (std::size_t place = 0; place < places; ++place) {
      if (is_hit_at_moment(injection, hits_link, place))
        schedule_moment(Signal{injection.point.what}, hits_link, static_cast<std::uint16_t>(place),
                        injection.at, board_.faults.size() + at);
    }
  }
}

bool Simulation::is_hit_at_moment(const Injection& injection, bool hits_link, std::size_t place) const {
  if (!injection.hits_all_replicas())
    return (hits_link ? index(board_.links[place].connection) : place) == injection.point.place;
  return injection.point.place ==
         (hits_link ? board_.links[place].first_replica : board_.parts[place].first_replica);
}

// `fault` counts the faults of the board, and then the injections.
void Simulation::schedule_moment(Signal signal, bool hits_link, std::uint16_t place, Time at,
                                 std::size_t fault) {
  if (hits_link && index(board_.links[place].connection) != place) return;
  state_.queue.push(at, {.part = hits_link ? board_.links[place].client : PartId{place},
                         .signal = signal,
                         .link = hits_link ? LinkId{place} : kNoLink,
                         .subject = static_cast<std::uint32_t>(fault)});
}

Simulation::Verdict Simulation::fault_of_moment(const Event& event) const {
  if (event.subject < board_.faults.size()) {
    const Fault& fault = board_.faults[event.subject];
    return {true, fault.amount, 1, fault.how};
  }
  const Injection& injection = injections_[event.subject - board_.faults.size()];
  return {true, injection.amount, 1, injection.point.after ? kSilently : std::uint8_t{0}};
}

// What comes when all is over hits nothing.
bool Simulation::goes_on() const {
  bool any = state_.counters.held > 0 || state_.submissions.any_of([](const SubmissionRow& row) {
    return row.state == SubmissionState::waiting || row.state == SubmissionState::unconfirmed;
  });
  state_.queue.for_each(
      [&](Time, std::uint64_t, const Event& pending) { any = any || pending.signal < Signal::crash; });
  return any;
}

// A crash also hits when all is over, if it makes a broker forget acknowledgments.
void Simulation::on_crash(const Event& event) {
  if (!state_.parts[index(event.part)].up) return;
  const bool interrupts = goes_on();
  crash(event.part, fault_of_moment(event).amount, kNoEntry, kCrashedByTime);
  if (interrupts || state_.counters.held > 0) ++state_.fault_hits[event.subject];
}

void Simulation::on_disconnect(const Event& event) {
  const Verdict fault = fault_of_moment(event);
  const LinkRow& row = state_.links[index(event.link)];
  if (row.client_up && goes_on()) ++state_.fault_hits[event.subject];
  const bool silently = fault.how == kSilently;
  const EntryId cut = note(silently ? What::link_silent : What::link_cut, event.part, kNoJob, kNoMessage, 0,
                           kNoEntry, link_detail(event.link));
  if (silently) return fall_silent(event.link, fault.amount, cut);
  cut_link(event.link, fault.amount, lose_connection(event.link, row.client_session, cut));
}

// Each group of the consumer evicts it.
void Simulation::on_rebalance(const Event& event) {
  bool was_member = false;
  const bool interrupts = goes_on();
  for (const LinkId link : board_.parts[index(event.part)].input_links()) {
    if (!board_.links[index(link)].has_positions) continue;
    was_member = was_member || state_.members[index(link)].is_in;
    take_for_dead(link, kNoEntry);
  }
  if (was_member && interrupts) ++state_.fault_hits[event.subject];
}

// Its group gives its partitions to others, while it works on.
EntryId Simulation::take_for_dead(LinkId link_id, EntryId cause) {
  const Link& link = board_.links[index(link_id)];
  const EntryId lost =
      note(What::heartbeats_lost, link.client, kNoJob, kNoMessage, 0, cause, link_detail(link_id));
  schedule(link.way, {.part = link.server,
                      .signal = Signal::member_news,
                      .aux = static_cast<std::uint8_t>(MemberNews::is_taken_for_dead),
                      .link = link_id,
                      .number = state_.parts[index(link.client)].crashes,
                      .cause = lost});
  return cause;
}

// A frozen process keeps its connections, but sends nothing: no acknowledgment, lease renewal or heartbeat.
void Simulation::on_freeze(const Event& event) {
  PartRow& row = state_.parts[index(event.part)];
  if (!row.up || state_.now < row.frozen_until) return;
  if (goes_on()) ++state_.fault_hits[event.subject];
  row.frozen_until = later(state_.now, fault_of_moment(event).amount);
  const EntryId frozen = note(What::frozen, event.part, kNoJob, kNoMessage, 0, kNoEntry);
  state_.queue.push(row.frozen_until,
                    {.part = event.part, .signal = Signal::thaw, .number = row.crashes, .cause = frozen});
  for (const LinkId link : board_.parts[index(event.part)].links)
    miss_heartbeats(link, row.frozen_until, frozen);
}

// Whatever reaches a frozen process waits, in order, until it runs again. The event keeps its slot, so that
// its owner can still cancel it.
ACKBOARD_INLINE bool Simulation::defers_while_frozen(const Event& event) {
  const Time until = state_.parts[index(event.part)].frozen_until;
  const bool comes_from_outside =
      (event.signal >= Signal::crash && event.signal != Signal::silence_noticed) ||
      event.signal == Signal::invocation_overdue;
  if (state_.now >= until || comes_from_outside) return false;
  state_.queue.push(until, event);
  return true;
}

// The client of the link sends no heartbeats before `until`. A consumer group gives up on it after the
// session timeout, and a connection broker after two heartbeats. Other servers do not notice.
void Simulation::miss_heartbeats(LinkId id, Time until, EntryId cause) {
  const Link& link = board_.links[index(id)];
  const QueueKind* queues = board_.parts[index(link.server)].queue_kind;
  if (!link.has_positions && (queues == nullptr || !queues->lives_by_connections() || link.connection != id))
    return;
  const Time noticed = link.has_positions
                           ? later(state_.now, params<BrokerParams>(link.server).session_timeout)
                           : silence_noticed_at(id, kStart);
  if (noticed >= until || !state_.links[index(id)].client_up) return;
  state_.queue.push(noticed, {.part = link.server,
                              .signal = Signal::heartbeats_missed,
                              .link = id,
                              .session = state_.links[index(id)].client_session,
                              .cause = cause});
}

void Simulation::on_heartbeats_missed(const Event& event) {
  const LinkRow& row = state_.links[index(event.link)];
  if (!row.server_up || row.client_session != event.session) return;
  if (board_.links[index(event.link)].has_positions) {
    take_for_dead(event.link, event.cause);
  } else {
    close_connection(event.link, event.cause, true);
  }
}

}  // namespace ackboard
