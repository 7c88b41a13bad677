#include "sim/search/job_cycle.hpp"

#include <algorithm>

#include "sim/parts/broker.hpp"
#include "sim/parts/consumer.hpp"
#include "sim/parts/users.hpp"
#include "sim/search/run_judge.hpp"

namespace ackboard {
namespace {

constexpr std::uint32_t kFewestCycleJobs = 4, kMostCycleWorkers = 256;
constexpr std::size_t kMostPhases = 64;

// The parameters that may differ from their defaults. Add one only if its effect on a job cannot depend on
// the clock, the job's number or other jobs' keys.
constexpr std::string_view kCycleParams =
    " jobs arrivals confirms confirm_timeout publishes reconnect_round_trips persistent mandatory product "
    "redelivery max_attempts counts_requeues dead_letter_queue lease backoff returns_after pushes late_ack "
    "ack_covers_earlier requeue_to ack_timeout max_in_flight length_limit overflow time_to_live "
    "dead_letters_expired names_messages deduplication_window deduplicate_by forgets_settled "
    "idempotent_producer "
    "saves_acks_after returns_at_disconnect survives_crash ack_timeout_cancels checks_tries_at_read "
    "overshoot response_timeout retry_schedule vcpu memory price replicas workers prefetch batch "
    "partial_batch_response handler handling_time unique_record record_kept_for isolation on_connection_loss "
    "resubscribes on_failure requeue_after retry_pause renew_every renews max_renewal ack_every auto_ack "
    "gives_up_after timeout idempotency_keys requires_key keys_kept_for remembers_errors compares_amount "
    "acks_on_crash rest_of_batch dead_letter_retention ";

// Whether anything treats a job differently because of its number, the clock, chance, or other jobs' keys.
bool tells_jobs_apart(const Board& board, PartId id) {
  const Part& part = board.parts[index(id)];
  const std::any defaults = part.kind->defaults();
  for (const ParamSpec& spec : part.kind->params()) {
    // The "concurrency" of a called part makes jobs wait for each other, but that of a worker is its threads.
    const bool is_allowed = kCycleParams.find(" " + std::string(spec.name) + " ") != std::string_view::npos ||
                            (spec.name == "concurrency" && part.kind->name == "worker");
    if (!is_allowed && !(spec.get(part.params) == spec.get(defaults))) return true;
  }
  if (const auto* users = std::any_cast<UsersParams>(&part.params))
    return part.jobs != board.jobs || users->arrivals.shape != Arrivals::Shape::every ||
           users->arrivals.gap == 0s;
  if (part.role == Role::broker) return part.queue_kind->has_positions;
  return part.role == Role::relay || board.has_rows || board.has_undos ||
         std::ranges::any_of(board.steps_of(part), [](const BoardStep& step) {
           return step.role == StepRole::custom || step.role == StepRole::publishes ||
                  step.required != BoardStep::kNoRequirement;
         });
}

// Whether a message can be harmed by waiting, or by the messages around it.
bool minds_backlog(const Board& board, PartId id) {
  const Part& part = board.parts[index(id)];
  if (part.role == Role::broker) {
    const auto& broker = board.params<BrokerParams>(id);
    return !part.queue_kind->lives_by_connections() || part.may_hold_for_long || broker.length_limit ||
           broker.time_to_live || broker.unsettled_limit ||
           part.capacity / part.queues.size() < std::uint64_t{board.jobs} * 4;
  }
  if (part.role != Role::consumer) return false;
  const auto& consumer = board.params<ConsumerParams>(id);
  return consumer.batch > 1 || consumer.ack_every > 1 || consumer.on_failure == OnFailure::crash ||
         consumer.timeout;
}

bool any_part(const Board& board, bool (*test)(const Board&, PartId)) {
  for (std::size_t at = 0; at < board.parts.size(); ++at) {
    if (test(board, PartId{static_cast<std::uint16_t>(at)})) return true;
  }
  return false;
}

bool is_everything_up(const State& state) {
  const auto is_connected_both_ways = [&state](const LinkRow& link) {
    return link.client_up && link.server_up && link.client_session == link.server_session && link.cuts == 0 &&
           link.silent_until <= state.now;
  };
  return std::all_of(state.links.begin(), state.links.end(), is_connected_both_ways) &&
         std::all_of(state.parts.begin(), state.parts.end(), [](const PartRow& part) { return part.up; });
}

bool is_pending(const SubmissionRow& row) {
  return row.state == SubmissionState::waiting || row.state == SubmissionState::unconfirmed;
}

JobId job_of_delivery(const State& state, std::uint32_t delivery) {
  return state.messages[index(state.deliveries[delivery].message)].job;
}

// Whether a message, an attempt or a request of one of the first `jobs` jobs is still there.
bool is_any_unfinished(const State& state, std::uint32_t jobs) {
  const auto is_early = [jobs](JobId job) { return index(job) < jobs; };
  for (const AttemptRow& row : state.attempts) {
    if (row.is_active() && is_early(job_of_delivery(state, row.delivery))) return true;
  }
  for (const MessageRow& row : state.messages) {
    if (row.state <= MessageState::unsettled && is_early(row.job)) return true;
  }
  for (const DeliveryRow& row : state.deliveries) {
    if (row.is_live() && is_early(state.messages[index(row.message)].job)) return true;
  }
  bool any = false;
  state.queue.for_each([&](Time, std::uint64_t, const Event& event) {
    if (event.signal == Signal::request_arrives || event.signal == Signal::work_done)
      any = any || is_early(job_of_delivery(state, state.calls[event.subject].delivery));
    if (event.signal == Signal::publish_arrives) any = any || is_early(state.submissions[event.subject].job);
  });
  return any || state.submissions.any_of(
                    [&](const SubmissionRow& row) { return is_pending(row) && is_early(row.job); });
}

// The number of jobs up to the last one that did more than enter the queue once. Nothing while a fault still
// acts.
std::optional<std::uint32_t> touched_jobs(const State& state, std::uint32_t arrived) {
  bool acts = !is_everything_up(state);
  state.queue.for_each([&acts](Time, std::uint64_t, const Event& event) {
    acts = acts || event.signal >= Signal::connected || event.signal == Signal::asked_again;
  });
  if (acts) return std::nullopt;
  std::uint32_t touched = arrived;
  for (; touched > 0; --touched) {
    const JobRow& job = state.jobs[touched - 1];
    if (job.publishes != 1 || job.stored != 1 || !job.accepted) break;
  }
  for (const MessageRow& row : state.messages) {
    if (row.deliveries > 0 || row.state != MessageState::ready)
      touched = std::max(touched, job_number(row.job));
  }
  return touched;
}

// Whether it makes no difference which consumer gets a message, or how many seconds it waits.
bool are_consumers_interchangeable(const Board& board) {
  const std::vector<LinkId>& consumers = board.queues.front().consumers;
  const Part& first = board.parts[index(board.links[index(consumers.front())].client)];
  const bool are_replicas = std::all_of(consumers.begin(), consumers.end(), [&](LinkId link) {
    return board.parts[index(board.links[index(link)].client)].first_replica == first.first_replica;
  });
  const bool has_own_keys = std::ranges::any_of(board.steps_of(first), [](const BoardStep& step) {
    return step.key != KeyOf::none && step.link == kNoLink;
  });
  return board.queues.size() == 1 && are_replicas && (consumers.size() == 1 || !has_own_keys);
}

// Whether a pending request could meet another attempt of its job: its own attempt has given up on it, or
// will.
bool may_outlive_attempt(const State& state, const Board& board, Time at, const Event& request) {
  const CallRow& call = state.calls[request.subject];
  const AttemptRow& attempt = state.attempts[call.attempt];
  if (!attempt.is_active() || attempt.call != request.subject || call.request > 1) return true;
  bool times_out = false;
  state.queue.for_each([&](Time timeout, std::uint64_t, const Event& event) {
    if (event.signal == Signal::answer_overdue && event.subject == call.attempt)
      times_out = timeout <= later(at, board.links[index(call.link)].way);
  });
  return times_out;
}

}  // namespace

bool is_idle(const Simulation& simulation) {
  const State& state = simulation.state();
  if (state.counters.held > 0 || state.queue.live() > 1 || !state.waiting.empty() || !is_everything_up(state))
    return false;
  const Board& board = simulation.board();
  for (const BrokerQueue& queue : board.queues) {
    // A crash can still bring back a message whose acknowledgment is not saved.
    const Duration unsaved = simulation.params<BrokerParams>(queue.broker).saves_acks_after;
    if (unsaved > 0s && !state.messages.empty() &&
        state.queue.has_until(later(state.counters.last_settled, unsaved) - 1ns))
      return false;
  }
  return std::none_of(state.attempts.begin(), state.attempts.end(),
                      [](const AttemptRow& row) { return row.is_active() || row.batch != kNone; }) &&
         std::none_of(state.transactions.begin(), state.transactions.end(),
                      [](const TransactionRow& row) { return row.is_open; }) &&
         std::none_of(state.links.begin(), state.links.end(),
                      [](const LinkRow& row) { return row.outstanding > 0; }) &&
         !state.submissions.any_of(is_pending);
}

JobCycle::JobCycle(const Board& board, const std::vector<Goal>& goals) : board_(board), goals_(goals) {
  while (board.parts[index(users_)].role != Role::publisher)
    users_ = PartId{static_cast<std::uint16_t>(index(users_) + 1)};
  effects_per_job_ = board.effects_of(JobId{}).size();
}

std::unique_ptr<JobCycle> JobCycle::of(const Board& board, const std::vector<Goal>& goals,
                                       const RunOptions& run) {
  if (board.jobs < kFewestCycleJobs || board.workers > kMostCycleWorkers || !board.faults.empty() ||
      board.until != kEndless || board.has_tag_keys || board.judges_outcomes || board.has_services ||
      any_part(board, tells_jobs_apart))
    return nullptr;
  if (goals.size() > Damage().size() || !std::all_of(goals.begin(), goals.end(), depends_only_on_outcomes))
    return nullptr;
  auto cycle = std::make_unique<JobCycle>(board, goals);
  if (!cycle->find_phases(run)) return nullptr;
  cycle->ignores_backlog_ = !run.has_long_faults && !any_part(board, minds_backlog);
  cycle->ignores_waiting_ =
      cycle->ignores_waiting_ && cycle->ignores_backlog_ && are_consumers_interchangeable(board);
  return cycle;
}

bool JobCycle::find_phases(const RunOptions& run) {
  Simulation simulation(board_);
  simulation.reset(run);
  simulation.set_event_limit(usual_run_length(board_));
  for (;;) {
    if (phases_.size() == kMostPhases || !simulation.is_at_arrival() || !is_idle(simulation)) return false;
    if (const std::optional<std::size_t> known = phase_of(simulation)) {
      phases_.back().next = *known;
      period_ = static_cast<std::uint32_t>(phases_.size() - *known);
      break;
    }
    Phase& phase = phases_.emplace_back();
    phase.job = arrived(simulation);
    phase.turns = turns_of(simulation);
    phase.next = phases_.size();
    simulation.save(phase.start);
    if (!simulation.step() || !simulation.run_to_arrival()) return false;
    phase.events = simulation.state().counters.events - phase.start.state.counters.events;
  }
  while (simulation.step()) {
  }
  const Tally& tally = simulation.finish();
  const RowLog<CallRow>& calls = simulation.state().calls;
  // No call needs a retry, and no key expires during an episode, which is shorter than ten fault-free runs
  // and an hour.
  ignores_waiting_ =
      std::none_of(calls.begin(), calls.end(), [](const CallRow& call) { return call.request > 1; }) &&
      std::all_of(board_.parts.begin(), board_.parts.end(), [&](const Part& part) {
        return (part.key_lifetime - 1h) / 10 > simulation.now() - kStart;
      });
  for (const Goal& goal : goals_) fault_free_.push_back(goal.measure->value(tally, board_));
  return tally.ending == Ending::drained && tally.fault.empty() && tally.counters.draws == 0 &&
         tally.accepted_applied == board_.jobs &&
         tally.counters.deliveries == board_.jobs * board_.queues.size() &&
         tally.counters.effects == board_.jobs * effects_per_job_ && tally.counters.dead_lettered == 0 &&
         tally.told_failed == 0;
}

std::uint32_t JobCycle::arrived(const Simulation& simulation) const {
  return simulation.part_state<UsersState>(users_).arrived;
}

std::vector<std::uint32_t> JobCycle::turns_of(const Simulation& simulation) const {
  const State& state = simulation.state();
  std::vector<std::uint32_t> turns = state.next_consumer;
  for (const Link& link : board_.links) {
    if (link.talk != Talk::consuming) continue;
    std::uint32_t free = simulation.part_state<ConsumerState>(link.client).first_free;
    for (; free != kNone; free = state.attempts[free].next_free) turns.push_back(free);
  }
  for (const LinkRow& link : state.links) turns.push_back(link.reads ? 1 : 0);
  return turns;
}

std::optional<std::size_t> JobCycle::phase_of(const Simulation& simulation) const {
  const std::vector<std::uint32_t> turns = turns_of(simulation);
  for (std::size_t at = 0; at < phases_.size() && phases_[at].job <= arrived(simulation); ++at) {
    if (phases_[at].turns == turns) return at;
  }
  return std::nullopt;
}

JobCycle::Damage JobCycle::damage_of(Simulation& simulation, std::uint32_t jobs, std::string& fault) const {
  const State& state = simulation.state();
  std::int64_t unapplied = 0;
  bool is_harmed = state.counters.dead_lettered > 0 || state.failed_check != nullptr;
  for (std::size_t job = 0; job < jobs; ++job) {
    unapplied += state.jobs[job].missing > 0 ? 1 : 0;
    is_harmed = is_harmed || state.jobs[job].told_failed;
  }
  for (std::size_t at = 0; at < std::size_t{jobs} * board_.most_effects; ++at)
    is_harmed = is_harmed || state.effects[at].effects > 1;
  Damage damage{};
  if (!is_harmed && unapplied == 0) return damage;
  const Tally& tally = simulation.finish();
  if (fault.empty()) fault = tally.fault;
  for (std::size_t at = 0; at < goals_.size(); ++at) {
    const MeasureKind& measure = *goals_[at].measure;
    if (measure.name == "applied") {
      damage.at(at) = -unapplied;
    } else if (counts_harm(measure)) {
      damage.at(at) = measure.value(tally, board_).value_or(0);
    }
  }
  return damage;
}

MissedGoals JobCycle::missed(const Damage& damage) const {
  MissedGoals missed = 0;
  for (std::size_t at = 0; at < goals_.size(); ++at) {
    const std::optional<std::int64_t>& value = fault_free_[at];
    if (!goals_[at].met_by(value ? std::optional(*value + damage.at(at)) : std::nullopt))
      missed |= MissedGoals{1} << at;
  }
  return missed;
}

std::optional<std::uint32_t> JobCycle::recovered(const Simulation& simulation,
                                                 std::optional<std::uint32_t>& touched) const {
  if (!ignores_backlog_) return std::nullopt;
  if (!touched) touched = touched_jobs(simulation.state(), arrived(simulation));
  return touched && !is_any_unfinished(simulation.state(), *touched) ? touched : std::nullopt;
}

bool JobCycle::are_later_jobs_irrelevant(const Simulation& simulation,
                                         std::optional<std::uint32_t> touched) const {
  if (!ignores_waiting_ || !touched) return false;
  const State& state = simulation.state();
  std::vector<JobId> held;
  for (const MessageRow& row : state.messages) {
    if (row.state > MessageState::unsettled || index(row.job) >= *touched) continue;
    if (std::find(held.begin(), held.end(), row.job) != held.end()) return false;
    held.push_back(row.job);
  }
  // A handler that outlives its delivery can meet the redelivery.
  for (const DeliveryRow& row : state.deliveries) {
    if (row.client_side < ClientSide::done && row.broker_side != BrokerSide::unsettled) return false;
  }
  bool may_meet = state.submissions.any_of(is_pending);
  state.queue.for_each([&](Time at, std::uint64_t, const Event& event) {
    const bool is_request = event.signal == Signal::request_arrives || event.signal == Signal::work_done;
    may_meet = may_meet || event.signal == Signal::publish_arrives ||
               (is_request && may_outlive_attempt(state, board_, at, event));
  });
  return !may_meet;
}

}  // namespace ackboard
