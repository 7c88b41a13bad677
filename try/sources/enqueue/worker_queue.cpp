#include "try/sources/enqueue/worker_queue.hpp"

#include <algorithm>
#include <sstream>

#include "try/live/referee.hpp"
#include "try/services/unnamed_writes.hpp"

namespace ackboard::trial {

Task<> WorkerQueue::start() {
  if (!exists()) co_return;
  traits.has_relay = true;
  traits.gaps.emplace("a crash of only the endpoint or only the worker, and a payment after a declined one");
}

Task<> WorkerQueue::finish() {
  if (exists() && !has_seen_payment_ && history.stores.queue_libraries.empty() && traits.gave_up_waiting)
    traits.notes.insert(
        "Ackboard found no payment in a queue that it can read, so a job that waits for a long lock or retry "
        "delay counts as lost. List the worker's jobs with --unfinished, or raise --wait.");
  co_return;
}

Task<> WorkerQueue::until_ready(Run& run) {
  const ConsumerPointer consumer = supervisor.current();
  if (!exists() || !consumer || run.is_reused) co_return;
  const TimeBooking booking(TimeSink::start);
  co_await waiter.until_idle(consumer, waiter.blocked_window(), Timeouts::kSubscribe, kNever,
                             TimeSink::start);
  if (consumer->is_dead) co_return;
  if (run.is_baseline() && !command_.empty()) co_await supervisor.run_command("unfinished", command_);
  co_await waiter.warm_up_queue(run);
}

Task<std::vector<WorkerQueue::QueuedJob>> WorkerQueue::list(Run& run) {
  std::vector<QueuedJob> jobs;
  if (!command_.empty()) {
    const std::optional<std::string> output = co_await supervisor.run_command("unfinished", command_);
    std::istringstream lines(output.value_or(""));
    for (std::string line; std::getline(lines, line);) {
      Job* const job = recorder.job_named_in(line);
      if (job != nullptr && job->run == run.index)
        jobs.push_back(QueuedJob{std::make_shared<QueueLibrary>(), "", job});
    }
    co_return jobs;
  }
  // An inferred queue may be a table of the application, so it is worth only a wait that takes no real time.
  const bool awaits_inferred = run.hits > 0 && waiter.patience(run).skips() &&
                               (run.needs_restart() || run.makes(Move::fail) || run.makes(Move::cut));
  if (history.stores.queue_libraries.empty() && !awaits_inferred) co_return jobs;
  QueueWatch& watch = supervisor.stores.queue();
  co_await watch.read();
  for (Job& job : run.jobs) {
    for (const QueueEntry& entry : watch.entries_of(job)) {
      if (entry.is_open() && (entry.library != nullptr || (awaits_inferred && !outwaited_.contains(job.id))))
        jobs.push_back(
            QueuedJob{std::make_shared<QueueLibrary>(library_for(entry, watch, options)), entry.queue, &job});
    }
  }
  co_return jobs;
}

// A job is in no store while a library such as Celery moves it, so an empty queue is read again.
Task<std::vector<WorkerQueue::QueuedJob>> WorkerQueue::held_for(Run& run) {
  std::vector<QueuedJob> held = co_await list(run);
  const ConsumerPointer consumer = supervisor.current();
  if (held.empty() && consumer && traits.uses_redis && !history.stores.queue_libraries.empty()) {
    co_await waiter.until_idle(consumer, Timeouts::kAfterJob, Timeouts::kIdleLimit);
    held = co_await list(run);
  }
  std::erase_if(held, [&](const QueuedJob& each) {
    return !each.job->can_succeed() || ignored_queues_.contains(each.queue);
  });
  has_seen_payment_ = has_seen_payment_ || !held.empty();
  co_return held;
}

Task<bool> WorkerQueue::is_empty(Run& run) {
  if (!exists()) co_return true;
  const std::vector<QueuedJob> held = co_await held_for(run);
  const bool holds_none = held.empty();
  co_return holds_none;
}

Task<> WorkerQueue::expire(Run& run, std::vector<QueuedJob> jobs) {
  std::set<std::string> scripts;
  for (const QueuedJob& each : jobs) {
    if (!each.library->expire.empty()) scripts.insert(each.library->expire);
  }
  for (const std::string& script : scripts) co_await supervisor.run_command("worker", script);
  if (!scripts.empty()) recorder.trace(run, "Ackboard lets the queue's active jobs time out.");
}

Task<ConsumerPointer> WorkerQueue::running(Run& run) {
  const ConsumerPointer last = !exists() || !command_.empty() || history.stores.queue_libraries.empty()
                                   ? nullptr
                                   : supervisor.current();
  if (last) co_await supervisor.until_stopped(last);
  if (last && last->is_dead && !run.is_baseline() && last_resort_.uses_recipe(run)) {
    co_await supervisor.until_gone(last);
    const std::vector<QueuedJob> jobs = co_await list(run);
    co_await expire(run, jobs);
  }
  co_return co_await supervisor.running(run);
}

// A worker that never gets the payment would leave only the endpoint's own writes to compare.
Task<> WorkerQueue::until_first_work(const Run& run) {
  const Job& first = run.jobs.front();
  if (run.last_delivered != 1 || !supervisor.commands().empty()) co_return;
  const auto has_worked = [&] { return has_named_late_step(first); };
  const Elapsed end = loop.now() + std::max(Timeouts::kLateEffect, options.wait);
  while (!has_worked() && loop.is_ok() && run.exits == 0 && loop.now() < end) co_await loop.changed();
  // A quick worker can finish before the endpoint responds.
  if (!has_worked() && first.charges.empty() && first.mails == 0)
    traits.doubts["the --worker process did nothing for payment 1 after your endpoint had responded"] =
        "Check that the worker reads your endpoint's queue through --database or --proxy. If it polls "
        "rarely, raise --wait.";
}

void WorkerQueue::give_up(Run& run, const std::vector<QueuedJob>& held) {
  if (run.is_baseline()) {
    for (const QueuedJob& each : held) ignored_queues_.insert(each.queue);
    traits.doubts["even without a fault, the worker's queue keeps " + held.front().job->name()] =
        "Check that --worker reads that queue. To leave out a job that is meant to wait, list the others "
        "with --unfinished.";
    return;
  }
  Referee referee(*this, run);
  referee.leave_retry();
  referee.stop(RunEnd::retry_deadline);
  run.trouble = "the worker's queue still holds " + held.front().job->name();
  for (const QueuedJob& each : held) {
    each.job->is_retry = true;
    each.job->is_settled = false;
  }
  patience_ = std::min(patience_, Timeouts::kAcknowledgment);  // later runs do not wait so long again
}

Task<> WorkerQueue::until_drained(Run& run) {
  if (!exists() || run.is_stuck) co_return;
  if (run.is_baseline()) co_await until_first_work(run);
  const Millis dropped_after = std::max({Timeouts::kLateEffect, 2 * waiter.blocked_window(), options.wait});
  std::size_t events = 0;
  Patience wait = waiter.patience(run);
  std::size_t hits = run.hits;
  for (Elapsed last_event = loop.now(); loop.is_ok() && !run.is_stuck;) {
    const std::vector<QueuedJob> held = co_await held_for(run);
    if (held.empty()) co_return wait.learn_recovery();
    if (waiter.is_over_budget()) loop.fail(TrialEnd::budget_ended);
    if (run.is_duplicating || run.is_stalled || run.outage.awaits_retry ||
        std::exchange(hits, run.hits) != run.hits) {
      last_event = loop.now();
      wait.restart();
    }
    if (std::exchange(events, run.progress()) != run.progress()) last_event = loop.now();
    if (last_resort_.uses_recipe(run) && !held.front().library->renews_locks && run.hits > 0 &&
        loop.since(last_event) > dropped_after) {
      co_await expire(run, held);
      last_event = loop.now();
    }
    const ConsumerPointer consumer = co_await running(run);
    if (!consumer) co_return;
    const Millis usual = run.is_baseline() ? std::max(Timeouts::kProgress, options.wait) : patience_;
    const auto is_inferred = [&](const QueuedJob& each) {
      return command_.empty() && each.library->name.empty();
    };
    if (wait.is_over(usual) && std::ranges::all_of(held, is_inferred)) {
      for (const QueuedJob& each : held) outwaited_.insert(each.job->id);
      co_return;
    }
    if (wait.has_reached_horizon() && last_resort_.apply(run, *held.front().library)) wait.restart();
    if (wait.has_reached_horizon()) {
      co_await supervisor.stores.queue().read();
      for (const QueuedJob& each : held) {
        each.job->is_settled = false;
        each.job->due_later = supervisor.stores.queue().due_later(*each.job);
      }
      co_return Referee(*this, run)
          .stop_at_horizon("the worker's queue still holds " + held.front().job->name());
    }
    if (wait.is_over(usual)) co_return give_up(run, held);
    co_await wait.step(Timeouts::kPoll, wait.limit(usual));
  }
}

}  // namespace ackboard::trial
