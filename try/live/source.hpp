// A source delivers jobs to the consumer, and redelivers them until they are acknowledged. Its constructor
// fails the trial on a bad option.
#pragma once

#include <expected>

#include "try/core/fault_features.hpp"
#include "try/live/service.hpp"

namespace ackboard::trial {

// The gap of a race whose second message reached no process.
inline constexpr const char* kRivalNotReceived =
    "some races between two messages for one payment (no process received the second)";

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
  // The address of the broker that start() has started, in the form of --broker. It is empty without a
  // broker.
  [[nodiscard]] virtual std::string broker_address() const { return ""; }
  // A store behind a port that the source attaches itself.
  virtual Service* service() { return nullptr; }
  // Sets the ports and variables of a consumer that is about to start.
  virtual void attach(const ConsumerPointer& consumer) = 0;
  // Returns when the consumer can take messages, or the run is stuck.
  virtual Task<> open(Run& run) = 0;
  // Returns when a restarted process can do its background work, or its start is overdue.
  virtual Task<> until_restarted(Waiter& waiter, ConsumerPointer consumer) {
    const Condition is_subscribed = [&] { return consumer->is_subscribed; };
    co_await waiter.until_ready(consumer, is_subscribed);
  }
  // Returns when the wave's messages are settled, or a Referee has stopped the run.
  // The table of faults says which messages a source can send. Its constructor may narrow Traits::further.
  virtual Task<> send(Run& run, const Wave& wave) = 0;
  // Delivers the job again while `paused` holds its first copy. Returns when that is done or blocked.
  virtual Task<> redeliver(Job& job, ConsumerPointer paused) = 0;
  // Adds a message for the paused payment to the current wave. Otherwise it works like overtake().
  virtual Task<ConsumerPointer> send_rival(Run& /*run*/, Message /*message*/, ConsumerPointer /*paused*/) {
    co_return nullptr;
  }
  // For a rival that came after send() had returned, while the consumer did late work.
  virtual Task<> until_rival_ends(Run& /*run*/) { co_return; }
  // Delivers the rejected rival again, unless a queue does that by itself. Returns false if the rival is not
  // waiting for a delivery, or if `paused` could not stay paused for longer.
  virtual bool resend_rival(const ConsumerPointer& /*paused*/, Millis /*pause*/) { return true; }
  // Delivers a job while an earlier one is paused: to a second process if the run has two. Returns the
  // process that should receive it, without waiting for the work.
  virtual Task<ConsumerPointer> overtake(Job& /*job*/, ConsumerPointer /*paused*/) { co_return nullptr; }
  // Makes the job due while a run of a scheduled job is paused.
  virtual Task<> add_work(Job& /*job*/) { co_return; }
  // Called when the consumer takes a step for the job in a serial run.
  virtual void note_step(const Job& /*job*/) {}
  // Sentences that may explain why the consumer failed without a fault.
  [[nodiscard]] virtual std::string hint() const { return ""; }
  // Starts the jobs that are to overtake this one. A consumer of a queue has them already.
  virtual void deliver_others(Job& /*job*/, const ConsumerPointer& /*consumer*/) {}
  // Returns when a timer of the client library has acknowledged the paused job, or would have.
  virtual Task<> until_commit_timer(Job& /*job*/) { co_return; }
  // Begins a rebalance of the paused process's groups, and returns when the process may have heard of it.
  virtual Task<> rebalance(ConsumerPointer /*paused*/, Ownership /*ownership*/) { co_return; }
  // Ends the redeliveries of a stuck run, so that the consumer can go idle.
  virtual Task<> stop_deliveries() { co_return; }
  // Whether a run can take over the processes of the run before, provided that one has left no message
  // behind.
  [[nodiscard]] virtual bool can_keep_processes() const { return false; }
  // Whether the consumer's own code sets up its connection to the queue again after a reset.
  [[nodiscard]] virtual bool consumer_reconnects() const { return true; }
  virtual Task<bool> is_clean_after(const Run& /*run*/) { co_return true; }
  // Whether a process of a queue gets only what the source hands it, so that a second one can stay between
  // runs.
  [[nodiscard]] virtual bool invokes_processes() const { return false; }
  // Removes what a run has left behind.
  virtual void reset() {}
  // Whether another process than this one reads the queue. Any pool's child counts without this.
  [[nodiscard]] virtual bool works_beside_reader(const Consumer& /*consumer*/, pid_t /*process*/) const {
    return false;
  }
};

// The messages that a queue receives together. Each group follows when the one before is done.
inline std::vector<std::vector<Message>> groups_of(const Wave& wave) {
  std::vector<std::vector<Message>> groups;
  for (const Message& message : wave.messages) {
    if (groups.empty() || !wave.is_batch) groups.emplace_back();
    groups.back().push_back(message);
  }
  return groups;
}

inline std::vector<Job*> jobs_of(Run& run, const std::vector<Message>& messages) {
  std::vector<Job*> jobs;
  jobs.reserve(messages.size());
  for (const Message& message : messages) jobs.push_back(&run.job_of(message));
  return jobs;
}

// Makes a SourceKind::check_unoccupied of a coroutine. An interruption abandons the coroutine, so it stores
// an error in `result` as soon as it finds one.
template <Task<> (*Check)(const TrialContext* context, std::expected<void, std::string>* result)>
std::expected<void, std::string> run_store_check(const TrialOptions& options) {
  Loop loop;
  Recorder recorder(loop);
  const TrialContext context{options, loop, recorder};
  std::expected<void, std::string> result;
  loop.run_alone(Check(&context, &result), options.interrupted);
  return result;
}

template <class Implementation>
std::unique_ptr<Source> make_source(const SourceContext& context) {
  context.traits.further = faults_supported_by(support_of(context.options));
  return std::make_unique<Implementation>(context);
}

}  // namespace ackboard::trial
