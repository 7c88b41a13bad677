#include "try/sources/cron/executor.hpp"

#include <sys/wait.h>

#include "try/core/net/trial_time.hpp"

namespace ackboard::trial {

std::string exit_text(const Consumer& consumer) {
  const int status = consumer.wait_status;
  return WIFEXITED(status) ? "status " + std::to_string(WEXITSTATUS(status))
                           : "signal " + std::to_string(WTERMSIG(status));
}

ConsumerPointer Executor::launch_program(Run& run, Job& job) {
  ConsumerPointer consumer = loop.is_ok() ? supervisor.start(run) : nullptr;
  if (!consumer) return nullptr;
  consumer->is_retired = true;
  consumer->last_job = &job;
  supervisor.end_start(*consumer);
  return consumer;
}

Task<> Executor::until_copy_rests(ConsumerPointer other, const Job& job) {
  const auto before = job.seen_of_copy;
  const Condition polls = [&] { return is_copy_in_loop(history, job, before); };
  const Rest rest =
      co_await waiter.until_idle(other, waiter.blocked_window(), Timeouts::kIdleLimit + 4 * longest, polls);
  if (rest == Rest::timed_out && job.seen_of_copy == before && activity_of(other->group).is_running)
    other->run->has_lost_replica = true;
}

Task<bool> Executor::pass_until(Run& run, Elapsed end, const Condition& is_done) {
  const Millis time = std::chrono::ceil<Millis>(end - trial_now());
  const Elapsed real_end = loop.now() + supervisor.start_limit * (1 + time / period_);
  Patience wait(*this, waiter.skipper, run, true, TimeSink::timer);
  // The mail server delays its responses in the first run, and the consumer then only seems idle.
  const auto awaits_mail_server = [this](const Job& job) {
    return !recorder.is_closed(job.id) &&
           count_of(job.seen, MomentKind::mailing) > count_of(job.seen, MomentKind::mailed);
  };
  while (wait.elapsed() < time && !is_done()) {
    if (!loop.is_ok() || !wait.skips() || loop.now() > real_end) co_return false;
    if (run.is_baseline() && std::ranges::any_of(run.jobs, awaits_mail_server)) {
      co_await loop.changed(Timeouts::kFastPoll);
    } else {
      co_await wait.step(std::min(Timeouts::kFastPoll, time - wait.elapsed()), time);
    }
  }
  co_return true;
}

Task<std::optional<Elapsed>> Executor::until_steps(ConsumerPointer process, Elapsed end) {
  Run& run = *process->run;
  const std::size_t before = run.progress();
  const Condition has_stirred = [&] { return process->is_dead || run.progress() != before; };
  co_await pass_until(run, end, has_stirred);
  if (run.progress() == before) co_return std::nullopt;
  const Elapsed first = trial_now();
  co_await waiter.until_idle(process, Timeouts::kAfterJob, Timeouts::kIdleLimit);
  co_await supervisor.count_effects(true);
  co_return first;
}

}  // namespace ackboard::trial
