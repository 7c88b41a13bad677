#include "try/core/drive/injector.hpp"

#include <algorithm>
#include <csignal>

#include "try/core/judge/checker.hpp"
#include "try/sources/source.hpp"

namespace ackboard::trial {

void Injector::trace(Run& run, const Moment& moment, std::string_view detail, bool arrives) {
  if (moment.kind == MomentKind::settled) return;  // the trace already shows the acknowledgment
  std::string text = moment_sentence(moment, kind_);
  Crossing crossing = crossing_of(moment, kind_);
  text.insert(text.size() - 1, detail);
  crossing.what += detail;
  if (run.is_duplicating) text.insert(0, "Second copy: ");
  if ((run.is_duplicating && (kind_.has_queue || run.needs_replica())) ||
      (run.has_two_processes && moment.job == 2))
    (crossing.from == Party::consumer ? crossing.from : crossing.to) = Party::second;
  recorder.trace(run, text, StoryLine::Kind::crossing, crossing);
  run.story.back().arrives = arrives;
}

Task<bool> Injector::at(MomentKind point, Job* job, ConnectionPointer connection, const Sight* request,
                        std::string_view detail) {
  Consumer& consumer = *connection->consumer;
  if (consumer.is_dead || job == nullptr) co_return !consumer.is_dead;
  Run& run = recorder.run_of(*job);
  if (point == MomentKind::delivered) consumer.last_job = job;
  if (run.pace == Pace::saturated) co_return co_await at_in_saturated_run(point, *job, connection);
  if (!run.is_serial()) co_return co_await at_in_concurrent_run(point, *job, connection);
  supervisor_.trace_output(run);
  if (run.is_duplicating) {  // the event may belong to either copy, so it is no injection point
    ++job->seen_of_copy[point];
    trace(run, {point, job->number, 1}, detail, true);
    co_return true;
  }
  const Moment moment{point, job->number, ++job->seen[point]};
  if (run.is_baseline() && job->seen.size() > 1)
    traits.longest_step = std::max(traits.longest_step, loop.since(job->last_seen_at));
  job->last_seen_at = loop.now();
  if (run.is_baseline() && point_of(point, kind_).faults == PointFaults::kill_child &&
      source_->is_from_child(*connection))
    traits.further.works_in_child = true;
  if (run.has_race() && point == MomentKind::settled && run.jobs.back().is_in_progress())
    run.last_delivered = run.job_count;
  run.moments.push_back(moment);
  job->sights.push_back(request != nullptr ? *request : Sight{point});
  const bool hits =
      &run == consumer.run && run.hits_at(moment);  // late work for an earlier run meets no fault
  trace(run, moment, detail,
        !hits || makes_copy(run.faults[run.hits].action) || is_error(run.faults[run.hits].action) ||
            run.has_race() || is_sigterm(run.faults[run.hits].action));
  loop.notify();
  if (run.is_baseline()) co_await probe_.at(point, *job);
  const bool is_second_error = run.starts_with(FaultAction::batch_fail) && job->attempts == 1 &&
                               moment == Moment{run.faults[0].moment.kind, 3};
  if (!hits && (is_in_outage(point, *job) || is_second_error)) {
    recorder.trace(run, std::string(point_of(point, kind_).error), StoryLine::Kind::fault);
    connection->error = FaultAction::fail;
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
      return std::ranges::all_of(run.jobs, [&](const Job& each) { return &each == &job || each.is_settled; });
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

Task<> Injector::send_extra_before(Run& run) {
  if (!run.faults.empty() && shapes_run(run.faults.front().action)) run.hits = 1;
  run.is_ungated = run.starts_with(FaultAction::batch) || run.is_one_batch();
  if (run.faults.empty() || run.faults.front().action != FaultAction::replay) co_return;
  co_await source_->send_extra(run.jobs[run.faults.front().moment.job - 1], Extra::older_event);
  run.last_delivered = 0;
}

Task<> Injector::send_extra_after(Run& run) {
  if (run.hits == run.faults.size() || !is_extra(run.faults.front().action) || run.is_stuck) co_return;
  const auto [action, moment] = run.faults.front();
  const Extra extra = action == FaultAction::second_event ? Extra::second_event
                      : action == FaultAction::republish  ? Extra::republished
                                                          : Extra::older_event;
  recorder.trace(run, fault_sentence(run.faults, kind_) + ".", StoryLine::Kind::fault);
  run.jobs[moment.job - 1].is_older = extra == Extra::older_event;
  const bool is_sent = co_await source_->send_extra(run.jobs[moment.job - 1], extra);
  if (is_sent) ++run.hits;
  if (works_after_ack(history)) co_await loop.sleep(std::min(Timeouts::kHold, 2 * traits.work_after_ack));
}

Task<bool> Injector::apply_next_fault(Job& job, ConnectionPointer connection) {
  Run& run = recorder.run_of(job);
  const TrialFault fault = run.faults[run.hits++];
  const auto announce = [&](std::string_view text) {
    recorder.trace(run, std::string(text), StoryLine::Kind::fault);
  };
  last_hit_ = connection->consumer;
  switch (fault.action) {
    case FaultAction::slow_kill:
      announce("Ackboard pauses this step, as if it were slow.");
      co_await source_->until_commit_timer(job);
      [[fallthrough]];
    case FaultAction::kill:
      announce("Ackboard kills your consumer and restarts it.");
      supervisor_.kill(*connection->consumer);
      co_return false;
    case FaultAction::next_day:
      announce("Ackboard kills your consumer and restarts it with a clock that is one day ahead.");
      run.is_next_day = true;
      supervisor_.kill(*connection->consumer);
      co_return false;
    case FaultAction::sigterm:
    case FaultAction::batch_sigterm:
      announce("Ackboard sends SIGTERM to your consumer.");
      co_await terminate(connection->consumer);
      // The consumer did not wait for the response, so its request need not have arrived.
      if (connection->consumer->is_reaped && party_at(fault.moment.kind) != Party::source) co_return false;
      break;
    case FaultAction::race:
    case FaultAction::cross_race:
    case FaultAction::related_race:
      announce(std::string("Ackboard pauses this payment here and delivers the next one") +
               (run.has_two_processes ? " to a second process." : "."));
      co_await race(job, connection->consumer);
      break;
    case FaultAction::kill_child:
      announce("Ackboard kills the child process that is doing this work. The other processes keep running.");
      if (const pid_t child = connection->process(); child > 0) ::kill(child, SIGKILL);
      connection->close();
      co_return false;
    case FaultAction::cut:
      announce("Ackboard resets this connection.");
      connection->reset();
      co_return false;
    case FaultAction::fail:
    case FaultAction::busy:
      announce(fault.action == FaultAction::fail
                   ? point_of(fault.moment.kind, kind_).error
                   : "The provider responds that the first request is still in progress (409).");
      connection->error = fault.action;
      break;
    case FaultAction::batch_fail:
    case FaultAction::outage:
      announce(point_of(fault.moment.kind, kind_).error);
      connection->error = FaultAction::fail;
      if (fault.action == FaultAction::outage)
        outage_ = {&job, fault.moment.kind, job.attempts, loop.now() + Timeouts::kOutage};
      break;
    case FaultAction::stall:
      announce("The provider delays its response.");
      co_await stall(run, connection);
      break;
    case FaultAction::twin:
    case FaultAction::replica:
      announce("Ackboard pauses the first copy here" + std::string(kind_.before_duplicate) +
               " and delivers the same payment " +
               (kind_.has_queue || fault.action == FaultAction::replica ? "to a second process." : "again."));
      co_await duplicate(fault, job, connection->consumer);
      co_return true;
    default:  // an Extra is not sent at an injection point
      break;
  }
  co_return !connection->consumer->is_dead;
}

bool Injector::is_in_outage(MomentKind point, const Job& job) const {
  return outage_.job == &job && outage_.point == point && outage_.delivery == job.attempts &&
         loop.now() < outage_.end;
}

// The event stays paused while the consumer's signal handler runs. With --wait, it outlasts a drain timeout.
Task<> Injector::terminate(ConsumerPointer consumer) {
  supervisor_.terminate(*consumer);
  const Condition has_exited = [&] { return consumer->is_reaped; };
  const Millis window = std::clamp(options.wait, Timeouts::kBlocked, Timeouts::kHold);
  Run& run = *consumer->run;
  run.is_stalled = true;
  // Messages keep coming until the consumer stops them.
  if (!run.is_ungated && traits.charges_name_jobs &&
      party_at(run.faults.front().moment.kind) != Party::source) {
    co_await waiter_.until_idle(consumer, Timeouts::kAfterJob, Timeouts::kGrace, has_exited);
    run.is_ungated = !has_exited();
    loop.notify();
    if (run.is_ungated) co_await source_->overtake(run.jobs.back(), consumer);
  }
  co_await waiter_.until_idle(consumer, window, std::max(window, Timeouts::kGrace), has_exited);
  run.is_stalled = false;
  loop.notify();
  loop.spawn(waiter_.end_grace_period(consumer));
}

// The pause ends when the other job is done, or when it waits for the paused one: idle, or in a retry loop.
Task<> Injector::race(Job& job, ConsumerPointer paused) {
  Run& run = recorder.run_of(job);
  Job& other = run.jobs.back();
  run.is_stalled = run.is_ungated = true;
  paused->is_paused = run.has_two_processes;
  loop.notify();
  const ConsumerPointer receiver = co_await source_->overtake(other, paused);
  const Condition is_over = [&] {
    return (other.is_settled && !works_after_ack(history)) ||
           other.sights.size() > 3 * history.baseline.sights.size();
  };
  const Millis window =
      std::max(waiter_.blocked_window(), std::min(Timeouts::kGrace, 2 * traits.work_after_ack));
  if (receiver) co_await waiter_.until_idle(receiver, window, Timeouts::kIdleLimit, is_over);
  if (run.has_two_processes && (!receiver || other.seen.empty() || paused->last_job == &other))
    run.gap = "some races between two processes (the second process did not receive the payment)";
  recorder.trace(run, other.is_settled ? "Payment 1 continues." : "Payment 2 waits, so payment 1 continues.");
  run.is_stalled = paused->is_paused = false;
  run.last_delivered = job.number;
  loop.notify();
}

Task<> Injector::stall(Run& run, ConnectionPointer connection) {
  run.is_stalled = true;
  const Elapsed end = loop.now() + options.wait;
  while (loop.now() < end && !connection->has_hung_up()) co_await loop.sleep(Timeouts::kFastPoll);
  run.is_stalled = false;
  recorder.trace(run, connection->has_hung_up() ? "Your consumer stops waiting for the response."
                                                : "The provider finally responds.");
  loop.notify();
}

Task<> Injector::duplicate(TrialFault fault, Job& job, ConsumerPointer consumer) {
  Run& run = recorder.run_of(job);
  run.is_duplicating = true;
  co_await source_->deliver_duplicate(job, consumer, fault.action);
  const Millis relay_poll = std::min(Timeouts::kHold, 2 * traits.work_after_ack);
  co_await loop.sleep(relay_poll);  // a relay may produce the duplicate
  run.is_duplicating = false;
  if (run.hits_at(fault.moment)) co_return;
  recorder.trace(run, fault.moment.kind == MomentKind::published
                          ? "The message that the first copy published is lost with its connection."
                      : consumer->is_dead ? "The first process has exited, but its request still arrives."
                                          : "The first copy continues.");
}

}  // namespace ackboard::trial
