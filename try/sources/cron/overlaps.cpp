// The part of the source that starts further executions while one is paused.
#include "try/core/compare/mails.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/findings.hpp"
#include "try/core/judge/recovery.hpp"
#include "try/core/judge/scheduled_work.hpp"
#include "try/sources/cron/cron_source.hpp"

namespace ackboard::trial {

// Returns whether the execution has ended.
Task<bool> CronSource::add_execution(Run& run, Job& job) {
  co_await report(MomentKind::delivered, job, "");
  const Execution other = co_await executor_->overlap(run, job);
  if (other.has_ended) co_await report(MomentKind::acknowledged, job, " with " + other.exit);
  co_return other.has_ended;
}

Task<bool> CronSource::has_locked_out_others(const Run& run, const Job& job) {
  if (!loop.is_ok() || run.has_lost_replica || job.seen_of_copy.contains(MomentKind::requested) ||
      job.seen_of_copy.contains(MomentKind::mailing))
    co_return false;
  co_await supervisor.stores.update();
  co_return unfinished_work(history, run, true) > given_up_;
}

// The crashes have shown when a lock ends. Without them, the pause grows up to the horizon.
std::vector<Millis> CronSource::pauses_to_try() {
  constexpr int kGrowth = 16;
  const Millis known = keeps_period() && !has_timer() ? std::max(takeover_, period_) : takeover_;
  const bool has_crashed =
      std::ranges::any_of(history.runs, [](const Run& each) { return each.makes(Move::kill); });
  if ((has_crashed && options.share == nullptr) || !waiter.skipper.is_on() || traits.has_recurring_work)
    return known > Millis(0) ? std::vector{known} : std::vector<Millis>();
  std::vector pauses{std::max(known, kShortestInterval)};
  while (pauses.back() < waiter.skipper.horizon())
    pauses.push_back(std::min(pauses.back() * kGrowth, waiter.skipper.horizon()));
  return pauses;
}

// A lock that a later execution takes over after a crash does not stop one after a long pause either.
Task<> CronSource::outlast_lock(Run& run, Job& job, bool waits_for_lock) {
  if (waits_for_lock && takeover_ == Millis(0) && !has_timer()) co_return;
  Millis paused{0};
  for (const Millis time : pauses_to_try()) {
    const bool is_locked = co_await has_locked_out_others(run, job);
    if (!is_locked) co_return;
    if (!waiter.skipper.is_on() && time > Timeouts::kHold)
      co_return assume_untested_is_safe("a run that outlasts its lock (let Ackboard skip time)",
                                        traits.assumptions);
    recorder.trace(run, kLongPauseLine + recovery_text(time) + ", and another run starts.",
                   StoryLine::Kind::fault);
    co_await executor_->prolong_pause(run, time - std::exchange(paused, time));
    co_await add_execution(run, job);
  }
}

// An execution that finds the lock must not release it, which only one more execution shows.
Task<> CronSource::redeliver(Job& job, ConsumerPointer /*paused*/) {
  Run& run = recorder.run_of(job);
  const std::uint32_t current = run.last_delivered;
  bool has_ended = true;
  for (int left = 2; left > 0 && has_ended && loop.is_ok(); --left)
    has_ended = co_await add_execution(run, job);
  co_await outlast_lock(run, job, !has_ended);
  run.last_delivered = current;
}

}  // namespace ackboard::trial
