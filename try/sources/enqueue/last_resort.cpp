#include "try/sources/enqueue/last_resort.hpp"

#include "try/core/compare/runs.hpp"
#include "try/core/known_queues.hpp"

namespace ackboard::trial {

// No code of the application can handle an error in the library's own request. A worker that has stopped
// using its store is stuck, which a restart must not hide.
bool LastResort::is_kept_by_live_worker(const Run& run) const {
  const KnownQueue* const library = library_with_jobs(history.stores);
  if (library == nullptr || !library->leases_by_worker || !run.is_serial() || run.hits == 0) return false;
  const auto& [action, moment] = run.faults.at(run.hits - 1);
  const ConsumerPointer hit = injector.last_hit();
  return (action == FaultAction::cut || is_error(action)) && sight_at(run, moment).queue.is_of_library &&
         hit && !hit->is_dead && traits.last_query_at > (injector.last_hit_at() + loop.now()) / 2;
}

bool LastResort::apply(Run& run, bool has_recipe) {
  if (has_recipe && !needs_recipe_) {
    needs_recipe_ = true;
    traits.notes.insert(
        "Your queue did not recover a job by itself within --horizon, so Ackboard let its active jobs time "
        "out. Check how long a job may stay active, and that your queue's maintenance runs.");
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
