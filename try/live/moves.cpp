// The part of the injector that makes moves. The consumer stays paused at its point until a move returns.
#include <csignal>

#include "try/core/compare/runs.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/plan/points.hpp"
#include "try/live/injector.hpp"
#include "try/live/source.hpp"
#include "try/process/processes.hpp"
#include "try/process/worker_pool.hpp"

namespace ackboard::trial {
namespace {

// A library's bookkeeping is spared, so only the retries of a refused job get its error.
bool meets_server_state(const ServiceError& state, Spread spread, const Sight& first, const Sight& request) {
  if (request.service != first.service || dependency_of(request) != dependency_of(first) ||
      !state.fits(request.command(), {}))
    return false;
  return spread == Spread::none || first.queue.is_of_library ? request.form == first.form
                                                             : !request.queue.is_of_library;
}

}  // namespace

bool is_copy_in_loop(const History& history, const Job& job,
                     const std::map<MomentKind, std::uint32_t>& before) {
  return std::ranges::any_of(job.seen_of_copy, [&](const auto& each) {
    return each.second > count_of(before, each.first) + history.baseline.sights.size();
  });
}

void Injector::announce(Run& run, std::string_view text) {
  recorder.trace(run, std::string(text), StoryLine::Kind::fault);
}

Task<bool> Injector::apply_next_fault(Job& job, ConnectionPointer connection) {
  Run& run = recorder.run_of(job);
  const TrialFault fault = run.faults.at(run.hits++);
  last_hit_ = connection->consumer;
  last_hit_at_ = loop.now();
  bool may_pass = true;
  for (const Move move : kind_of(fault.action).moves) {
    if (move != Move::none) may_pass = co_await make(move, fault, job, connection);
  }
  co_return may_pass;
}

Task<bool> Injector::make(Move move, TrialFault fault, Job& job, ConnectionPointer connection) {
  Run& run = recorder.run_of(job);
  const ConsumerPointer consumer = connection->consumer;
  switch (move) {
    case Move::none:
      break;
    case Move::kill:
      announce(run, source_has(kind_, SourceProperty::exits_after_work) ? "Ackboard kills this run."
                    : run.is_next_day
                        ? "Ackboard kills your consumer and restarts it with a clock that is one day ahead."
                        : "Ackboard kills your consumer and restarts it.");
      supervisor_.kill(*consumer);
      break;
    case Move::kill_child:
      co_await kill_child(run, connection);
      co_return false;
    case Move::cut:
      announce(run, "Ackboard resets this connection.");
      connection->reset();
      co_return false;
    case Move::fail:
      fail(fault, job, *connection);
      break;
    case Move::delay:
      co_await stall(run, connection);
      break;
    case Move::redeliver:
      co_await duplicate(fault, job, consumer);
      co_return true;
    case Move::send_rival:
      co_await send_rival(fault, job, consumer);
      break;
    case Move::overtake:
      if (!run.is_lockstep()) co_await race(job, consumer);
      break;
    case Move::terminate:
      co_await terminate(consumer);
      // The consumer did not wait for the response, so its request need not have arrived.
      if (consumer->is_reaped && party_at(fault.moment.kind) != Party::source) co_return false;
      break;
    case Move::outlast_commit_timer:
      announce(run, "Ackboard pauses this step, as if it were slow.");
      co_await source_->until_commit_timer(job);
      break;
    case Move::rebalance:
      announce(run, "Ackboard pauses this step and begins a rebalance of your consumer's group.");
      co_await source_->rebalance(consumer, kind_of(fault.action).ownership);
      break;
    case Move::add_work:
      announce(run, "Ackboard pauses this run here and makes payment 2 due.");
      co_await source_->add_work(run.jobs.at(1));
      break;
    case Move::shift_clock:
      run.is_next_day = true;
      break;
  }
  co_return !consumer->is_dead;
}

// A launcher such as a file watcher neither replaces its child nor exits. A health check would restart it.
Task<> Injector::kill_child(Run& run, ConnectionPointer connection) {
  Consumer& consumer = *connection->consumer;
  const pid_t child = sender_on(*connection);
  const bool has_reader = source_->works_beside_reader(consumer, child);
  if (!has_reader && !is_pool_child(consumer, child)) {
    announce(run, "No child process sent this request, so Ackboard kills your consumer and restarts it.");
    supervisor_.kill(consumer);
    co_return;
  }
  announce(run,
           "Ackboard kills the child process that is doing this work. The other processes keep running.");
  const bool is_supervised = has_reader || has_working_ancestor(consumer, child);
  const std::vector<pid_t> before = processes_of(consumer.group);
  ::kill(child, SIGKILL);
  connection->close();
  // Responses to the dead child can still arrive.
  const auto requests = [&] {
    return std::ranges::count_if(run.moments, [this](const Moment& each) {
      return party_at(each.kind) != Party::source && !point_of(each.kind, kind_).is_inbound;
    });
  };
  const auto requests_before = requests();
  const auto can_go_on = [&] {
    return is_supervised || consumer.run != &run || requests() > requests_before || consumer.is_dead ||
           std::ranges::any_of(processes_of(consumer.group), [&](pid_t each) {
             return std::ranges::count(before, each) == 0 && is_pool_child(consumer, each);
           });
  };
  for (const Elapsed end = loop.now() + Timeouts::kGrace; loop.now() < end;) {
    if (can_go_on()) co_return;
    co_await loop.sleep(Timeouts::kFastPoll);
  }
  recorder.trace(run, "No process takes the child's place, so Ackboard restarts your consumer.");
  supervisor_.kill(consumer);
}

void Injector::fail(const TrialFault& fault, Job& job, Connection& connection) {
  const FaultKind& kind = kind_of(fault.action);
  Run& run = recorder.run_of(job);
  const Sight& request = sight_at(run, fault.moment);
  connection.error = error_at(request, kind, kind_);
  if (connection.error == nullptr) {
    if (!request.service) throw std::logic_error("the injection point does not have this error");
    run.go_astray("some errors of Redis (your consumer sent its requests in another order)");
    return;
  }
  announce(run, connection.error->trace);
  if (kind.spread == Spread::dependency) outage_.begin(job);
  let_error_last(kind, job, *connection.error, fault.moment);
}

void Injector::let_error_last(const FaultKind& kind, const Job& job, const ServiceError& error,
                              const Moment& moment) {
  constexpr Millis kServerState{2'000};  // Celery sends a refused command three more times within 1 s
  const Run& run = history.runs[job.run];
  const bool is_state = kind.spread == Spread::none && error.state_of;
  if (kind.spread == Spread::retries || kind.spread == Spread::all_attempts || is_state)
    lasting_[job.id] = {&error,
                        kind.spread,
                        sight_at(run, moment),
                        job.attempts - job.seeks,
                        loop.now_with_skips() + (is_state ? kServerState : Timeouts::kOutage),
                        moment.count,
                        run.exits};
}

bool Injector::has_lasting_error(const Job& job) const {
  constexpr std::uint32_t kMostSeeks = 15;        // Spring Kafka gives up after 9
  constexpr std::uint32_t kMostSdkAttempts = 10;  // of boto3 at DynamoDB, within 26 s
  const auto found = lasting_.find(job.id);
  if (found == lasting_.end()) return outage_.is_on_for(job);
  const LastingError& error = found->second;
  if (error.error->state_of && error.exits != history.runs[job.run].exits) return false;
  const bool is_in_sdk = error.error->kind == ErrorKind::rate_limited &&
                         count_of(job.seen, error.request.kind) < error.first_request + kMostSdkAttempts;
  return error.spread == Spread::all_attempts ||
         (error.delivery == job.attempts - job.seeks && job.seeks <= kMostSeeks &&
          loop.now_with_skips() < error.end + (is_in_sdk ? Timeouts::kLease : Millis(0)));
}

const ServiceError* Injector::server_state(const Run& run) const {
  for (const auto& [id, lasting] : lasting_) {
    const auto job = std::ranges::find(run.jobs, id, &Job::id);
    if (job != run.jobs.end() && !job->is_settled && lasting.error->state_of &&
        lasting.spread != Spread::all_attempts && has_lasting_error(*job))
      return lasting.error;
  }
  return nullptr;
}

const ServiceError* Injector::spread_error(const Moment& moment, const Job& job) {
  if (lasting_.contains(job.id) && has_lasting_error(job)) {
    const LastingError& lasting = lasting_.at(job.id);
    const Sight &first = lasting.request, &request = job.sights.back();
    const bool fits = lasting.error->state_of
                          ? meets_server_state(*lasting.error, lasting.spread, first, request) &&
                                !point_of(moment.kind, kind_).errors.empty()
                          : first.kind == moment.kind && (lasting.error->kind == ErrorKind::unavailable ||
                                                          first.operation == request.operation);
    return fits ? lasting.error : nullptr;
  }
  // The payments of a batch can reach the point in any order.
  for (const auto& [action, at, order] : history.runs[job.run].faults) {
    const FaultKind& kind = kind_of(action);
    if (!kind.fails_two_of_batch() || job.attempts != 1 || moment != Moment{at.kind, at.job + 1}) continue;
    const ServiceError* const error = error_at(job.sights.back(), kind, kind_);
    if (error != nullptr) let_error_last(kind, job, *error, moment);
    return error;
  }
  return nullptr;
}

// The event stays paused while the consumer's signal handler runs. With --wait, it outlasts a drain timeout.
Task<> Injector::terminate(ConsumerPointer consumer) {
  announce(*consumer->run, "Ackboard sends SIGTERM to your consumer.");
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
    if (run.is_ungated) co_await source_->overtake(run.jobs.at(1), consumer);
  }
  co_await waiter_.until_idle(consumer, window, std::max(window, Timeouts::kGrace), has_exited);
  run.is_stalled = false;
  loop.notify();
  loop.spawn(waiter_.end_grace_period(consumer));
}

// The pause ends when the other job is done, or when it waits for the paused one: idle, or in a retry loop.
Task<> Injector::race(Job& job, ConsumerPointer paused) {
  Run& run = recorder.run_of(job);
  Job& other = run.jobs.at(1);
  announce(run, std::string("Ackboard pauses this payment here and delivers the next one") +
                    (run.has_two_processes ? " to a second process." : "."));
  run.is_stalled = run.is_ungated = true;
  is_race_over_ = false;
  paused->is_paused = run.has_two_processes;
  loop.notify();
  const ConsumerPointer receiver = co_await source_->overtake(other, paused);
  const Condition is_over = [&] {
    return is_race_over_ || (other.is_settled && !works_after_ack(history)) ||
           other.sights.size() > 3 * history.baseline.sights.size();
  };
  if (receiver) co_await waiter_.until_overtaken(receiver, is_over);
  if (run.has_two_processes &&
      (!receiver || receiver->start.is_loading || other.seen.empty() || paused->last_job == &other))
    run.gap = "some races between two processes (the second process did not receive the payment)";
  recorder.trace(run, other.is_settled || is_race_over_ ? "Payment 1 continues."
                                                        : "Payment 2 waits, so payment 1 continues.");
  run.is_stalled = paused->is_paused = false;
  run.last_delivered = job.number;
  loop.notify();
}

// A second worker that has done the customer's other payment goes on to the paused one if its lease is short.
bool Injector::takes_over_in_race(const Job& job, const Consumer& consumer) const {
  const Run& run = history.runs[job.run];
  return run.account && run.has_race() && run.is_stalled && run.has_two_processes && !consumer.is_paused &&
         job.number == 1 && !run.jobs.at(1).seen.empty() && hides_deliveries_;
}

// The paused worker finishes first. Otherwise its stale write would be dropped as a duplicate.
Task<> Injector::yield_to_paused(Job& job) {
  const ConsumerPointer paused = last_hit();
  is_race_over_ = true;
  loop.notify();
  const Condition is_done = [&job] { return job.is_settled; };
  if (paused) co_await waiter_.until_idle(paused, waiter_.blocked_window(), Timeouts::kIdleLimit, is_done);
}

// The second worker has made the write at which the first is paused, and is about to take its next step.
bool Injector::waits_for_first_copy(MomentKind point, const Job& job, const Consumer& consumer) const {
  const Run& run = history.runs[job.run];
  if (run.hits == 0 || &consumer == last_hit().get()) return false;
  const auto& [action, moment, order] = run.faults[run.hits - 1];
  return kind_of(action).interleaves && moment.job == job.number &&
         count_of(job.seen_of_copy, moment.kind) >=
             (source_has(kind_, SourceProperty::finds_due_work) ? moment.count : 1) &&
         point != MomentKind::committing && party_at(point) != Party::source &&
         !point_of(point, kind_).is_inbound;
}

// The source ends the first copy's pause when the second worker rests.
Task<> Injector::yield_to_first_copy(Run& run) {
  const ConsumerPointer first = last_hit();
  announce(run, "Ackboard pauses the second copy here until the first has gone on.");
  ++yielding_requests_;
  while (run.is_duplicating && loop.is_ok()) co_await loop.changed(Timeouts::kFastPoll);
  --yielding_requests_;
  if (first) co_await waiter_.until_idle(first, waiter_.blocked_window(), Timeouts::kIdleLimit);
}

Task<> Injector::stall(Run& run, ConnectionPointer connection) {
  announce(run, "The provider delays its response.");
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
  announce(run,
           source_has(kind_, SourceProperty::finds_due_work)
               ? "Ackboard pauses this run here and starts a second one."
               : "Ackboard pauses the first copy here" + std::string(kind_.before_duplicate) +
                     " and delivers the same payment " +
                     (source_has(kind_, SourceProperty::duplicates_in_second_process) || run.has_two_processes
                          ? "to a second process."
                          : "again."));
  run.is_duplicating = true;
  // A paused handler that times out would never make its duplicate. A paused relay waits for the next poll.
  const Millis longest_pause = job.is_settled ? Millis::max() : Timeouts::kHold;
  co_await source_->redeliver(job, consumer);
  const Millis relay_poll = std::min(Timeouts::kHold, 2 * traits.work_after_ack);
  co_await loop.sleep(relay_poll, TimeSink::late_work);  // a relay may produce the duplicate
  {
    const Skipper::Hold release = waiter_.skipper.release_paused_request();
    co_await waiter_.await_relay(run, kNever, longest_pause);
  }
  run.is_duplicating = false;
  on_resume();
  if (run.hits_at(fault.moment)) co_return;
  recorder.trace(run, is_publish(fault.moment.kind)
                          ? "The message that the first copy published is lost with its connection."
                      : consumer->is_dead ? "The first process has exited, but its request still arrives."
                                          : "The first copy continues.");
}

// The pause ends when the rival is acknowledged, or when it waits for the paused message.
Task<> Injector::send_rival(TrialFault fault, Job& job, ConsumerPointer paused) {
  Run& run = recorder.run_of(job);
  announce(run,
           std::string("Ackboard pauses this message here and delivers the other one for the same payment") +
               (run.has_two_processes ? " to a second process." : "."));
  run.is_duplicating = run.is_stalled = true;
  paused->is_paused = run.has_two_processes;
  const Message rival{job.number, rival_of(fault)};
  run.note_sending(rival);
  const ConsumerPointer receiver = co_await source_->send_rival(run, rival, paused);
  const Condition has_rival = [&] { return !job.seen_of_copy.empty(); };
  co_await waiter_.until_started(receiver, Timeouts::kSecondWorker, has_rival);
  if (job.seen_of_copy.empty()) run.gap = kRivalNotReceived;
  if (receiver) co_await until_rival_rests(job, paused, receiver);
  run.is_duplicating = run.is_stalled = paused->is_paused = false;
  if (!run.hits_at(fault.moment)) recorder.trace(run, "The first message continues.");
  loop.notify();
}

// A rejected rival comes again for as long as the paused message may hold a lease.
Task<> Injector::until_rival_rests(Job& job, ConsumerPointer paused, ConsumerPointer receiver) {
  std::map<MomentKind, std::uint32_t> before;
  const auto is_accepted = [&] { return job.seen_of_copy.contains(MomentKind::acknowledged); };
  const Condition is_over = [&] {
    return (is_accepted() && !works_after_ack(history)) || is_copy_in_loop(history, job, before);
  };
  for (const Elapsed since = loop.now(); loop.is_ok();) {
    co_await waiter_.until_overtaken(receiver, is_over);
    if (is_accepted() || receiver->is_dead || !job.first_rejected_at || job.seen_of_copy == before ||
        !waiter_.leases.keeps_pause(since, true))
      co_return;
    before = job.seen_of_copy;
    co_await loop.sleep(Timeouts::kSlowAttempt, TimeSink::retry);
    if (!source_->resend_rival(paused, loop.since(since))) co_return;
  }
}

}  // namespace ackboard::trial
