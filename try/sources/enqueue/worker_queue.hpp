// The queue between an endpoint and the process of --worker. Without that option, it does nothing.
#pragma once

#include "try/sources/enqueue/last_resort.hpp"
#include "try/sources/enqueue/queue_libraries.hpp"

namespace ackboard::trial {

class WorkerQueue : private SourceContext {
 public:
  explicit WorkerQueue(const SourceContext& context) : SourceContext(context), last_resort_(context) {}

  [[nodiscard]] bool exists() const { return !options.setting("worker").empty(); }
  Task<> start();
  Task<> finish();
  // Waits until the worker has started, so that its setup belongs to no payment.
  Task<> until_ready(Run& run);
  // Like Supervisor::running(). Before a restart, it times out the jobs that the dead worker held.
  Task<ConsumerPointer> running(Run& run);
  // Returns when the queue holds no payment of the run. Sets Run::awaits_retry if that takes too long.
  Task<> until_drained(Run& run);
  Task<bool> is_empty(Run& run);

 private:
  struct QueuedJob {
    std::shared_ptr<const QueueLibrary> library;
    std::string queue;
    Job* job;
  };

  Task<std::vector<QueuedJob>> list(Run& run);
  Task<std::vector<QueuedJob>> held_for(Run& run);
  Task<> expire(Run& run, std::vector<QueuedJob> jobs);
  Task<> until_first_work(const Run& run);
  void give_up(Run& run, const std::vector<QueuedJob>& held);

  LastResort last_resort_;
  const std::string command_ = options.setting("unfinished");
  std::set<std::string> ignored_queues_;  // they keep a payment even without a fault, as for a reminder
  std::set<JobId> outwaited_;             // their rows in an inferred queue never came to look finished
  bool has_seen_payment_ = false;
  Millis patience_ = std::max(Timeouts::kStalledJob, options.wait);
};

}  // namespace ackboard::trial
