// Sums up a run: what became of each job, message and delivery.
#include "sim/tally.hpp"

#include <algorithm>

#include "sim/entities.hpp"
#include "sim/job_end.hpp"
#include "sim/parts/scheduler.hpp"
#include "sim/simulation.hpp"

namespace ackboard {
namespace {

// What became of a job in one queue; bits, for several messages of a job may fare differently.
constexpr std::uint8_t kHeld = 1;
constexpr std::uint8_t kDeadLettered = 2;

}  // namespace

const Tally& Simulation::finish() {
  Latencies latencies = std::move(tally_.latencies);
  std::vector<EffectSum> effects = std::move(tally_.effects);
  std::vector<std::uint64_t> outcomes = std::move(tally_.outcomes);
  outcomes.assign(board_.outcomes.size(), 0);
  latencies.clear(board_.jobs);
  tally_ = {};
  tally_.latencies = std::move(latencies);
  tally_.effects = std::move(effects);
  tally_.outcomes = std::move(outcomes);
  tally_.counters = state_.counters;
  tally_.ending = ending_;
  if (!board_.schedulers.empty() && scans_without_end(*this))
    tally_.ending = board_.until == kEndless ? Ending::event_limit : Ending::until;
  tally_.ended_at = state_.now;
  tally_.jobs = board_.jobs;
  count_jobs();
  count_deliveries();
  if (state_.counters.held == 0 && nothing_comes() && !is_any_in_outbox())
    tally_.drained_at = state_.counters.last_settled;
  tally_.fault = check_books().error_or("");
  return tally_;
}

// Of which somebody was to hear.
bool Simulation::is_any_in_outbox() const {
  const std::span<const OutboxRow> rows = state_.open_outbox();
  return std::any_of(rows.begin(), rows.end(), [this](const OutboxRow& row) {
    const bool is_sent = state_.submissions[index(row.submission)].state == SubmissionState::accepted;
    return !is_sent && broker_behind(row.store) != kNoPart;
  });
}

// No job is still to be asked for, and no publish is on its way or may be repeated.
bool Simulation::nothing_comes() const {
  if (state_.queue.empty()) return board_.schedulers.empty() || !scans_without_end(*this);
  bool comes = state_.submissions.any_of([](const SubmissionRow& row) {
    return row.state != SubmissionState::accepted && row.state != SubmissionState::told_failed;
  });
  state_.queue.for_each([&](Time, std::uint64_t, const Event& event) {
    comes = comes || event.signal == Signal::publish_arrives || event.signal == Signal::asked_again ||
            event.signal == Signal::scan_due || event.signal == Signal::job_due;
  });
  return !comes;
}

void Simulation::count_jobs() {
  fates_.clear();
  if (std::any_of(state_.jobs.begin(), state_.jobs.end(), [](const JobRow& row) { return row.missing > 0; }))
    mark_fates();
  tally_.first_published = kNever;
  std::size_t first_sum = 0;
  for (const Part& broker : board_.parts) {
    if (broker.role != Role::broker) continue;
    const std::size_t sums = first_sum + broker.effects.size();
    if (tally_.effects.size() < sums) tally_.effects.resize(sums);
    std::fill_n(tally_.effects.begin() + static_cast<std::ptrdiff_t>(first_sum), broker.effects.size(),
                EffectSum{});
    for (const LinkId link : broker.links) {
      const Part& users = board_.parts[index(board_.links[index(link)].client)];
      if (users.jobs > 0) count_jobs_of(users, broker, first_sum);
    }
    first_sum = sums;
  }
  if (board_.has_entities) count_entities(*this, tally_);
  for (std::size_t at = 0; at < first_sum; ++at) {
    tally_.effects_in_rows += tally_.effects[at].effects;
    tally_.duplicates += tally_.effects[at].duplicates;
  }
  if (tally_.applied == board_.jobs) tally_.completed_at = tally_.last_applied_at;
  if (tally_.applied < board_.jobs && tally_.without_end == 0) count_completion();
}

void Simulation::count_jobs_of(const Part& users, const Part& broker, std::size_t first_sum) {
  const bool is_plain = broker.end_rules.is_plain();
  for (std::uint32_t at = 0; at < users.jobs; ++at) {
    const JobId job{static_cast<std::uint32_t>(users.first_job) + at};
    const JobRow& row = state_.jobs[index(job)];
    if (row.publishes > 0) tally_.first_published = std::min(tally_.first_published, row.first_published);
    tally_.publishes += row.publishes;
    tally_.messages += row.stored * broker.queues.size();  // each queue has a copy
    if (board_.relayed > 0) count_relayed(job);
    tally_.accepted += std::uint64_t{row.accepted};
    tally_.told_failed += std::uint64_t{row.told_failed && !row.accepted};
    const Time last_effect = count_effects(job, broker, first_sum);
    row.missing == 0 && is_plain ? count_applied(job, last_effect)
                                 : count_end(job, broker, first_sum, last_effect);
  }
  for (std::uint32_t at = 0; board_.has_undos && at < users.jobs; ++at)
    count_undos(JobId{static_cast<std::uint32_t>(users.first_job) + at}, broker, first_sum);
}

// Its messages at brokers that have no users.
void Simulation::count_relayed(JobId job) {
  for (std::size_t at = 0; at < board_.parts.size(); ++at) {
    const Part& part = board_.parts[at];
    const PartId id{static_cast<std::uint16_t>(at)};
    if (part.role == Role::broker && part.origin != id)
      tally_.messages += relayed_row(job, id).stored * part.queues.size();
  }
}

// Returns when the job got the last of its effects.
ACKBOARD_INLINE Time Simulation::count_effects(JobId job, const Part& broker, std::size_t first_sum) {
  const JobRow& job_row = state_.jobs[index(job)];
  Time complete = kStart;
  bool charged_twice = false;
  for (std::size_t effect = 0; effect < broker.effects.size(); ++effect) {
    const EffectRow& row = effect_row(job, static_cast<std::uint8_t>(effect));
    if (row.effects == 0) continue;
    complete = std::max(complete, row.first);
    EffectSum& sum = tally_.effects[first_sum + effect];
    sum.effects += row.effects;
    if (row.effects == 1) continue;
    const std::uint32_t redone = board_.has_undos ? state_.undos[effect_place(job, effect)].redone : 0;
    if (row.effects == 1 + redone) continue;
    sum.duplicates += row.effects - 1 - redone;
    charged_twice = charged_twice || broker.effects[effect].is_charge();
  }
  tally_.jobs_charged_twice += std::uint64_t{charged_twice};
  if (job_row.told_failed && !job_row.accepted && job_row.missing < missing_at_first(broker.effects))
    ++tally_.told_wrong;
  return complete;
}

ACKBOARD_INLINE void Simulation::count_applied(JobId job, Time complete) {
  const JobRow& job_row = state_.jobs[index(job)];
  ++tally_.applied;
  tally_.accepted_applied += std::uint64_t{job_row.accepted};
  tally_.latencies.push_back(complete - job_row.first_published);
  tally_.last_applied_at = std::max(tally_.last_applied_at, complete);
}

void Simulation::count_undos(JobId job, const Part& broker, std::size_t first_sum) {
  for (std::size_t effect = 0; effect < broker.effects.size(); ++effect)
    tally_.effects[first_sum + effect].duplicates += state_.undos[effect_place(job, effect)].surplus;
}

void Simulation::count_end(JobId job, const Part& broker, std::size_t first_sum, Time last_effect) {
  const JobEffects effects = effects_in(*this, broker, job);
  const JobEnd end = end_of(board_, broker.end_rules, effects);
  if ((!end.is_applied || end.is_wrong) && fates_.empty()) mark_fates();
  end.is_applied ? count_applied(job, last_effect) : count_missing(job, end, broker, first_sum);
  if (!state_.jobs[index(job)].accepted) return;
  if (end.outcome) {
    ++tally_.outcomes[*end.outcome];
    reach_.outcomes |= std::uint64_t{1} << *end.outcome;
  }
  if (!end.is_wrong) return;
  ++tally_.wrong_outcomes;
  if (ending_ == Ending::until && is_pending(job) && can_still_end_well(board_, broker, effects.standing)) {
    ++tally_.cut_off_outcomes;
    reach_.has_cut_off_job = true;
  }
}

// Of a job that lacks effects: each has a queue whose consumers were to have it. One that is to have none
// lacks one all the same, of the first queue.
void Simulation::count_missing(JobId job, const JobEnd& end, const Part& broker, std::size_t first_sum) {
  const JobRow& row = state_.jobs[index(job)];
  tally_.undone += std::uint64_t{end.is_undone};
  tally_.declined += std::uint64_t{end.is_declined};
  // A job can pass through an allowed outcome on its way to another.
  if (end.is_withdrawn && end.missing.none() &&
      (end.is_undone || end.is_declined || (row.accepted && !is_pending(job)))) {
    ++tally_.withdrawn;
    tally_.declined_in_full += std::uint64_t{end.is_declined};
    tally_.accepted_applied += std::uint64_t{row.accepted};
    return;
  }
  const bool is_told = row.accepted || row.told_failed;
  bool held = false, dead_lettered = false;
  std::uint64_t lost = 0;
  const auto judge = [&](QueueId queue, EffectSum* sum, bool is_missing) {
    const std::uint8_t fate = fates_[index(job) * board_.queues.size() + index(queue)];
    held = held || (fate & kHeld) != 0;
    dead_lettered = dead_lettered || (fate & kDeadLettered) != 0;
    if (fate != 0 || !is_missing) return;
    ++lost;
    if (row.accepted && sum != nullptr) ++sum->lost;
  };
  for (std::size_t effect = 0; effect < broker.effects.size(); ++effect) {
    if (end.missing[effect] || end.not_undone[effect] ||
        (broker.effects[effect].is_required && !stands(job, effect)))
      judge(broker.effects[effect].queue, &tally_.effects[first_sum + effect], end.missing[effect]);
  }
  if (broker.end_rules.required.none() && broker.end_rules.statuses.all.none())
    judge(broker.queues.front(), nullptr, broker.end_rules.allowed.empty());
  // A run that was cut short leaves users who would have published again.
  const bool may_come = held || (!is_told && tally_.ending != Ending::drained);
  tally_.half_done += std::uint64_t{end.is_partial && !may_come};
  tally_.without_end += std::uint64_t{!dead_lettered || held};
  if (!row.accepted) return;
  tally_.lost_writes += lost;
  if (held) {
    ++tally_.accepted_held;
  } else if (dead_lettered) {
    ++tally_.accepted_dead_lettered;
  } else {
    ++tally_.accepted_lost;
  }
}

// Every job has its effects or was set aside.
void Simulation::count_completion() {
  Time completed = tally_.last_applied_at;
  for_each_dead_letter([&](const MessageRow& row) {
    if (!end_of(*this, row.job).is_applied) completed = std::max(completed, row.since);
  });
  for (std::uint32_t job = 0; tally_.withdrawn > 0 && job < board_.jobs; ++job) {
    if (is_applied(JobId{job})) continue;
    for (std::size_t effect = 0; effect < board_.most_effects; ++effect) {
      const std::size_t place = effect_place(JobId{job}, effect);
      if (!state_.undos.empty()) completed = std::max(completed, state_.undos[place].last);
      if (!board_.outcomes.empty()) completed = std::max(completed, state_.effects[place].first);
    }
  }
  tally_.completed_at = completed;
}

// Who still holds the jobs that lack an effect: a queue, a consumer, a publish on its way, a dead-letter
// queue.
void Simulation::mark_fates() {
  const std::size_t queues = board_.queues.size();
  fates_.assign(board_.jobs * queues, 0);
  const auto mark = [&](JobId job, QueueId queue, std::uint8_t fate) {
    fates_[index(job) * queues + index(queue)] |= fate;
  };
  const auto mark_message = [&](const MessageRow& row, std::uint8_t fate) { mark(row.job, row.queue, fate); };
  const auto mark_publish = [&](JobId job, PartId broker) {
    for (const QueueId queue : board_.parts[index(broker)].queues) mark(job, queue, kHeld);
  };
  for (const MessageRow& row : state_.messages) {
    if (row.state == MessageState::ready || row.state == MessageState::unsettled) mark_message(row, kHeld);
  }
  for_each_dead_letter([&](const MessageRow& row) { mark_message(row, kDeadLettered); });
  for (const DeliveryRow& row : state_.deliveries) {
    const LinkRow& link = state_.links[index(row.link)];
    const bool arrives = row.client_side == ClientSide::travelling && row.session == link.client_session;
    const bool at_consumer =
        row.client_side == ClientSide::buffered || row.client_side == ClientSide::running;
    if (arrives || at_consumer) mark_message(state_.messages[index(row.message)], kHeld);
  }
  state_.queue.for_each([&](Time, std::uint64_t, const Event& event) {
    const auto server = [&](LinkId link) { return board_.links[index(link)].server; };
    if (event.signal == Signal::publish_arrives)
      mark_publish(state_.submissions[event.subject].job, server(event.link));
    if (event.signal == Signal::asked_again)
      mark_publish(JobId{event.subject}, server(board_.parts[index(event.part)].links.front()));
    // What was asked of others goes on, whatever became of who asked.
    const bool asked = event.signal == Signal::request_arrives || event.signal == Signal::work_done;
    if (asked)
      mark_message(state_.messages[index(state_.deliveries[state_.calls[event.subject].delivery].message)],
                   kHeld);
  });
  for (const OutboxRow& row : state_.open_outbox()) {
    const SubmissionRow& submission = state_.submissions[index(row.submission)];
    const PartId broker = broker_behind(row.store);
    if (broker != kNoPart && submission.state != SubmissionState::accepted)
      mark_publish(submission.job, broker);
  }
  if (board_.relayed > 0) hand_fates_down();
  if (board_.relayed > 0 || !board_.schedulers.empty() || board_.has_statuses) mark_recoveries();
}

// A scan, a compensation or a transition that is still to come can change any effect of its job.
void Simulation::mark_recoveries() {
  const std::size_t queues = board_.queues.size();
  for (std::uint32_t job = 0; job < board_.jobs; ++job) {
    const std::span<std::uint8_t> fates(&fates_[job * queues], queues);
    bool is_held = awaits_scan(*this, JobId{job});
    for (std::size_t queue = 0; queue < queues; ++queue)
      is_held = is_held || ((fates[queue] & kHeld) != 0 &&
                            can_change_course(board_, JobId{job}, QueueId{static_cast<std::uint8_t>(queue)}));
    for (std::uint8_t& fate : fates) fate |= is_held ? kHeld : 0;
  }
}

bool Simulation::is_pending(JobId job) const {
  const std::span fates(&fates_[index(job) * board_.queues.size()], board_.queues.size());
  return std::any_of(fates.begin(), fates.end(), [](std::uint8_t fate) { return (fate & kHeld) != 0; });
}

// Of a message that is still to come through somebody's hands, what he has decides.
void Simulation::hand_fates_down() {
  const std::size_t queues = board_.queues.size();
  for (std::size_t round = 1; round <= board_.relayed; ++round) {
    for (std::size_t queue = 0; queue < queues; ++queue) {
      for (const QueueId above : board_.queues[queue].fed_by) {
        for (std::size_t job = 0; job < board_.jobs; ++job)
          fates_[job * queues + queue] |= fates_[job * queues + index(above)];
      }
    }
  }
}

// To which its outbox is sent; kNoPart: nobody reads it.
PartId Simulation::broker_behind(PartId store) const {
  for (const LinkId link : board_.parts[index(store)].links) {
    const Link& each = board_.links[index(link)];
    if (each.talk == Talk::relaying)
      return board_.links[index(board_.parts[index(each.client)].links.front())].server;
  }
  return kNoPart;
}

void Simulation::count_deliveries() {
  std::array<std::uint64_t, 4> by_side = finished_.deliveries;
  for (const DeliveryRow& row : state_.deliveries) {
    tally_.deliveries_running += std::uint64_t{row.client_side == ClientSide::running};
    ++by_side[index(row.broker_side)];
  }
  tally_.deliveries_in_flight = by_side[index(BrokerSide::unsettled)];
  tally_.deliveries_settled = by_side[index(BrokerSide::settled)];
  tally_.deliveries_expired = by_side[index(BrokerSide::expired)];
  tally_.deliveries_returned = by_side[index(BrokerSide::returned)];
}

}  // namespace ackboard
