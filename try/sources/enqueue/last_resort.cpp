#include "try/sources/enqueue/last_resort.hpp"

#include "try/core/compare/runs.hpp"
#include "try/core/known_queues.hpp"

namespace ackboard::trial {
namespace {

// No code of the application can handle an error there. A request that stores a job may come from a task.
bool has_error_in_library(const Run& run) {
  if (!run.is_serial() || run.hits == 0) return false;
  const auto& [action, moment, order] = run.faults.at(run.hits - 1);
  const QueueStep& step = sight_at(run, moment).queue;
  return (kind_of(action).makes(Move::cut) || is_error(action)) && step.is_of_library && !step.stores_job;
}

}  // namespace

// A worker that has stopped using its store is stuck, which a restart must not hide.
bool LastResort::is_kept_by_live_worker(const Run& run) const {
  const KnownQueue* const library = library_with_jobs(history.stores);
  const ConsumerPointer hit = injector.last_hit();
  const Elapsed middle_of_wait = (injector.last_hit_at() + loop.now()) / 2;
  return library != nullptr && library->leases_by_worker && has_error_in_library(run) && hit &&
         !hit->is_dead && traits.last_query_at > middle_of_wait;
}

bool LastResort::apply(Run& run, const QueueLibrary& library) {
  // A job that hangs in a worker which renews its lock would never time out.
  const bool can_time_out =
      !library.renews_locks || run.needs_restart() || run.exits > 0 || has_error_in_library(run);
  if (!library.expire.empty() && can_time_out && !needs_recipe_) {
    needs_recipe_ = true;
    traits.assumptions["recovery"] = {
        "your queue recovers an abandoned job, which it did not do within --horizon",
        "Ackboard let its active jobs time out. Check how long a job may stay active, and that your queue's "
        "maintenance runs."};
    // A new worker looks for abandoned jobs at once.
    if (const ConsumerPointer consumer = supervisor.current()) supervisor.kill(*consumer);
    return true;
  }
  if (!is_kept_by_live_worker(run)) return false;
  run.awaited_restart = true;
  recorder.trace(run, "The job is still assigned to the worker, so Ackboard restarts that worker.");
  supervisor.kill(*injector.last_hit());
  return true;
}

}  // namespace ackboard::trial
