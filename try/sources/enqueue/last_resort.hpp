// What Ackboard still tries when a library's queue holds a job at the horizon. If that brings the job back,
// the run can pass, and the result says what was needed.
#pragma once

#include "try/live/source.hpp"
#include "try/sources/enqueue/queue_libraries.hpp"

namespace ackboard::trial {

class LastResort : private SourceContext {
 public:
  explicit LastResort(const SourceContext& context) : SourceContext(context) {}

  // Returns false if nothing is left to try. Otherwise it has killed the worker, and the wait begins again.
  bool apply(Run& run, const QueueLibrary& library);
  // Whether the caller must time out abandoned jobs with the library's recipe, instead of waiting for them.
  [[nodiscard]] bool uses_recipe(Run& run) { return needs_recipe_ || !waiter.patience(run).skips(); }

 private:
  [[nodiscard]] bool is_kept_by_live_worker(const Run& run) const;

  bool needs_recipe_ = false;
};

}  // namespace ackboard::trial
