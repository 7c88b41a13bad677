// Finds the payment of a step that names none, in a worker of --enqueue. Such a worker has no delivery that
// Ackboard could see, and often claims or deletes a job by the queue's own ID.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

class QueueWorker {
 public:
  explicit QueueWorker(const TrialOptions& options) : exists_(!options.setting("enqueue").empty()) {}

  [[nodiscard]] bool exists() const { return exists_; }

  // The payment that was added last, for as long as the queue holds it.
  [[nodiscard]] Job* queued_job(Run& run) const {
    Job* const job = exists_ && run.is_serial() ? run.current() : nullptr;
    return job != nullptr && !job->is_settled ? job : nullptr;
  }

  // `form` is the request without its values. One that also comes while the queue is empty is a poll or a
  // heartbeat. It belongs to no payment, because its injection points would never recur.
  Job* job_of(Run& run, const std::string& form) {
    Job* const job = queued_job(run);
    if (exists_ && job == nullptr && run.is_baseline()) routine_.insert(form);
    return routine_.contains(form) ? nullptr : job;
  }

 private:
  bool exists_;
  std::set<std::string> routine_;
};

}  // namespace ackboard::trial
