// The queue between an endpoint and the process of --worker. Without that option, it does nothing.
#pragma once

#include "try/live/source.hpp"
#include "try/sources/enqueue/queue_libraries.hpp"

namespace ackboard::trial {

class WorkerQueue : private SourceContext {
 public:
  explicit WorkerQueue(const SourceContext& context) : SourceContext(context) {}

  [[nodiscard]] bool exists() const { return !options.setting("worker").empty(); }
  Task<> start();
  Task<> finish();
  // Waits until the worker has started, so that its setup belongs to no payment.
  Task<> until_ready(Run& run);
  // Like Supervisor::running(). Before a restart, it times out the jobs that the dead worker held.
  Task<ConsumerPointer> running(Run& run);
  // Returns when the queue holds no payment of the run. Sets Run::awaits_retry if that takes too long.
  Task<> until_drained(Run& run);

 private:
  struct QueuedJob {
    const QueueLibrary* library;
    std::string queue;
    Job* job;  // nullptr if it names no payment
  };

  Task<std::vector<QueuedJob>> list();
  Task<std::vector<QueuedJob>> held_for(const Run& run);
  Task<> expire(Run& run, std::vector<QueuedJob> jobs);
  Task<> until_first_work(const Run& run);
  void give_up(Run& run, const std::vector<QueuedJob>& held);

  std::vector<QueueLibrary> libraries_;
  std::set<std::string> ignored_queues_;  // they keep a payment even without a fault, as for a reminder
  bool has_seen_payment_ = false;
  Millis patience_ = std::max(Timeouts::kStalledJob, options.wait);
};

}  // namespace ackboard::trial
