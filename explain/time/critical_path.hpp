// The job that decided a time measure, and the chain of its messages and deliveries that ended last.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "explain/time/job_log.hpp"
#include "explain/time/replay.hpp"
#include "explain/time/time_use.hpp"
#include "sim/measure_kind.hpp"

namespace ackboard {

struct LateJob {
  JobId job = kNoJob;
  Time from{}, to{};            // the span that the measure counts
  bool ends_at_broker = false;  // the span ends when its message is removed, and not with an effect
  std::int64_t value = 0;       // of the measure
  Time last_activity{};         // of all jobs
  std::uint64_t events = 0;     // of the run
  // Jobs that leave the completion time without a value. The last applied job then stands in for it.
  std::uint64_t unfinished = 0;
  std::uint64_t completed = 0;              // jobs that were applied, or came to a clean end
  bool is_cut_short = false;                // the run reached its limit on events
  std::vector<std::uint32_t> fault_hits{};  // by fault of the board

  [[nodiscard]] Duration span() const { return to - from; }
};

// The value of the measure. If a job never completes, the last applied one gives the completion time.
std::optional<std::int64_t> value_or_last_job(const MeasureKind& measure, const Tally& tally,
                                              const Board& board);

// Returns nothing if no job ends the span.
std::optional<LateJob> find_late_job(const RunRecipe& recipe, const MeasureKind& measure);

struct PathLeg {
  // In all places but the first, the state of the run tells what the time is spent on.
  enum class In : std::uint8_t { known_use, queue, buffer, handler, unsettled, producer };
  Time from{};  // a leg lasts until the next one
  In in{};
  TimeUse use{};
  MessageId message = kNoMessage;
  std::uint32_t delivery = 0;
};

struct CriticalPath {
  std::vector<PathLeg> legs;    // in the order of time; empty if no event of the job ends its span
  std::vector<EntryId> events;  // that a diagram may show, without those of the faults
  EntryId end = kNoEntry;
  std::map<std::size_t, FaultHit> faults;  // see JobLog::hits
};

// The first leg of every path. It lasts until the job arrives.
PathLeg leg_before_arrival(const Board& board, const LateJob& late);

// `log` has followed the whole span of the late job.
CriticalPath critical_path_of(const Board& board, const LateJob& late, JobLog log);

}  // namespace ackboard
