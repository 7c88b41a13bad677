// Reads from a job's rows whether its queue still has to do it. For a known library, its data says so. For
// any other queue, a job is finished when its rows look as they do after a run without faults.
#pragma once

#include <functional>

#include "try/core/compare/run_clock.hpp"
#include "try/core/guess/queue_rows.hpp"
#include "try/core/history.hpp"
#include "try/core/known_queues.hpp"
#include "try/core/popped_jobs.hpp"

namespace ackboard::trial {

using RowChanges = std::vector<RowChange>;  // since the start of a run

// One copy of a job in a queue.
struct QueueEntry {
  enum class Status : std::uint8_t {
    pending,
    unusual,  // no run without faults had such a row, so it may wait for a retry or be given up
    done,
    given_up,
  };
  RowChange row;
  Status status = Status::pending;
  const KnownQueue* library = nullptr;
  std::string queue{};  // its place, with the names of its queue and its kind

  [[nodiscard]] bool is_open() const { return status == Status::pending || status == Status::unusual; }
};
using QueueEntries = std::vector<QueueEntry>;

class QueueState {
 public:
  explicit QueueState(const StoreCatalog& stores) : stores_(stores) {}

  // These three learn from the runs without faults. The first takes what the first --enqueue wrote.
  void learn_enqueued(JobId job, const RowChanges& rows);
  void learn_step(JobId job, const RowChanges& rows);
  void learn_finished(JobId job, const RowChanges& rows);
  void forget_finished();
  // Takes a step of the first run, to learn which times the consumer sets into the future.
  void learn_times(JobId job, const RowChanges& rows, const RunClock& clock);
  // A queue may have a place that only a failed job reaches.
  void learn_after_fault(JobId job, const RowChanges& rows);
  // Gives a job's state to its payment, if --enqueue writes it to another table than the payload.
  void follow_links(RowChanges& rows);

  [[nodiscard]] QueueEntries entries_of(JobId job, const RowChanges& rows) const;
  // Whether the rows of an inferred queue have shown how a finished job differs from a new one.
  [[nodiscard]] bool can_tell_finished() const;
  // Whether an entry is no longer as it was added.
  [[nodiscard]] bool is_taken(const QueueEntry& entry) const;
  // Whether a job has left this queue without a fault.
  [[nodiscard]] bool is_served(const std::string& queue) const { return served_.contains(queue); }
  // The latest time of a next attempt that the job's open entries show.
  [[nodiscard]] std::optional<std::int64_t> due_at(JobId job, const RowChanges& rows, const History& history,
                                                   const RunClock& clock) const;

  // Removes the rows that --enqueue wrote and that show no work of the consumer. `times` says how often it
  // ran for each payment. Rows for which `is_kept` is true stay.
  void remove_enqueued(RowChanges& rows, const std::map<JobId, std::size_t>& times,
                       const std::function<bool(const StorePlace&)>& is_kept) const;
  // The rows of one payment in a queue with encoded payloads, to which the consumer adds jobs of its own.
  struct EncodedRows {
    RowChanges jobs, follow_ups;
  };
  // `times` says how often --enqueue ran for the payment.
  [[nodiscard]] std::map<StorePlace, EncodedRows> encoded_rows_of(JobId job, const RowChanges& rows,
                                                                  std::size_t times) const;
  // Places that seem to belong to an inferred queue, although they hold no job.
  [[nodiscard]] const std::set<StorePlace>& side_places() const { return side_places_; }
  // Whether the row is in such a place, or is filed under the ID that a queue gave to a popped job.
  [[nodiscard]] bool is_side_row(const RowChange& row, const PoppedIds& ids) const;

 private:
  using Marks =
      std::map<std::string, std::optional<std::string>>;  // no value: the column is null; "*": it is not
  struct Home {
    Values first;                // the first version of a row that names a payment
    std::size_t enqueued = 0;    // the rows that --enqueue adds for each payment
    std::set<Marks> finished{};  // how each row of a finished job differs from the first
    std::set<Marks> unfinished{};
    bool is_emptied = false;     // a finished job has no row here
    bool is_touched = false;     // the consumer changes the rows of the first payment
    bool updates_state = false;  // the consumer changes the state of the first row, so this is no log
    bool is_encoded = false;     // --enqueue names the payment only in an encoding such as Base64
  };
  // A shared row with the key of the last finished job, as a reader of a log keeps it.
  struct Cursor {
    StorePlace place, of;
    std::string column, key;
  };
  // The rows that the worker adds to another table when it finishes a job, whose own row never changes.
  struct Receipt {
    RowLink link;
    std::multiset<Values> rows;  // their words; "*" stands for any other value
  };

  // The rows that the first payment has left in a queue with encoded payloads.
  struct FollowUps {
    std::optional<Values> job;  // the row of --enqueue, unless the queue has deleted it
    std::vector<Values> rows;   // those that the consumer has added
  };

  void learn_follow_ups(const RowChanges& rows);
  [[nodiscard]] bool may_be_next_queue(const StorePlace& place) const;
  [[nodiscard]] bool is_earlier_state(const RowChange& row, const RowChanges& all) const;
  [[nodiscard]] bool holds_jobs(const StorePlace& place) const;
  [[nodiscard]] std::optional<QueueEntry::Status> inferred_status(const RowChange& row,
                                                                  const RowChanges& all) const;
  [[nodiscard]] std::optional<TimeUse> use_as_due_time(const RowChange& row, const std::string& column,
                                                       const History& history) const;
  [[nodiscard]] Marks marks_of(const RowChange& row) const;
  void learn_side_places(const RowChange& entry, const RowChanges& rows);
  void learn_cursor(const RowChange& entry, const RowChanges& rows);
  void learn_links(JobId job, const RowChanges& rows);
  void learn_receipts(const RowChange& entry, const RowChanges& rows);
  void learn_result(const RowChange& row);
  [[nodiscard]] bool shows_end(const StorePlace& place) const;
  [[nodiscard]] std::optional<QueueEntry::Status> status_elsewhere(const RowChange& row,
                                                                   const RowChanges& all) const;
  void check_invariants() const;

  const StoreCatalog& stores_;
  JobId first_job_ = 0;  // 0 without --enqueue
  bool has_library_job_ = false;
  std::map<StorePlace, Home> homes_;
  std::optional<Cursor> cursor_;
  std::map<JobId, std::map<std::string, std::size_t>> open_entries_;  // by queue, at the job's last step
  std::set<std::string> served_;
  std::set<StorePlace> side_places_;
  std::set<StorePlace> record_places_;  // they have payloads, states or results, unless a row has an amount
  std::set<StorePlace> usual_places_;   // a run without faults changes them
  std::vector<RowLink> links_;
  std::map<std::pair<StorePlace, std::string>, JobId> linked_owners_;  // by a link's place and value
  std::map<StorePlace, Receipt> receipts_;
  std::map<StorePlace, FollowUps> follow_ups_;
  // By place and column, the most seconds by which a time lay ahead in the first run.
  std::map<std::pair<StorePlace, std::string>, double> leads_;
};

}  // namespace ackboard::trial
