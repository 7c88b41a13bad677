// What a row's shape says about its part in a queue that has no entry in known_queues.jsonc.
#pragma once

#include <optional>

#include "try/core/facts.hpp"
#include "try/core/known_queues.hpp"

namespace ackboard::trial {

std::string cell_or_empty(const RowValues& row, const std::string& column);
// The table's key, if that is one column.
std::string single_key_of(const StorePlace& place, const StoreCatalog& stores);
bool is_new_row_of(const RowChange& row, JobId job);
// Whether the row is a member of one of these sets, and has the ID at the end of the job's key.
bool lists_job(const RowChange& row, const KnownQueue::Names& sets, const RowChange& job);
// A Redis key with the payment's ID is a lock or a record of the application, unless --enqueue wrote it.
bool has_payment_in_key(const RowChange& row);
// The row's words, with "*" for each value that differs between jobs, such as a worker's name or an error.
Values words_of_receipt(const RowChange& row);
// A word or a small number can be a state. Anything else is an ID, a time or data.
bool can_be_state(const std::string& value);
bool names_state(const std::string& column);
// Whether the row's state is a word such as "running".
bool has_unfinished_state(const RowChange& row);
// "arq" for "arq:job:*", and "job" for "jobs" and "job_events".
std::string name_space_of(const std::string& name);
// Whether the row has an amount outside of its serialized values, or its table has a business name.
bool may_be_business_row(const RowChange& row);
// Whether the row names its payment only in an encoding such as Base64.
bool has_only_encoded_payment(const RowChange& row);
// Whether the row has an outcome and no column for the payment, as a library's table of results does.
bool is_task_result(const RowChange& row);

// The rows of `place` belong to the job whose row in `job_place` has the same value in these columns.
struct RowLink {
  StorePlace place, job_place;
  std::string column, job_column;

  [[nodiscard]] bool joins(const RowChange& job, const RowChange& row) const;
};
// The likeliest pair of columns by which one of two rows in different tables refers to the other's key.
std::optional<RowLink> link_between(const RowChange& job, const RowChange& row, const StoreCatalog& stores);

// A library that keeps its jobs in a schema of its own, as a workflow engine inside an endpoint does.
class QueueSchemas {
 public:
  // Takes the changes of a run without faults.
  void learn(const std::vector<RowChange>& rows, const StoreCatalog& stores);
  [[nodiscard]] bool has(const StorePlace& place) const {
    return job_keys_.contains(place) || others_.contains(place);
  }
  // Leaves only a job's key and state, which show whether it still has to run. Any other row becomes empty,
  // unless it names a payment in plain text. A row with business data stays whole.
  void reduce(RowChange& row) const;

 private:
  std::map<StorePlace, std::string> job_keys_;
  std::set<StorePlace> others_;
};

}  // namespace ackboard::trial
