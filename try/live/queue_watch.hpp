// Follows the jobs of --enqueue and --worker through the stores, and keeps the queue's state out of the
// comparison.
#pragma once

#include "try/core/compare_rule.hpp"
#include "try/core/guess/queue_state.hpp"
#include "try/live/store_watch.hpp"

namespace ackboard::trial {

class QueueWatch : private TrialContext {
 public:
  QueueWatch(const TrialContext& context, StoreWatch& stores);

  [[nodiscard]] bool exists() const { return exists_; }
  // Reads the stores, without starting a program. Returns false if one that may hold the queue cannot be
  // read.
  Task<bool> read();
  // These describe the last reading of the stores.
  [[nodiscard]] const RowChanges& rows() const { return rows_; }
  [[nodiscard]] QueueEntries entries_of(const Job& job) const { return state_.entries_of(job.id, rows_); }
  [[nodiscard]] std::string due_later(const Job& job) const;  // for Job::due_later
  [[nodiscard]] QueueEntries entries_of_nobody() const;
  // The number of the Redis database that has the place.
  [[nodiscard]] std::string database_of(const StorePlace& place) const;
  [[nodiscard]] RunClock clock_during(const Run& run) const;
  [[nodiscard]] const QueueState& state() const { return state_; }

  // Call these two around each --enqueue.
  void count_enqueue(const Job& job);
  Task<> after_enqueue();
  // Call these two around the trial's first --enqueue, while the worker is frozen.
  Task<> before_first_enqueue();
  Task<> after_first_enqueue(const Job& job);
  // Call this while the consumer is paused at a step of the first run. It completes the step's QueueStep.
  Task<> at_step(Job& job);
  void learn_finished(const Job& job) { state_.learn_finished(job.id, rows_); }

  // StoreWatch calls these with each snapshot that it takes, and with the changes of a run.
  void recognize(const Snapshot& snapshot);
  void separate(Run& run, const Snapshot& snapshot);
  void remove_queue_state(RowChanges& rows);

 private:
  void use(Snapshot snapshot, Snapshot before);
  [[nodiscard]] bool is_named_by_user(const StorePlace& place) const;
  [[nodiscard]] std::multiset<std::string> summary_of(const Job& job) const;
  void check_addition(Job& job, std::size_t response, bool is_read);
  [[nodiscard]] bool is_unlisted(const QueueEntry& entry) const;
  void record_fate(Job& job);
  void remove_enqueued(Run& run);
  void compare_follow_ups(Run& run);
  void state_guess(const std::string& place);

  StoreWatch& stores_;
  const bool exists_ =
      source_has(options, SourceProperty::hides_deliveries) || !options.setting("worker").empty();
  const CompareRule rule_{options.setting("compare")};
  Contract contract_;
  QueueState state_{history.stores};
  Snapshot last_, before_enqueue_;
  RowChanges rows_;
  std::map<JobId, std::size_t> enqueues_;
  std::map<JobId, std::multiset<std::string>> summaries_;  // at the job's last step
  std::set<std::string> library_jobs_;                     // all that the first run has shown, of any payment
  std::map<std::uint32_t, std::size_t> jobs_at_script_;    // how many there were at its request, by its form
  std::map<std::uint32_t, bool> adding_scripts_;           // whether a call of this form has ever added one
  QueueSchemas schemas_;
  Elapsed spent_{0};
};

}  // namespace ackboard::trial
