#include "try/live/referee.hpp"

namespace ackboard::trial {

Task<ConsumerPointer> Referee::until_subscribed(Millis allowed) {
  ConsumerPointer consumer;
  const Condition is_subscribed = [&] { return consumer->is_subscribed; };
  do {
    consumer = co_await supervisor.running(run_);
    co_await waiter.until_started(consumer, allowed, is_subscribed);
  } while (consumer && consumer->is_dead);
  if (consumer && consumer->is_subscribed) co_return consumer;
  stop(consumer ? RunEnd::start_deadline : RunEnd::exit_limit);
  co_return nullptr;
}

bool Referee::is_starting(const ConsumerPointer& consumer) {
  constexpr Millis kRestart = 3 * Timeouts::kProgress;
  if (std::exchange(subscriber_, consumer) != consumer) start_.emplace(loop.now(), kRestart);
  if (!consumer || !start_) return false;
  const Condition is_busy = [&] { return activity_of(consumer->group).is_running; };
  if (consumer->is_subscribed || start_->has_passed(loop.now(), is_busy)) start_.reset();
  return start_.has_value();
}

Millis Referee::silence(std::size_t progress, const ConsumerPointer& subscriber) {
  const bool is_paused = is_starting(subscriber) || run_.is_stalled;
  if (std::exchange(progress_, progress) != progress || is_paused) progress_at_ = loop.now();
  return loop.since(progress_at_);
}

bool Referee::is_endless(const Job& job, std::uint32_t deliveries, std::uint32_t most) const {
  return deliveries > most && !waiter.may_wait_for_lease(job);
}

bool Referee::gives_up(const ConsumerPointer& consumer, const Backlog& backlog) {
  if (!consumer || backlog.is_endless) {
    stop(consumer ? RunEnd::delivery_limit : RunEnd::exit_limit, backlog.trouble);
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

void Referee::resume() {
  run_.is_stuck = run_.awaits_retry = false;
  run_.end = RunEnd::undecided;
}

RunEnd Referee::conclude(RunEnd of_waves) {
  if (run_.end == RunEnd::undecided) run_.end = run_.awaits_retry ? RunEnd::retry_deadline : of_waves;
  return run_.end;
}

}  // namespace ackboard::trial
