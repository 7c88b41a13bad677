// Which job of a run decided a measure.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "explain/story/chronicle.hpp"

namespace ackboard {

// The jobs of a run by what became of them, as far as a goal is decided by one of them.
class Deciders {
 public:
  // If `producer` names one, only its jobs count.
  explicit Deciders(const Chronicle& chronicle, std::string_view producer = {});

  // Nothing where there is no such job. unconfirmed: a publish of it may still come, or arrive. out_of_order:
  // applied later than `overtaker`, which was published later.
  std::optional<JobId> last_applied, slowest, out_of_order, overtaker, told_failed, told_wrong, half_done,
      held, never_applied, repeated, last_gone, unconfirmed;

  std::optional<JobId> undone, declined;  // `never_applied` leaves these out
  std::vector<JobId> withdrawn;           // all that are not applied, but may end like this

  // The job that was applied or dead-lettered last. Empty if some job is neither.
  [[nodiscard]] std::optional<JobId> last_ended() const;

 private:
  void read(JobId job);
  void read_applied(JobId job, EntryId published, EntryId applied);

  const Chronicle& chronicle_;
  EntryId last_ = kNoEntry, before_ = kNoEntry, last_gone_ = kNoEntry;
  EntryId last_dead_letter_ = kNoEntry;  // of the jobs that were never applied
  bool have_all_ended_ = true;
  std::optional<JobId> poisoned_;  // and dead-lettered; it is `never_applied` only if no other job is
  JobId job_before_ = kNoJob;
  Duration latency_{};
  std::uint32_t most_deliveries_ = 0;
};

// Whether a fault of the board hits every delivery of this job, as with a poison message. Its dead letter is
// the best that a design can do.
bool is_poisoned(const Board& board, JobId job);

// The entry with which brokers held the most messages; kNoEntry: none was stored.
EntryId peak_of(const Chronicle& chronicle);

}  // namespace ackboard
