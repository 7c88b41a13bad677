// A source delivers jobs to the consumer, and redelivers them until they are acknowledged. Its constructor
// fails the trial on a bad option.
#pragma once

#include "try/services/service.hpp"

namespace ackboard::trial {

struct SourceContext : ServiceContext {
  Supervisor& supervisor;
  Waiter& waiter;
};

class Source {
 public:
  virtual ~Source() = default;
  // Runs once before the first run, and once after the last.
  virtual Task<> start() { co_return; }
  virtual Task<> finish() { co_return; }
  // Sets the ports and variables of a consumer that is about to start.
  virtual void attach(const ConsumerPointer& consumer) = 0;
  // Returns when all jobs are settled or the run is stuck. True means that late work is worth waiting for.
  virtual Task<bool> deliver(Run& run) = 0;
  // Delivers the job again while `paused` holds its first copy. Returns when the duplicate is done or
  // blocked.
  virtual Task<> deliver_duplicate(Job& job, ConsumerPointer paused, FaultAction action) = 0;
  // Sends one more event or message for the job, and returns when the consumer has processed it. Returns
  // false if it could not be sent. The constructor declares in Traits::further which extras the source has.
  virtual Task<bool> send_extra(Job& /*job*/, Extra /*extra*/) { co_return false; }
  // Delivers a job while an earlier one is paused: to a second process if the run has two. Returns the
  // process that should receive it, without waiting for the work.
  virtual Task<ConsumerPointer> overtake(Job& /*job*/, ConsumerPointer /*paused*/) { co_return nullptr; }
  // Sentences that may explain why the consumer failed without a fault.
  [[nodiscard]] virtual std::string hint() const { return ""; }
  // Starts the jobs that are to overtake this one. A consumer of a queue has them already.
  virtual void deliver_others(Job& /*job*/, const ConsumerPointer& /*consumer*/) {}
  // Returns when a timer of the client library has acknowledged the paused job, or would have.
  virtual Task<> until_commit_timer(Job& /*job*/) { co_return; }
  // Ends the redeliveries of a stuck run, so that the consumer can go idle.
  virtual Task<> stop_deliveries() { co_return; }
  // Removes what a run has left behind.
  virtual void reset() {}
  // Whether the connection belongs to a child process whose death the source would not notice.
  [[nodiscard]] virtual bool is_from_child(const Connection& /*connection*/) const { return false; }
};

// The jobs that a queue receives together. Each group follows when the one before is done.
inline std::vector<std::vector<Job*>> delivery_groups(Run& run) {
  if (run.starts_with(FaultAction::batch))
    return {{&run.jobs.at(0)}, {&run.jobs.at(1), &run.jobs.at(0), &run.jobs.at(2)}};
  std::vector<std::vector<Job*>> groups;
  for (Job& job : run.jobs) {
    if (groups.empty() || (run.is_serial() && !run.is_one_batch())) groups.emplace_back();
    groups.back().push_back(&job);
  }
  return groups;
}

template <class Implementation>
std::unique_ptr<Source> make_source(const SourceContext& context) {
  return std::make_unique<Implementation>(context);
}

}  // namespace ackboard::trial
