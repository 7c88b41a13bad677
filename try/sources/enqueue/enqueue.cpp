// The faults hit the store's requests and commits. Only a listing of the queue's jobs tells whether a
// redelivery is still to come.
#include "try/sources/enqueue/enqueue.hpp"

#include <algorithm>
#include <csignal>

#include "try/core/popped_jobs.hpp"
#include "try/live/referee.hpp"
#include "try/sources/enqueue/copy_progress.hpp"
#include "try/sources/enqueue/enqueue_command.hpp"
#include "try/sources/enqueue/last_resort.hpp"
#include "try/sources/enqueue/stored_queue.hpp"
#include "try/sources/enqueue/takeover.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array kEnqueuePoints{
    // No delivery is observed, but the names of some workloads use this point.
    InjectionPoint{MomentKind::delivered, PointFaults::none, "at the delivery", "when {} was delivered"},
    InjectionPoint{MomentKind::acknowledged, PointFaults::none, "before the acknowledgment",
                   "when the queue finished {}", "The queue no longer holds {}", "{} is finished"},
    InjectionPoint{MomentKind::settled, PointFaults::none, "after the acknowledgment",
                   "after the queue finished {}"}};

constexpr Millis kUsualBlockingPop{2'000};
constexpr const char* kPausedJobTaken =
    "some races of one customer (the second worker took over the paused job; lengthen its lease)";
constexpr const char* kRivalCameLate =
    "some races between two messages for one payment (the second worker took over the paused job; "
    "lengthen its lease)";

// A library's poll can come long before the job.
bool waits_for_poll(const Job* job) {
  return std::ranges::all_of(
      job->sights, [](const Sight& each) { return each.queue.is_of_library && is_unnamed_step(each.kind); });
}

// A kill before the job is taken, or after it is finished, says nothing about its lease.
bool was_hit_at_work(const Run& run) {
  const MomentKind point = run.faults.front().moment.kind;
  return run.faults.size() == 1 && (point == MomentKind::committing || point == MomentKind::requested);
}

class EnqueueSource : public Source, private SourceContext {
 public:
  explicit EnqueueSource(const SourceContext& context)
      : SourceContext(context), queue_(context), last_resort_(context), command_(context) {}

  Task<> start() override { return queue_.check_empty(); }

  // A declined job may still be waiting for its retry, and the next trial needs an empty queue.
  Task<> finish() override {
    if (history.runs.empty() || !history.runs.back().is_blocked) co_return;
    Run& run = history.runs.back();
    const std::vector<Job*> jobs = jobs_of(run, run.waves.front().messages);
    co_await until_finished(run, jobs);
    co_await waiter.retire_all();
  }

  [[nodiscard]] std::string hint() const override { return queue_.hint(); }

  // A worker holds nothing of a job that its queue has finished. A job in an unusual state may still return.
  [[nodiscard]] bool can_keep_processes() const override { return true; }
  Task<bool> is_clean_after(const Run& run) override {
    co_return run.unsettled() == nullptr && (run.has_two_processes || !supervisor.runs_two()) &&
        !queue_.has_unusual_job(run);
  }

  void attach(const ConsumerPointer& /*consumer*/) override {}

  Task<> open(Run& run) override {
    // An inferred queue may keep a job where Ackboard does not look, so only the horizon shows a loss.
    if (history.stores.queue_library.empty() && options.setting("unfinished").empty() &&
        waiter.patience(run).skips())
      run.awaits_rows = true;
    // The worker may have to create the queue first.
    const ConsumerPointer first = co_await supervisor.running(run);
    if (first) co_await until_restarted(waiter, first);
    if (first && first->start.is_overdue) co_return Referee(*this, run).stop(RunEnd::start_deadline);
    co_await waiter.until_idle_after_start(first);
    if (first) supervisor.end_start(*first);
    if (first && !first->is_dead) co_await waiter.warm_up_queue(run);
  }

  // A worker that sleeps during its start looks idle, so it must first use a store. One whose queue is out of
  // sight may never do that.
  Task<> until_restarted(Waiter& /*waiter*/, ConsumerPointer consumer) override {
    const Condition uses_store = [&] {
      return !shows_start_ || !consumer->connections.empty() || !traits.other_servers.empty() ||
             (!traits.has_store() && traits.last_query_at > consumer->start.launched_at);
    };
    co_await waiter.until_ready(consumer, uses_store);
    Start& start = consumer->start;
    if (!consumer->run->is_baseline() || !start.is_overdue || !start.missing_sign.empty()) co_return;
    shows_start_ = start.is_overdue = false;
    start.launched_at = loop.now();
    traits.notes.insert(
        "Your worker used no store during its start, so Ackboard waited for the whole time limit. To save "
        "that time, add --ready.");
  }

  Task<> send(Run& run, const Wave& wave) override {
    const std::vector<std::vector<Message>> groups = groups_of(wave);
    for (std::size_t next = 0; next < groups.size() && loop.is_ok() && !run.is_stuck; ++next) {
      if (next > 0)
        co_await waiter.between_jobs(run.job_of(groups[next - 1].back()), run.job_of(groups[next].front()));
      co_await process(run, groups[next]);
    }
    for (Job& job : run.jobs) {
      if (run.end == RunEnd::horizon && job.attempts == 0) job.is_withheld = true;
    }
    if (!loop.is_ok() || run.is_stuck) co_return;
    if (run.is_serial()) co_await waiter.until_processed(run.job_of(wave.messages.back()));
    co_await until_rival_ends(run);  // the driver times a listed message's late work from its end
  }

  Task<> until_rival_ends(Run& run) override {
    if (run.makes(Move::send_rival)) co_await until_duplicate_has_ended(run);
  }

  // The first process is frozen, as in a long garbage collection, so that it cannot renew its lock on the
  // job.
  Task<> redeliver(Job& job, ConsumerPointer paused) override {
    Run& run = recorder.run_of(job);
    paused->is_retired = true;
    supervisor.send_signal(*paused, SIGSTOP);
    Patience wait = waiter.patience(run);
    if (last_resort_.uses_recipe(run)) co_await queue_.expire(run);
    bool may_have_lease = true;
    if (longest_recovery_ == Millis(0)) may_have_lease = co_await queue_.may_have_lease(run);
    const Elapsed started_at = loop.now();
    const ConsumerPointer second = supervisor.start(run);
    supervisor.set_current(second);
    const Condition has_job = [&job] { return job.is_settled || !job.seen_of_copy.empty(); };
    if (second) co_await until_restarted(waiter, second);
    co_await waiter.until_idle_after_start(second, has_job);
    // A sweeper that runs on a schedule or by chance can take much longer than it did before.
    const bool may_take_longer =
        wait.skips() && longest_recovery_ > Timeouts::kLateEffect && !waiter.skipper.has_verdict;
    const bool knows_recovery = longest_recovery_ > Millis(0) && !may_take_longer;
    const Millis usual = std::min(patience_, lease_patience_);
    Millis limit = knows_recovery ? 2 * longest_recovery_ + Timeouts::kQueueHop : wait.limit(usual);
    const auto is_pending = [&] { return second && !second->is_dead && !job.is_settled && loop.is_ok(); };
    CopyProgress copy(history.fault_free().jobs.back());
    // Without a lease, a second worker that has polled a few times will never get the job.
    const auto is_only_polling = [&] { return !may_have_lease && traits.last_query_at > started_at; };
    const Millis polls = std::max({Timeouts::kGrace, options.wait, 2 * longest_job_});
    // The second worker may be paused at a step of its library, before it reaches the handler.
    const auto has_arrived = [&] { return copy.is_at_work(job) || injector.pauses_second_copy(); };
    for (wait.restart();
         is_pending() && !has_arrived() && !wait.has_passed(limit, wait.skips() ? usual : limit);) {
      if (is_only_polling()) limit = std::min(limit, wait.elapsed() + polls);
      const Skipper::Hold release = waiter.skipper.release_paused_request();
      co_await wait.step(Timeouts::kFastPoll, limit);
    }
    const Elapsed end = loop.now() + std::max(Timeouts::kHold, std::min(limit, usual) - wait.elapsed());
    // If the queue recovers from a kill in less time, it is a lock of the first copy that keeps the job back.
    run.has_lost_replica = !job.is_settled && job.seen_of_copy.empty() && !knows_recovery &&
                           !wait.has_reached_horizon() && !(is_only_polling() && is_pending());
    if (is_only_polling() && is_pending() && job.seen_of_copy.empty())
      traits.gaps.emplace(
          "a second worker that takes a frozen one's job after more than a few seconds (add --wait 30s)");
    // The trial can no longer pass, so later duplicates do not wait so long again.
    if (run.has_lost_replica && is_pending()) lease_patience_ = polls;
    const Condition is_settled = [&job] { return job.is_settled; };
    for (std::size_t before = 0; is_pending() && before != run.story.size() && loop.now() < end;) {
      before = run.story.size();
      co_await waiter.until_idle(second, waiter.blocked_window(), Timeouts::kIdleLimit, is_settled);
    }
    if (!paused->is_dead) supervisor.send_signal(*paused, SIGCONT);
    loop.spawn(retire_between_jobs(paused, job));
  }

  Task<ConsumerPointer> overtake(Job& job, ConsumerPointer paused) override {
    Run& run = recorder.run_of(job);
    if (job.attempts > 0) co_return paused;
    job.is_sent_early = true;
    // If the paused job's lease ends during a start, the other job must be due before it.
    const bool adds_first = run.has_two_processes && run.account && is_job_taken_at_start_;
    if (adds_first) {
      supervisor.send_signal(*paused, SIGSTOP);
      co_await enqueue(job, Form::usual);
    }
    const Condition has_job = [&job] { return !job.seen.empty(); };
    const ConsumerPointer receiver = co_await prepare_receiver(run, paused, has_job);
    if (!receiver) co_return nullptr;
    if (!adds_first) co_await enqueue(job, Form::usual);
    co_await until_taken(run, paused, receiver, has_job);
    if (receiver != paused && has_taken_paused_job(run)) {
      if (adds_first) assume_untested_is_safe(kPausedJobTaken, traits.assumptions);
      if (!adds_first && run.account) run.go_astray(kPausedJobTaken);
      is_job_taken_at_start_ = true;
    }
    co_return receiver;
  }

  // The steps of the two jobs look alike, so only those that come before the rival exists show a takeover.
  Task<ConsumerPointer> send_rival(Run& run, Message message, ConsumerPointer paused) override {
    Job& job = run.job_of(message);
    // The first worker may still send the rest of a pipeline.
    co_await waiter.until_idle(paused, Timeouts::kAfterJob, Timeouts::kIdleLimit);
    const std::size_t own_steps = named_steps_of_copy(job);
    const Condition has_copy = [&] { return named_steps_of_copy(job) > own_steps; };
    const ConsumerPointer receiver = co_await prepare_receiver(run, paused, has_copy);
    if (!receiver) co_return nullptr;
    if (has_copy() && is_paused_after_claim(run)) run.go_astray(kRivalCameLate);
    const std::size_t before = named_steps_of_copy(job);
    const Condition has_rival = [&] { return named_steps_of_copy(job) > before; };
    const bool is_awaited = !job.is_settled;
    co_await enqueue(job, message.form);
    if (!is_awaited) loop.spawn(finish_rival(run, job));
    co_await until_taken(run, paused, receiver, has_rival);
    if (!is_named_step(run.faults.front().moment.kind) && !is_paused_after_claim(run)) co_return receiver;
    co_await waiter.until_started(receiver, Timeouts::kSecondWorker, has_rival);
    if (!has_rival() && run.gap.empty()) run.gap = kRivalNotReceived;
    co_return receiver;
  }

 private:
  // Returns the worker for the job that overtakes. If that is a second one, `paused` is frozen until
  // until_taken() returns.
  Task<ConsumerPointer> prepare_receiver(Run& run, ConsumerPointer paused, const Condition& has_job) {
    const ConsumerPointer receiver = run.has_two_processes ? worker_beside(paused) : paused;
    if (!receiver) co_return nullptr;
    co_await until_restarted(waiter, receiver);
    co_await waiter.until_idle_after_start(receiver, has_job);
    if (receiver == paused) co_return receiver;
    supervisor.send_signal(*paused, SIGSTOP);
    // A library pops ahead while it works, and the frozen worker's pop must not get the job.
    if (!history.stores.queue_library.empty() && was_popped(run.jobs.front()) && waiter.patience(run).skips())
      co_await while_paused(run, kUsualBlockingPop, has_job);
    co_return receiver;
  }

  Task<> until_taken(Run& run, ConsumerPointer paused, ConsumerPointer receiver, const Condition& has_job) {
    const Condition is_over = [&] { return has_job() || receiver->is_dead || receiver->is_reaped; };
    const Millis poll = receiver != paused ? longest_job_ : Millis(0);
    co_await while_paused(run, Timeouts::kGrace + poll, is_over);
    if (receiver != paused) supervisor.send_signal(*paused, SIGCONT);
  }

  // The queue had finished the paused job before its work, so process() does not wait for the rival.
  Task<> finish_rival(Run& run, Job& job) {
    has_open_rival_ = true;
    const std::vector<Job*> jobs(1, &job);
    co_await until_finished(run, jobs);
    has_open_rival_ = false;
  }

  // A duplicate can begin after a later job was added, and the first worker may take that job.
  Task<> retire_between_jobs(ConsumerPointer worker, const Job& duplicated) {
    while (loop.is_ok() && !awaited_.empty() && std::ranges::count(awaited_, &duplicated) == 0)
      co_await loop.changed(Timeouts::kFastPoll);
    co_await waiter.retire(worker);
  }

  // After an earlier race, both workers still run, and either can have taken the job.
  ConsumerPointer worker_beside(const ConsumerPointer& paused) {
    supervisor.set_current(paused);
    for (const ConsumerPointer& each : supervisor.all()) {
      if (each != paused && !each->is_dead) return each;
    }
    return supervisor.start(*paused->run);
  }

  Task<> while_paused(Run& run, Millis time, const Condition& is_done) {
    const Skipper::Hold release = waiter.skipper.release_paused_request();
    co_await waiter.idle_for(run, time, is_done);
  }

  Task<> enqueue(Job& job, Form form) {
    ++job.attempts;
    supervisor.stores.queue().count_enqueue(job);
    job.is_settled = false;
    recorder.run_of(job).last_delivered = job.number;
    recorder.trace(recorder.run_of(job), "Ackboard adds " + job.name() + " to the queue.");
    co_await command_.add(job, form);
    co_await supervisor.stores.queue().after_enqueue();
  }

  // The worker is frozen while a concurrent run is added, so that it finds all jobs at once. It is also
  // frozen for the trial's first job, which shows where the queue is.
  Task<> process(Run& run, std::vector<Message> group) {
    const std::vector<Job*> jobs = jobs_of(run, group);
    co_await until_duplicate_has_ended(run);  // one may have hit the work after an acknowledgment
    awaited_ = jobs;
    const ConsumerPointer consumer = co_await supervisor.running(run);
    const bool is_first = run.is_baseline() && jobs.front()->number == 1;
    const bool freezes = consumer && (is_first || jobs.size() > 1);
    if (freezes) supervisor.send_signal(*consumer, SIGSTOP);
    if (is_first) co_await supervisor.stores.queue().before_first_enqueue();
    for (const Message& message : group) {
      Job& job = run.job_of(message);
      if (loop.is_ok() && !job.is_sent_early) co_await enqueue(job, message.form);
    }
    if (is_first && loop.is_ok()) co_await queue_.find(*jobs.front());
    if (freezes && !consumer->is_dead) supervisor.send_signal(*consumer, SIGCONT);
    co_await until_finished(run, jobs);
    awaited_.clear();
    while (loop.is_ok() && run.has_race() && run.is_stalled) co_await loop.changed(Timeouts::kFastPoll);
    co_await until_duplicate_has_ended(run);
  }

  // The first worker is killed at the end of a duplicate, and would lose a job that it has just taken.
  Task<> until_duplicate_has_ended(const Run& run) {
    const bool keeps_both = run.has_race() || run.makes(Move::send_rival);
    while (loop.is_ok() && (run.is_duplicating || has_open_rival_ || (!keeps_both && supervisor.runs_two())))
      co_await loop.changed(Timeouts::kFastPoll);
  }

  Task<> settle(Job& job, ConsumerPointer consumer) {
    const auto unconnected = std::make_shared<Connection>(loop, consumer);
    job.is_settled = true;
    job.settled_at = loop.now();
    co_await injector.at(MomentKind::acknowledged, &job, unconnected);
    co_await injector.at(MomentKind::settled, &job, unconnected);
  }

  // A job is abandoned if its worker has died, or if a worker that renews no lock has long been silent.
  Task<> expire_abandoned(Run& run, Millis silence) {
    const ConsumerPointer consumer = supervisor.current();
    if (!consumer || run.is_duplicating) co_return;
    co_await supervisor.until_stopped(consumer);
    if (consumer->is_dead) co_await supervisor.until_gone(consumer);
    const bool is_dropped =
        !queue_.library().renews_locks && run.hits > 0 && !run.is_stalled &&
        silence > std::max({Timeouts::kLateEffect, 2 * waiter.blocked_window(), options.wait});
    if (!last_resort_.uses_recipe(run)) co_return;  // the queue's own timers do it
    if (consumer->is_dead || is_dropped) co_await queue_.expire(run);
  }

  Task<> until_finished(Run& run, std::vector<Job*> jobs) {
    const std::size_t hits_before = run.hits;
    Referee events(*this, run), referee(*this, run);
    Patience wait = waiter.patience(run), poll = waiter.idle_patience(run);
    while (referee.goes_on() && !jobs.empty()) {
      const Millis usual = patience_ + traits.longest_start;
      Patience& next =
          !wait.skips() && poll.skips() && std::ranges::all_of(jobs, waits_for_poll) ? poll : wait;
      co_await next.step(Timeouts::kPoll, wait.limit(usual));
      if (waiter.is_over_budget()) loop.fail(TrialEnd::budget_ended);
      co_await expire_abandoned(run, events.silence(run.progress()));
      const ConsumerPointer consumer = co_await supervisor.running(run);
      std::vector<Job*> left = co_await queue_.unfinished(jobs);
      // A command that reads several lists can miss a job while it moves between them.
      if (left.size() < jobs.size()) {
        const std::vector<Job*> again = co_await queue_.unfinished(jobs);
        left.insert(left.end(), again.begin(), again.end());
      }
      for (Job* const job : jobs) {
        if (consumer && std::ranges::count(left, job) == 0) co_await settle(*job, consumer);
      }
      const bool has_finished = std::erase_if(jobs, [](const Job* job) { return job->is_settled; }) > 0;
      if (has_finished) wait.learn_recovery();
      wait.restart_after_fault();
      if (has_finished || run.outage.awaits_retry || run.is_duplicating || run.is_stalled) wait.restart();
      if (jobs.empty()) break;
      const std::string trouble = "the queue still holds " + jobs.front()->name();
      if (consumer && wait.has_reached_horizon()) {
        bool goes_on = last_resort_.apply(run, queue_.library());
        if (!goes_on) goes_on = co_await queue_.reach_horizon(jobs);
        if (!goes_on) co_return referee.stop_at_horizon(trouble);
        wait.restart();
      }
      const Backlog backlog{.trouble = trouble,
                            .patience = wait.is_over(usual) ? Millis(-1) : Millis::max(),
                            .is_retry = !run.is_baseline()};
      if (referee.gives_up(consumer, backlog)) co_return mark_retries(run, jobs);
    }
    if (run.is_baseline()) longest_job_ = std::max(longest_job_, poll.elapsed());
    if (run.is_serial() && run.hits > hits_before && run.makes(Move::kill) &&
        (!wait.skips() || was_hit_at_work(run)))
      longest_recovery_ = std::max(longest_recovery_, poll.elapsed());
  }

  void mark_retries(const Run& run, const std::vector<Job*>& jobs) {
    if (!run.awaits_retry) return;
    for (Job* const job : jobs) job->is_retry = true;
    patience_ = std::min(patience_, Timeouts::kAcknowledgment);  // later runs do not wait so long again
  }

  StoredQueue queue_;
  LastResort last_resort_;
  EnqueueCommand command_;
  std::vector<Job*> awaited_;           // the jobs that process() is adding or waiting for
  bool is_job_taken_at_start_ = false;  // a second worker took the paused job before the other one was added
  bool has_open_rival_ = false;
  bool shows_start_ = options.setting("ready").empty();
  Millis patience_ = std::max(Timeouts::kStalledJob, options.wait);
  Millis lease_patience_ = patience_;  // for a second worker to get the job of a frozen one
  Millis longest_job_{0};              // without faults, including the wait for a poll
  Millis longest_recovery_{0};  // from adding a job until the queue had finished it, with a kill in between
};

}  // namespace

const SourceKind Enqueue::kKind{
    .sender = {"queue", "the queue", kEnqueuePoints},
    .selector = kOptions.front(),
    .support = &kSupport.front(),
    .options = kOptions,
    .board_part = "queue",
    .board_protocol = "amqp",
    .accepted = "finished",
    .not_tested = "",
    .advice_on_loss =
        "Finish a job only after all its work has succeeded, and let the queue retry a job that stalls.",
    .advice_on_error = "Let the error fail the job, and turn on the retries of your queue for that error.",
    .payload =
        R"({"id": "{id}", "payment_id": "{id}", "order_id": "{id}", "amount": 999, "currency": "usd"})",
    .make = make_source<EnqueueSource>,
    .before_duplicate = ", freezes its process until its lock on the job expires,"};

}  // namespace ackboard::trial
