// The consumer's queue in its store. The command --unfinished lists its jobs, or else their rows show them.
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
  // Those of the jobs that the queue still has to do. Without --unfinished, this starts no program. It may
  // wait for the worker to rest, if only that can show a job's end.
  Task<std::vector<Job*>> unfinished(std::vector<Job*> jobs);
  // Records which of the jobs are visibly due later. Returns true if one now counts as given up, because it
  // rests in a state that no run without faults has shown.
  Task<bool> reach_horizon(std::vector<Job*> jobs);
  // Times out the run's active jobs without waiting for the queue's timers, if a command for that is known.
  // It does nothing with --unfinished.
  Task<> expire(Run& run);
  [[nodiscard]] const QueueLibrary& library() const { return library_; }
  // Whether a job that a frozen worker has claimed could time out. That needs a time in a store.
  Task<bool> may_have_lease(const Run& run);
  // Whether the last reading showed a job of the run in a state that no run without faults has.
  [[nodiscard]] bool has_unusual_job(const Run& run) const;
  [[nodiscard]] std::string hint() const;

 private:
  Task<std::vector<Job*>> read_unfinished(std::vector<Job*> jobs);
  [[nodiscard]] bool is_open(const Job& job);
  [[nodiscard]] bool may_be_in_transit(const Job& job) const;
  [[nodiscard]] std::optional<Millis> rest_for(const Job& job) const;
  Task<bool> learn_end(const Job& job);
  void accept_end(const Job& job);

  const std::string command_ = options.setting("unfinished");
  QueueWatch& watch_ = supervisor.stores.queue();
  QueueLibrary library_;  // of the first queue; it has no name if that is inferred
  std::string first_queue_;
  std::set<std::string> idle_queues_;     // they keep a job even without a fault, as for a reminder
  std::map<JobId, Elapsed> given_up_at_;  // on the trial's clock
  std::set<JobId> outwaited_;
};

}  // namespace ackboard::trial
