#include "try/drive/driver.hpp"

#include <limits>

#include "try/core/compare/sequence.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/lost_clock.hpp"
#include "try/drive/deadline_wait.hpp"
#include "try/live/queue_watch.hpp"
#include "try/live/referee.hpp"

namespace ackboard::trial {
namespace {

std::size_t latest_reference(const History& history, const Run& run) {
  const std::optional<FaultAction> wanted = run.faults.empty() || run.has_other_types()
                                                ? std::nullopt
                                                : kind_of(run.faults.front().action).reference;
  for (std::size_t index = run.index; wanted && index > 0; --index) {
    if (history.runs[index].is_reference() && history.runs[index].starts_with(*wanted)) return index;
  }
  return 0;
}

constexpr std::uint32_t kMostAttempts = 12;  // Spring Kafka gives up after 10

bool has_only_hopeless_job_left(const Run& run) {
  return std::ranges::all_of(
      run.jobs, [](const Job& job) { return job.is_withheld || job.is_settled || !job.can_succeed(); });
}

std::uint32_t refusals_of(const Job& job) {
  return count_of(job.seen, MomentKind::requested) - count_of(job.seen, MomentKind::charged);
}

// A consumer may stop at an unreadable message, and may retry a declined one. Other silence is a hang.
bool follows_policy(const Run& run, const Job& job) {
  if (!run.has_hit() || (job.is_settled && !job.is_retry)) return false;
  return job.role == JobRole::unreadable || job.is_retry || job.first_rejected_at || run.exits > 1 ||
         job.attempts > 2 || refusals_of(job) > job.attempts - job.seeks;
}

// Whether the consumer holds a redelivery of the declined job without a request or a response. Its earlier
// rejections then prove nothing, because they may have leaked the lock that it now waits for.
bool may_hang(const Run& run, const Job& job) {
  if (job.role != JobRole::declined || job.is_retry || job.attempts > kMostAttempts || run.exits > 1 ||
      !(job.is_out || run.had_ack_timeout))
    return false;
  const auto last = std::find_if(job.sights.rbegin(), job.sights.rend(), [](const Sight& each) {
    return each.kind == MomentKind::delivered || each.kind == MomentKind::requested;
  });
  return last != job.sights.rend() && last->kind == MomentKind::delivered;
}

// A silent consumer gets the fresh payment, because its acknowledgment may cover the messages that it
// skipped.
bool spares_fresh_payment(const History& history, const Run& run) {
  if (run.target_role == JobRole::declined) return run.is_blocked || may_have_relay(history);
  return run.is_blocked && (run.jobs.at(run.target - 1).attempts > 1 || run.exits > 0);
}

// Whether more attempts at a job that cannot succeed would show nothing new.
bool has_retried_enough(const Run& run, const Job& job, Millis time) {
  if (run.exits > 1 || job.attempts > kMostAttempts || refusals_of(job) > kMostAttempts) return true;
  if (job.is_settled || job.attempts <= 2) return false;
  return time > Timeouts::kHopeless || (job.role == JobRole::unreadable && has_only_hopeless_job_left(run));
}

// Giving up on a job that cannot succeed is Ackboard's decision, and no failure of the consumer.
void mark_if_blocked(Run& run, Referee referee) {
  const Job& hopeless = run.jobs.at(run.target - 1);
  const bool was_stopped = run.is_blocked;
  run.is_blocked = (run.is_stuck || run.awaits_retry) && run.end != RunEnd::start_deadline &&
                   (was_stopped || (follows_policy(run, hopeless) && !may_hang(run, hopeless)));
  if (!run.is_blocked) return;
  referee.resume();
  for (Job& job : run.jobs) {
    if (job.is_retry && !job.put_aside.empty()) job.is_settled = false;
  }
}

}  // namespace

Task<RunEnd> Driver::execute(Run& run) {
  run.reference = latest_reference(history, run);
  late_rows_.pace(run);
  RunEnd end = RunEnd::stopped;
  co_await source_.open(run);
  // Nothing of a scheduled job runs after it has exited, so no work comes late.
  const bool works_late = !source_has(options, SourceProperty::exits_after_work);
  if (loop.is_ok() && !run.is_stuck) {
    if (works_late && run.is_baseline() && traits.has_store())
      co_await loop.sleep(Timeouts::kWarmUp, TimeSink::start);
    end = co_await send_waves(run);
    co_await source_.until_rival_ends(run);
  }
  if (works_late && run.is_baseline() && end == RunEnd::finished) co_await late_rows_.watch(run);
  if (end == RunEnd::finished) {
    DeadlineWait deadlines(*this, source_, run);
    co_await deadlines.outlast();
  }
  if (run.is_baseline()) injector.unnamed_messages.end_first_run();
  if (run.is_stuck || run.awaits_retry) co_await record_wait(run);
  co_return Referee(*this, run).conclude(end);
}

// Late work is awaited before the next wave, because a new message could set off work that is stranded.
Task<RunEnd> Driver::send_waves(Run& run) {
  for (std::size_t index = 0; index < run.waves.size(); ++index) {
    const Wave& wave = run.waves[index];
    const std::size_t hits = run.hits;
    if (index == run.unusual_wave && run.ends_keys()) co_await supervisor.stores.expire_keys();
    begin_wave(run, index);
    co_await send(run, wave);
    run.wave_ends.push_back(run.moments.size());
    if (run.makes(Move::send_rival) && run.hits == 0 && index == run.unusual_wave && !run.is_stuck) {
      const Wave rival{std::vector(1, Message{run.target, rival_of(run.faults.front())})};
      co_await send(run, rival);  // the point did not come, but the workload needs its other message
    }
    if (!loop.is_ok() || run.is_stuck || run.awaits_retry) co_return RunEnd::stopped;
    const Form form = wave.messages.front().form;
    const bool is_prelude =
        run.has_sequence()
            ? index + 1 < run.waves.size()
            : index == 0 && (form == Form::older || form == Form::siblings) && !run.makes(Move::send_rival);
    const bool awaits_work = !is_prelude && !source_has(options, SourceProperty::exits_after_work) &&
                             (run.is_serial() || traits.charges_name_jobs);
    bool is_complete = true;
    if (awaits_work)
      is_complete = co_await late_work_.wait(source_, run, run.hits > hits || is_interrupted_sequence(run));
    if (run.is_stuck) co_return RunEnd::stopped;
    co_await late_rows_.until_due(run);
    if (index == 0 && run.idle_time > Millis(0)) co_await idle(run);
    if (!is_complete && (!options.reviews || index + 1 == run.waves.size())) co_return RunEnd::incomplete;
    if (!is_complete) co_await late_work_.record_missed(run);  // the user may accept the loss
    if (awaits_work && spares_fresh_payment(history, run)) break;
  }
  co_return run.is_blocked ? RunEnd::stopped : RunEnd::finished;
}

// The source of a scheduled job has already let some periods pass.
Task<> Driver::idle(Run& run) {
  const bool is_scheduled = source_has(options, SourceProperty::exits_after_work);
  const Millis past = is_scheduled ? std::chrono::floor<Millis>(run.skipped) : Millis(0);
  const Condition cannot_skip = [&] { return !waiter.skipper.is_on() || !run.lost_clock.empty(); };
  co_await waiter.idle_for(run, std::max(run.idle_time - past, Millis(0)), cannot_skip);
}

void Driver::begin_wave(Run& run, std::size_t index) {
  const Wave& wave = run.waves[index];
  run.is_ungated = std::exchange(run.is_blocked, false) || wave.is_batch;
  if (index == run.unusual_wave && !run.faults.empty() && is_extra(run.faults.front().action)) {
    run.hits = 1;
    run.moments_at_hit = run.moments.size();
    recorder.trace(run, fault_sentence({run.faults.front()}, source_of(options)) + ".",
                   StoryLine::Kind::fault);
  }
  for (const Message& message : wave.messages) run.job_of(message).is_withheld = false;
}

Task<> Driver::send(Run& run, const Wave& wave) {
  const bool repeats_payment =
      std::ranges::any_of(wave.messages, [&](const Message& each) { return run.job_of(each).is_settled; });
  for (const Message& message : wave.messages) run.note_sending(message);
  const auto is_sending = std::make_shared<bool>(true);
  if (run.has_hopeless_job()) loop.spawn(stop_when_blocked(run, is_sending));
  co_await source_.send(run, wave);
  *is_sending = false;
  if (run.has_sequence() && !run.is_stuck)
    co_await late_rows_.follow_listed_message(run, wave.messages.front().form);
  while (run.is_duplicating && loop.is_ok()) co_await loop.changed(Timeouts::kFastPoll);
  co_await source_.until_rival_ends(run);
  if (run.has_hopeless_job()) mark_if_blocked(run, Referee(*this, run));
  // The payment has all its usual events already, so only a pause shows the end of the work.
  const ConsumerPointer consumer = supervisor.current();
  const Millis window = std::clamp(2 * traits.work_after_ack, Timeouts::kAfterJob, Timeouts::kHold);
  if (!repeats_payment || !consumer || run.is_stuck) co_return;
  co_await waiter.until_idle(consumer, window, Timeouts::kIdleLimit + window);
  co_await waiter.await_relay(run);
}

// A source would redeliver a declined or unreadable message for as long as a lease can last.
Task<> Driver::stop_when_blocked(Run& run, std::shared_ptr<bool> is_sending) {
  const Job& job = run.jobs.at(run.target - 1);
  const Millis patience =
      std::max(Timeouts::kHopeless, options.wait) + waiter.blocked_window() + traits.commit_delay;
  std::size_t events = 0;
  std::uint32_t retries_when_due = std::numeric_limits<std::uint32_t>::max();
  for (Elapsed met_at = loop.now(), event_at = met_at; *is_sending;) {
    const ConsumerPointer consumer = supervisor.current();
    const bool is_starting = !consumer || consumer->is_dead ||
                             (run.exits > 0 && consumer->last_job == nullptr && !consumer->is_subscribed) ||
                             consumer->start.is_loading;
    if (!run.has_hit() || job.attempts == 0 || is_starting) met_at = event_at = loop.now();
    if (std::exchange(events, run.progress()) != run.progress()) event_at = loop.now();
    const bool is_overdue =
        loop.since(event_at) > patience || loop.since(met_at) > patience + Timeouts::kOutage;
    const bool is_due = follows_policy(run, job) && (has_retried_enough(run, job, loop.since(met_at)) ||
                                                     (is_overdue && run.unsettled() != nullptr));
    // One more retry tells a pause before each attempt from a hang.
    const std::uint32_t retries = refusals_of(job) + job.seeks;
    if (is_due) retries_when_due = std::min(retries_when_due, retries);
    if (is_due && (retries > retries_when_due || !may_hang(run, job))) {
      run.is_blocked = true;
      Referee(*this, run).stop(RunEnd::stopped);
      loop.notify();
    }
    co_await loop.sleep(Timeouts::kFastPoll);
  }
}

Task<> Driver::record_wait(Run& run) {
  run.waited =
      loop.since(std::max(run.start, injector.last_hit_at())) + std::chrono::floor<Millis>(run.skipped);
  if (QueueWatch& queue = supervisor.stores.queue(); queue.exists() && run.horizon == Millis(0)) {
    co_await queue.read();
    run.lease_in_queue = lease_left_in(history, run, queue.rows(), queue.clock_during(run));
  }
  const ConsumerPointer consumer = supervisor.current();
  if (consumer) consumer->start.is_loading = false;
  if (!consumer || run.is_serial()) co_return;
  const Rest rest = co_await waiter.until_idle(consumer, waiter.blocked_window(), Timeouts::kIdleLimit);
  run.is_busy = rest == Rest::timed_out;
}

Task<> Driver::finish_declined() {
  Run& run = history.runs.back();

  injector.end_errors();
  const Job& job = run.jobs.front();
  if (!job.is_settled || !may_have_relay(history)) co_return;
  const ConsumerPointer consumer = co_await supervisor.running(run);
  const Millis window = std::max(Timeouts::kRetryTimer, 2 * traits.work_after_ack);
  if (consumer) co_await waiter.until_idle(consumer, window, Timeouts::kUnknownRelay + window);
  co_await waiter.await_relay(run);
  co_await waiter.retire_all();
}

}  // namespace ackboard::trial
