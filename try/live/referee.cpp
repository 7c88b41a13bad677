#include "try/live/referee.hpp"

namespace ackboard::trial {

Task<ConsumerPointer> Referee::until_subscribed(const std::string* other_queue) {
  ConsumerPointer consumer;
  Elapsed silent_at = loop.now();
  const Condition has_asked = [&] {
    if (other_queue == nullptr || other_queue->empty() || !run_.is_baseline()) silent_at = loop.now();
    return consumer->is_subscribed || loop.since(silent_at) > Timeouts::kSubscribe;
  };
  do {
    consumer = co_await supervisor.running(run_);
    if (consumer) co_await waiter.until_ready(consumer, has_asked);
  } while (consumer && consumer->is_dead);
  if (consumer && consumer->takes_jobs()) {
    supervisor.end_start(*consumer);
    co_return consumer;
  }
  stop(consumer ? RunEnd::start_deadline : RunEnd::exit_limit);
  co_return nullptr;
}

Millis Referee::silence(std::size_t progress, const ConsumerPointer& subscriber) {
  const bool is_paused = run_.is_stalled || run_.outage.awaits_retry ||
                         (subscriber && subscriber->is_starting() && !supervisor.is_overdue(*subscriber));
  if (std::exchange(progress_, progress) != progress || is_paused) {
    progress_at_ = loop.now();
    skipped_at_progress_ = run_.skipped;
  }
  return loop.since(progress_at_) + std::chrono::floor<Millis>(run_.skipped - skipped_at_progress_);
}

bool Referee::is_endless(const Job& job, std::uint32_t deliveries, std::uint32_t most) const {
  return deliveries > most && !waiter.leases.may_wait_for(job);
}

bool Referee::gives_up(const ConsumerPointer& consumer, const Backlog& backlog) {
  if (!consumer || backlog.is_endless) {
    stop(consumer ? RunEnd::delivery_limit : RunEnd::exit_limit, backlog.trouble);
    return true;
  }
  if (consumer->start.is_overdue && consumer->is_starting()) {
    stop(RunEnd::start_deadline);
    return true;
  }
  if (loop.since(progress_at_) <= backlog.patience) return false;
  if (backlog.is_retry) leave_retry();
  stop(backlog.is_retry ? RunEnd::retry_deadline : RunEnd::progress_deadline, backlog.trouble);
  return true;
}

void Referee::stop(RunEnd why, const std::string& trouble) {
  if (!std::exchange(run_.is_stuck, true)) run_.end = loop.is_ok() ? why : RunEnd::stopped;
  if (run_.trouble.empty()) run_.trouble = trouble;
}

void Referee::stop_at_horizon(const std::string& trouble) {
  run_.horizon = waiter.skipper.horizon();
  recorder.trace(run_, "The run ends at the horizon. Any later step follows a restart for another run.");
  stop(RunEnd::horizon, trouble);
}

void Referee::resume() {
  run_.is_stuck = run_.awaits_retry = false;
  run_.horizon = Millis(0);
  run_.end = RunEnd::undecided;
}

RunEnd Referee::conclude(RunEnd of_waves) {
  if (run_.end == RunEnd::undecided) run_.end = run_.awaits_retry ? RunEnd::retry_deadline : of_waves;
  const ConsumerPointer consumer = supervisor.current();
  if (run_.end == RunEnd::start_deadline && consumer && consumer->start.is_overdue) {
    const std::string reason =
        consumer->start.missing_sign.empty() ? run_.trouble : consumer->start.missing_sign;
    run_.trouble = "the process was not ready within " +
                   std::to_string(std::chrono::ceil<std::chrono::seconds>(supervisor.start_limit).count()) +
                   " s" + (reason.empty() ? "" : ": " + reason);
  }
  return run_.end;
}

}  // namespace ackboard::trial
