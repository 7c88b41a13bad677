#include "try/sources/cron/executor.hpp"

#include <sys/wait.h>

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

}  // namespace ackboard::trial
