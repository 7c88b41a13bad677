#include "try/live/injector.hpp"

#include <algorithm>

#include "try/core/guess/operations.hpp"
#include "try/core/guess/told_moment.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/known_queues.hpp"
#include "try/live/source.hpp"
#include "try/live/transcript.hpp"
#include "try/process/process_state.hpp"
#include "try/process/program_parts.hpp"
#include "try/process/worker_pool.hpp"

namespace ackboard::trial {

namespace {

bool lets_event_arrive(FaultAction action) {
  return makes_copy(action) || is_error(action) || is_race(action) || is_sigterm(action) ||
         kind_of(action).makes(Move::rebalance) || kind_of(action).makes(Move::add_work);
}

// A relay needs no delivery to work on rows that another process has stored.
bool may_relay_for_other(const History& history, const Supervisor& supervisor, const Consumer& consumer) {
  const bool is_second = consumer.run->has_two_processes && &consumer != supervisor.current().get();
  return (consumer.run->hits > 0 || is_second) && may_have_relay(history);
}

// The sender of webhooks and the services record their own lines, which have results.
void transcribe_queue_event(const TrialContext& context, const StoryLine& line, MomentKind point) {
  using Kind = TranscriptLine::Kind;
  if (is_publish(point)) transcribe(context, {"queue", line.crossing.what});
  if (!source_has(context.options, SourceProperty::pulls_work)) return;
  if (point == MomentKind::delivered)
    transcribe(context, {.peer = "message", .request = line.text, .kind = Kind::message});
  if (point == MomentKind::acknowledged)
    transcribe(context, {.peer = "response", .request = line.text, .kind = Kind::response});
}

}  // namespace

void Injector::trace(Run& run, const Moment& moment, const Connection& connection, const Sight* request,
                     std::string_view detail, bool arrives) {
  if (moment.kind == MomentKind::settled) return;  // the trace already shows the acknowledgment
  const std::string operation = request == nullptr ? "" : request->operation;
  const std::string shown = detail.empty() && !operation.empty() ? ": " + operation : std::string(detail);
  recorder.trace(run, "", StoryLine::Kind::crossing);
  StoryLine& line = run.story.back();
  line.arrives = arrives;
  line.moment = moment;
  line.is_read = request != nullptr && request->durability == Durability::read;
  line.request = shown.starts_with(": ") ? shown.substr(2) : operation;
  const ToldMoment told = told_moment(run.story);
  SourceKind words = kind_;
  words.calls_api = words.calls_api || !told.other_operation.empty();
  line.text = (run.is_duplicating ? kSecondCopyPrefix : "") + moment_sentence(told.moment, words);
  line.text.insert(line.text.size() - 1, shown);
  line.crossing = crossing_of(moment, words);
  line.crossing.what += shown;
  if ((run.is_duplicating &&
       (source_has(kind_, SourceProperty::duplicates_in_second_process) || run.has_two_processes)) ||
      (run.has_two_processes && run.has_race() && moment.job == 2))
    (line.crossing.from == Party::consumer ? line.crossing.from : line.crossing.to) = Party::second;
  if (is_transcribed(history)) transcribe_queue_event(*this, line, moment.kind);
  on_event(line, connection);
}

bool Injector::is_effect_of_start(Consumer& consumer, const std::string& form, bool is_usual) {
  if (!consumer.is_starting()) return false;
  const std::uint32_t count = ++consumer.start.unnamed_effects[form];
  const Run& run = *consumer.run;
  std::uint32_t& without_faults = effects_of_start_[form];
  if (run.index < history.fault_free_runs) without_faults = count;
  return !is_usual || count <= without_faults ||
         (run.hits == 0 && run.exits == 0 && run.is_serial() &&
          !may_relay_for_other(history, supervisor_, consumer));
}

// Any other step ends the start. The requests and mails that come this far belong to a payment.
bool Injector::is_step_of_start(MomentKind point, Consumer& consumer) {
  if (point == MomentKind::delivered && source_has(kind_, SourceProperty::responds_to_sender)) return false;
  if (is_unnamed_read(point)) return consumer.is_starting() && !hides_deliveries_;
  const bool is_work = party_at(point) == Party::source ||
                       party_at(point) == party_at(MomentKind::requested) ||
                       party_at(point) == party_at(MomentKind::mailing) || point == MomentKind::published;
  const bool may_recover = hides_deliveries_ || may_relay_for_other(history, supervisor_, consumer);
  if (!is_work && !may_recover && consumer.is_starting()) return true;
  if (!consumer.is_starting() || point == MomentKind::delivered || (may_recover && is_work))
    supervisor_.end_start(consumer);
  return false;
}

void Injector::learn_from_baseline(MomentKind point, const Job& job, const Connection& connection) {
  const Consumer& consumer = *connection.consumer;
  // A library's poll can come long before the job, and Ackboard may see a job's end long after it.
  const bool is_step =
      !hides_deliveries_ ||
      (party_at(point) != Party::source && std::ranges::any_of(job.sights, [](const Sight& each) {
         return !each.queue.is_of_library || !is_unnamed_step(each.kind);
       }));
  if (!consumer.run->is_watched && job.seen.size() > 1 && is_step)
    traits.longest_step =
        std::max(traits.longest_step, loop.since(std::max(job.last_seen_at, consumer.start.ended_at)));
  traits.may_handle_sigterm = traits.may_handle_sigterm || !dies_at_sigterm(consumer.group);
  if (point == MomentKind::delivered && source_has(kind_, SourceProperty::pulls_work) && job.number == 1 &&
      traits.client_library.empty())
    traits.client_library = client_library_in(program_parts(connection.process()), kind_.selector.name);
  if (point == MomentKind::delivered) mentions_at_delivery_ = recorder.mentions();
  if (job.number > 1 &&
      std::ssize(job.sights) - std::ranges::count_if(job.sights, is_unnamed_read, &Sight::kind) == 1)
    traits.names_payment_first = recorder.mentions() != mentions_at_delivery_;
}

// A reused process leaves out the steps of its first payment. They keep their numbers, so that a fault's name
// selects the same step as in a new process.
void Injector::count_warm_up_steps(Job& job, const Sight& next) {
  for (const Sight& step : warm_up_steps().left_out_before(job, next)) {
    recorder.run_of(job).moments.push_back(count_step(step.kind, job.number, job.seen));
    job.sights.push_back(step);
  }
}

void Injector::note_sender(Job& job, const Connection& connection) {
  Sight& sight = job.sights.back();
  const Consumer& consumer = *connection.consumer;
  const bool can_kill = job.run == 0 && point_of(sight.kind, kind_).faults == PointFaults::kill_child;
  const bool has_worker = source_has(options, SourceProperty::hands_to_worker);
  if (!can_kill && !has_worker) return;
  const pid_t sender = sender_on(connection);
  if (has_worker) sight.is_of_worker = sender > 0 ? is_of_worker_command(consumer, sender) : job.is_settled;
  if (!can_kill) return;
  sight.is_outside_pool = !is_pool_child(consumer, sender) && !source_->works_beside_reader(consumer, sender);
  traits.further.works_in_child = traits.further.works_in_child || !sight.is_outside_pool;
}

void Injector::pass_over(const Consumer& consumer, const std::string& form, bool is_routine) {
  constexpr std::size_t kMostForms = 2'000, kLongestForm = 200;
  const Run& run = *consumer.run;
  if (!run.is_baseline() || traits.unplaced_requests.size() == kMostForms) return;
  traits.unplaced_requests[form.substr(0, kLongestForm)].insert(
      is_routine || run.is_watched ? 0 : run.last_delivered);
}

Task<bool> Injector::at_unnamed_message(std::string destination, std::string content,
                                        ConnectionPointer connection, MomentKind point) {
  Sight sight = UnnamedMessages::sight_of(destination, content);
  sight.kind = point;
  Job* const job = connection->consumer->is_starting() ? nullptr : unnamed_messages.job_of(sight);
  if (job == nullptr) pass_over(*connection->consumer, "a message to " + sight.operation, true);
  co_return co_await at(point, job, connection, &sight);
}

Task<bool> Injector::at(MomentKind point, Job* job, ConnectionPointer connection, const Sight* request,
                        std::string_view detail) {
  Consumer& consumer = *connection->consumer;
  // A proxy has several points for one request, so it calls pass_over() itself.
  if (job == nullptr && request != nullptr && party_at(point) == party_at(MomentKind::requested))
    pass_over(consumer, request->operation, false);
  if (consumer.is_dead || job == nullptr || recorder.is_closed(job->id)) co_return !consumer.is_dead;
  const Skipper::Hold hold(waiter_.skipper);
  Run& run = recorder.run_of(*job);
  if (point == MomentKind::delivered) consumer.last_job = job;
  // After a fault, the steps of a start are still numbered, because the names of pairs count them.
  const bool is_of_start = is_step_of_start(point, consumer);
  if (is_of_start && request != nullptr) pass_over(consumer, request->operation, true);
  if (is_of_start && (run.hits == 0 || !run.is_serial())) co_return true;
  if (run.pace == Pace::saturated) co_return co_await at_in_saturated_run(point, *job, connection);
  if (!run.is_serial()) co_return co_await at_in_concurrent_run(point, *job, connection);
  // A SQLite commit names no payment, so one that comes long after the last step may be a heartbeat.
  if (run.is_watched && point == MomentKind::written && job->sights.back().kind == MomentKind::settled)
    co_return true;
  if (takes_over_in_race(*job, consumer)) co_await yield_to_paused(*job);
  supervisor_.trace_output(run);
  if (run.is_duplicating) {  // the event may belong to either copy, so it is no injection point
    const bool yields = waits_for_first_copy(point, *job, consumer);
    ++job->seen_of_copy[point];
    trace(run, {point, job->number, 1}, *connection, request, detail, true);
    if (yields) co_await yield_to_first_copy(run);
    co_return !yields || !consumer.is_dead;
  }
  Sight sight = request != nullptr ? *request : Sight{point};
  if (run.is_reused && job->number == 1) count_warm_up_steps(*job, sight);
  const Moment moment = count_step(point, job->number, job->seen);
  if (run.is_baseline()) learn_from_baseline(point, *job, *connection);
  // The first run cannot tell yet whether such a message is a heartbeat.
  if (!is_unnamed_read(point) &&
      !(run.is_baseline() && job->is_settled && point == MomentKind::unnamed_publish)) {
    job->last_seen_at = loop.now();
    job->skipped_at_step = skipped_time;
  }
  if (run.has_race() && point == MomentKind::settled && run.jobs.at(1).is_in_progress())
    run.last_delivered = 2;
  if (party_at(point) != Party::source) source_->note_step(*job);
  run.moments.push_back(moment);
  sight.is_of_start = is_of_start;
  job->sights.push_back(std::move(sight));
  if (run.is_baseline() || run.starts_with(FaultAction::long_outage)) note_sender(*job, *connection);
  // Late work for an earlier run meets no fault.
  const bool hits = &run == consumer.run && run.hits_at(moment) && (!is_of_start || !options.fault.empty());
  trace(run, moment, *connection, request, detail, !hits || lets_event_arrive(run.faults[run.hits].action));
  loop.notify();
  if (while_held && point != MomentKind::settled) {
    co_await while_held(run, connection);
    if (consumer.is_dead) co_return false;
  }
  if (run.is_baseline()) co_await probe_.at(point, *job);
  if (const ServiceError* const error = outage_.error_for(*job)) {
    announce(run, error->trace);
    connection->error = error;
    co_await outage_.slow_down();
  }
  if (const ServiceError* const error = hits ? nullptr : spread_error(moment, *job)) {
    announce(run, error->trace);
    connection->error = error;
  }
  if (hits || connection->error != nullptr) waiter_.leases.note_fault(*job);
  if (!hits && lockstep_.holds_last_step_of(*job, consumer)) {
    co_await lockstep_.take_turn(*source_, *job, connection->consumer);
    co_return !consumer.is_dead;
  }
  if (!hits) co_return true;
  run.moments_at_hit = run.moments.size();
  bool may_pass = true;
  while (may_pass && run.hits_at(moment))  // a copy that was paused here can meet a second fault here
    may_pass = co_await apply_next_fault(*job, connection);
  co_return may_pass;
}

Task<bool> Injector::at_each(MomentKind point, const std::vector<Job*>& jobs, ConnectionPointer connection) {
  for (Job* const job : jobs) {
    const bool may_pass = co_await at(point, job, connection);
    if (!may_pass) co_return false;
  }
  co_return true;
}

Task<bool> Injector::at_in_concurrent_run(MomentKind point, Job& job, ConnectionPointer connection) {
  Run& run = recorder.run_of(job);
  ++job.seen[point];
  const bool is_overtaken = run.pace == Pace::overtaken;
  std::uint32_t events = 0;
  for (const Job& each : run.jobs)
    events += !is_overtaken || each.number == 1 ? count_of(each.seen, point) : 0;
  if ((is_overtaken && job.number != 1) || !run.hits_at({point, events, 1})) co_return true;
  if (is_overtaken) {  // a slow job reveals what jobs share: a transaction, or an acknowledgment
    source_->deliver_others(job, connection->consumer);
    const Condition are_done = [&] {
      return std::ranges::all_of(
          run.jobs, [&](const Job& each) { return &each == &job || each.is_settled || each.is_withheld; });
    };
    co_await waiter_.until_idle(connection->consumer, waiter_.blocked_window(), Timeouts::kIdleLimit,
                                are_done);
  }
  co_return co_await apply_next_fault(job, connection);
}

// All jobs arrive at once, and the database stalls until they wait for the connections of the consumer's
// pool. Then it serves them slowly.
Task<bool> Injector::at_in_saturated_run(MomentKind point, Job& job, ConnectionPointer connection) {
  const Run& run = recorder.run_of(job);
  if (++job.seen[point] == 1 && point == MomentKind::delivered && job.number == 1) {
    is_database_stalled_ = true;
    source_->deliver_others(job, connection->consumer);
    loop.spawn(kill_when_one_is_settled(job, connection));
  }
  const bool is_query = point == MomentKind::queried || point == MomentKind::calling;
  if (run.hits > 0 || (!is_query && point != MomentKind::committing)) co_return true;
  while (is_database_stalled_) co_await loop.changed();
  database_free_at_ =
      std::max(database_free_at_, loop.now()) + (is_query ? Timeouts::kSlowQuery : Timeouts::kSlowCommit);
  co_await loop.sleep(std::chrono::ceil<Millis>(database_free_at_ - loop.now()));
  co_return !connection->consumer->is_dead;
}

Task<> Injector::kill_when_one_is_settled(Job& job, ConnectionPointer connection) {
  const Run& run = recorder.run_of(job);
  const Consumer& consumer = *connection->consumer;
  co_await waiter_.until_idle(connection->consumer, waiter_.blocked_window(), Timeouts::kIdleLimit);
  is_database_stalled_ = false;
  loop.notify();
  while (!consumer.is_dead && std::ranges::none_of(run.jobs, &Job::is_settled))
    co_await loop.changed(Timeouts::kExitPoll);
  if (!consumer.is_dead) co_await apply_next_fault(job, connection);
}

}  // namespace ackboard::trial
