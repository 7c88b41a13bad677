// Recognizes a scheduled job's work for rows that are no payments of the current run, such as those of a
// seed.
#pragma once

#include "try/live/recorder.hpp"
#include "try/live/snapshot.hpp"

namespace ackboard::trial {

// What the stores show of one execution, or of one --setup.
struct StoreDifference {
  StoreDifference(const Snapshot& before, const Snapshot& after, const std::set<JobId>& known)
      : rows(changes_between(before, after, known, &overflowed)) {}

  [[nodiscard]] bool names(const Job& job) const {
    return std::ranges::count(rows, job.id, &RowChange::owner) > 0;
  }
  // New rows alone may be a log that each execution writes.
  [[nodiscard]] bool uses_up_rows() const {
    return !overflowed.empty() || !std::ranges::all_of(rows, &RowValues::empty, &RowChange::before);
  }
  // Whether only the rows of these earlier changes have changed again, as when one of them keeps failing.
  [[nodiscard]] bool only_rewrites(const std::vector<RowChange>& earlier) const;

  std::set<StorePlace> overflowed;  // too many of their rows have changed
  std::vector<RowChange> rows;
};

bool changes_again(const RowChange& row, const std::vector<RowChange>& earlier);

class OtherWork {
 public:
  // Remembers the places in which a payment has rows.
  void learn(const StoreDifference& changes);
  // Whether rows without a payment have changed in those places.
  [[nodiscard]] bool shows_in(const StoreDifference& changes) const;
  // Keeps the work for such rows, and for closed payments, out of the run's result. Returns whether there was
  // any.
  bool excuse(const StoreDifference& changes, Recorder& recorder, Run& run) const;

 private:
  std::set<StorePlace> places_;
};

}  // namespace ackboard::trial
