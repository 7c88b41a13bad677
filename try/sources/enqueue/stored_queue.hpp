// The consumer's queue in its store. The command --unfinished lists its jobs, or else a known library's does.
#pragma once

#include "try/live/source.hpp"
#include "try/sources/enqueue/queue_libraries.hpp"

namespace ackboard::trial {

class StoredQueue : private SourceContext {
 public:
  explicit StoredQueue(const SourceContext& context);

  // Fails the trial if --unfinished shows jobs of an earlier trial.
  Task<> check_empty();
  // Finds the queue that holds the trial's first job. Fails the trial if there is none, or if it has other
  // jobs.
  Task<> find(const Job& first);
  // Those of the jobs that the queue still holds.
  Task<std::vector<Job*>> unfinished(std::vector<Job*> jobs);
  // Times out the active jobs without waiting for the queue's timers. It does nothing with --unfinished.
  Task<> expire(Run& run);
  [[nodiscard]] bool has_recipe() const { return library_.has_value(); }
  [[nodiscard]] bool keeps_dropped_jobs() const { return library_ && !library_->renews_locks; }
  // Whether a job that a frozen worker has claimed could time out. That needs a time in a store.
  Task<bool> may_have_lease(const Run& run);

 private:
  [[nodiscard]] std::string lines_of_queue(const std::string& listing) const;
  Task<std::optional<std::string>> run_script(std::string script);

  const std::string command_ = options.setting("unfinished");
  std::optional<QueueLibrary> library_;
  std::string name_;  // in the library's listing
};

}  // namespace ackboard::trial
