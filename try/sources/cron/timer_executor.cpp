#include "try/sources/cron/timer_executor.hpp"

#include <csignal>
#include <filesystem>
#include <ranges>

#include "try/core/judge/scheduled_work.hpp"
#include "try/core/net/trial_time.hpp"

namespace ackboard::trial {

Elapsed TimerExecutor::next_time(Elapsed origin, Elapsed earliest) const {
  return earliest + ((origin - earliest) % period_ + period_) % period_;
}

Elapsed TimerExecutor::next_period(Elapsed earliest) const {
  return next_time(timer_.ticked_at - lead_, earliest);
}

bool TimerExecutor::needs_second_instance(const Run& run) const {
  return options.replicas != 1 &&
         ((run.runs_again() && run.hits == 0) ||
          std::ranges::any_of(run.faults | std::views::drop(run.hits), makes_copy, &TrialFault::action));
}

bool TimerExecutor::launch(Run& run, Job& job) {
  const bool is_restart = process_ && process_->run == &run;
  process_ = launch_program(run, job);
  if (!process_) return false;
  supervisor.set_current(process_);
  recorder.trace(run, is_restart ? "Ackboard restarts your consumer." : kOwnTimerLine);
  return true;
}

// Both instances must be up before the tick, because a new one may wait a whole period for its first.
Task<> TimerExecutor::start_second_instance(Run& run, Job& job) {
  constexpr Elapsed kSlowestPoll = std::chrono::seconds(3);  // of a scheduler that watches the clock
  second_ = launch_program(run, job);
  if (!second_) co_return;
  co_await waiter.until_idle(second_, Timeouts::kBlocked, supervisor.start_limit, kNever, TimeSink::start);
  second_lag_ = loop.now() - process_->start.launched_at + std::min(lead_, kSlowestPoll);
}

void TimerExecutor::freeze_second_instance() {
  second_ticks_from_ = trial_now() + lead_ / 2;
  if (second_) supervisor.send_signal(*second_, SIGSTOP);
}

// While the first instance is paused, only the wait for the second one lets time pass.
Task<bool> TimerExecutor::live_until(Run& run, Elapsed end) {
  const Condition stops = [&] { return !is_up() || run.is_duplicating; };
  bool has_passed = false;
  do {
    while (run.is_duplicating && loop.is_ok()) co_await loop.changed(Timeouts::kFastPoll);
    has_passed = co_await pass_until(run, end, stops);
  } while (run.is_duplicating && loop.is_ok());
  if (has_passed && is_up())
    co_await waiter.until_idle(process_, Timeouts::kBetweenJobs, Timeouts::kIdleLimit);
  if (!has_passed && loop.is_ok())
    traits.doubts["your consumer did not stay idle between its ticks"] =
        "Stop its other work for the trial, and let a failed tick end. If it only needs more time, raise "
        "--startup.";
  co_return has_passed;
}

// The process is frozen, because the changes of a tick during --setup would not count.
Task<> TimerExecutor::prepare(Run& run) {
  if (is_up() && (is_prepared_ || awaits_second_)) co_return;
  Elapsed earliest = trial_now() - lead_ / 2;  // the last execution may just have reached that time
  const bool starts = !is_up();
  if (starts) {
    awaits_second_ = false;
    second_.reset();
    co_await waiter.retire_all();
    co_await pass_until(run, next_time(timer_.launched_at, trial_now()));
    if (!launch(run, run.jobs.front())) co_return;
    co_await waiter.until_idle(process_, Timeouts::kBlocked, supervisor.start_limit, kNever, TimeSink::start);
    if (needs_second_instance(run)) co_await start_second_instance(run, run.jobs.front());
    earliest = trial_now();
  }
  end_ = next_period(earliest);
  co_await live_until(run, end_);
  supervisor.send_signal(*process_, SIGSTOP);
  if (starts) freeze_second_instance();
  is_prepared_ = is_up();
}

// An execution that does not begin with a period lasts to the end of the next one.
bool TimerExecutor::begin(Run& run, Job& job) {
  is_new_ = !is_up();
  if (is_new_ && !launch(run, job)) return false;
  process_->last_job = &job;
  supervisor.send_signal(*process_, SIGCONT);
  const Elapsed start = std::exchange(is_prepared_, false) ? end_ : trial_now() - lead_ / 2;
  if (!awaits_second_) end_ = next_period(start + period_ + std::exchange(extra_time_, Millis(0)));
  return true;
}

Task<bool> TimerExecutor::until_end(Run& run) {
  Job& job = run.jobs.at(run.last_delivered - 1);
  if (is_new_ && needs_second_instance(run)) {
    co_await waiter.until_idle(process_, Timeouts::kBlocked, supervisor.start_limit, kNever, TimeSink::start);
    if (needs_second_instance(run) && !run.is_duplicating) {
      co_await start_second_instance(run, job);
      if (!has_second_ticked_) freeze_second_instance();
    }
  }
  if (std::exchange(awaits_second_, false)) co_await tick_second_instance(run, job);
  // The fault "second run" is the tick of a second instance, as soon as the first one has done the work.
  while (run.runs_again() && run.hits == 0 && second_ && trial_now() < end_) {
    const std::optional<Elapsed> steps = co_await until_steps(process_, end_);
    if (!steps) break;
    awaits_second_ = unfinished_work(history, run, true) == 0;
    if (awaits_second_) co_return true;
  }
  if (run.runs_again() && second_ && !second_->is_dead && !has_second_ticked_) run.has_lost_replica = true;
  co_return co_await live_until(run, end_);
}

// Whether a timer of the frozen instance is overdue. APScheduler drops a tick that is a second late.
bool TimerExecutor::is_second_tick_late() const {
  constexpr Millis kMostLateness{900};
  for (const pid_t process : processes_of(second_->group)) {
    std::error_code gone;
    for (const auto& thread :
         std::filesystem::directory_iterator("/proc/" + std::to_string(process) + "/task", gone)) {
      const ThreadTimers& timers =
          SharedClock::current()->file().timers_of(std::stoi(thread.path().filename()));
      const Elapsed due(timers.wait.deadline);
      if (due >= second_ticks_from_ && (trial_now() - due) % period_ > kMostLateness) return true;
    }
  }
  return false;
}

// Returns when the second instance has taken a step, or when its tick must have come.
Task<> TimerExecutor::tick_second_instance(Run& run, Job& job) {
  const bool is_late = second_ && is_second_tick_late();
  recorder.trace(run, kSecondInstanceLine);
  const std::size_t before = run.progress();
  if (!second_) co_await start_second_instance(run, job);
  if (!second_) co_return;
  has_second_ticked_ = true;
  const Condition has_stirred = [&] { return second_->is_dead || run.progress() != before; };
  supervisor.send_signal(*second_, SIGCONT);
  const Skipper::Hold release = waiter.skipper.release_paused_request();
  const bool has_passed = co_await pass_until(run, trial_now() + second_lag_, has_stirred);
  if (!has_passed || (second_->is_dead && second_->wait_status != 0)) run.has_lost_replica = true;
  if (is_late && !has_stirred())
    run.go_astray(
        "a second instance (it took no step, and may have dropped its tick because that came late)");
}

Task<Execution> TimerExecutor::overlap(Run& run, Job& job) {
  co_await tick_second_instance(run, job);
  if (second_) co_await until_copy_rests(second_, job);
  co_return Execution();
}

// The second instance keeps ticking meanwhile.
Task<> TimerExecutor::prolong_pause(Run& run, Millis time) {
  const Skipper::Hold release = waiter.skipper.release_paused_request();
  const Condition has_ended = [this] { return !is_up() || !second_ || second_->is_dead; };
  co_await pass_until(run, trial_now() + time, has_ended);
}

// The second instance ends after its tick, so that the later steps have a fixed order again.
Task<Execution> TimerExecutor::finish(Run& run, bool has_ended) {
  if (!has_ended && loop.is_ok()) recorder.trace(run, "The run does not end, so Ackboard kills it.");
  if (!has_ended) supervisor.kill(*process_);
  if (second_ && (has_second_ticked_ || !is_up())) co_await waiter.retire(std::exchange(second_, nullptr));
  has_second_ticked_ = false;
  if (is_up()) co_return Execution{true};
  co_await supervisor.until_gone(process_);
  co_return Execution{has_ended, true, exit_text(*process_)};
}

// The process keeps ticking during a pause, which therefore belongs to the next execution.
Task<> TimerExecutor::delay_next(Run& /*run*/, Millis time) {
  extra_time_ = std::max(time - period_, Millis(0));
  co_return;
}

// The restart comes just in time for the tick of the next period.
Task<> TimerExecutor::miss_period(Run& run) {
  recorder.trace(run, kMissedTickLine);
  supervisor.kill(*process_);
  co_await waiter.retire_all();
  const Elapsed tick = end_ + lead_ + period_;
  co_await pass_until(run, tick - std::min<Elapsed>(timer_.ticked_at - timer_.launched_at, period_));
  end_ += period_;
  is_prepared_ = true;
}

}  // namespace ackboard::trial
