// Takes snapshots of the stores around each run, and records their differences in the history.
#pragma once

#include "try/live/recorder.hpp"
#include "try/live/snapshot.hpp"

namespace ackboard::trial {

class QueueWatch;
class Service;

class StoreWatch : private TrialContext {
 public:
  explicit StoreWatch(const TrialContext& context);
  void add(Service& service) { services_.push_back(&service); }

  // Call this after the last --setup of the run, because every later change counts as the consumer's.
  Task<> begin(Run& run);
  // Records the changes so far. It does nothing between two runs.
  Task<> update();
  // The changes between these two calls do not count.
  Task<> keep_changes();
  Task<> drop_new_changes();
  // With `may_fail`, returns false and leaves the run open if a store cannot be read: the consumer may hold a
  // lock.
  Task<bool> end(bool may_fail);
  // In the first run, remembers the stores as they are before this request to the provider.
  Task<> mark(std::string operation);
  // Returns nothing if no store has run the script.
  Task<std::optional<std::string>> run_sql(std::string script);
  Task<bool> has_lock_wait();
  // Lets the run's new keys expire, as far as they would while the sender still retries.
  Task<> expire_keys();
  Task<Snapshot> read();
  // Reads the stores also if --compare ignores them.
  Task<Snapshot> read_all();
  [[nodiscard]] const Snapshot& at_start() const { return start_; }
  [[nodiscard]] const std::set<JobId>& known_ids() const { return known_; }
  QueueWatch& queue() { return *queue_; }
  // A server does not count as unread while all its writes show in the other stores.
  void set_covered(const std::string& server, bool is_covered) { covered_[{server, ""}] = is_covered; }

 private:
  std::vector<RowChange> changes_of_run();
  void record_catalog();
  void record_late_changes();

  std::vector<Service*> services_;
  Run* run_ = nullptr;
  Snapshot start_, last_;
  std::vector<RowChange> kept_;  // the changes of this run before `start_`
  std::map<std::string, Snapshot> marks_;
  std::map<JobId, std::size_t> run_of_id_;
  std::set<JobId> known_;
  std::vector<RowChange> late_;   // of this run, in rows of earlier runs
  std::set<StorePlace> skipped_;  // this run has changed too many of their rows
  std::shared_ptr<RowValues::Pool> cells_ = std::make_shared<RowValues::Pool>();  // of all finished runs
  std::map<StorePlace, bool> covered_;
  std::shared_ptr<QueueWatch> queue_;
  bool is_reading_ = false;
};

}  // namespace ackboard::trial
