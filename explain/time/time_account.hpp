// Where the time went in a run that missed a time goal, as numbers. This gives the bar of an explanation and
// the candidates of its experiments; time_cause.hpp finds the cause.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "explain/time/critical_path.hpp"
#include "sim/goals.hpp"

namespace ackboard {

struct TimeShare {
  TimeUse use;  // names the first replica of its part
  Duration time{};
};

struct TimeAccount {
  LateJob late;
  Duration allowed{};  // the longest span of the late job that would meet the goal
  CriticalPath path{};
  std::vector<TimeShare> shares{};           // in the order of their first use; they add up to the job's span
  std::vector<QueueId> queues{};             // that the path goes through, in its order
  std::vector<std::uint64_t> queue_peaks{};  // messages in all brokers, in equal slices of time
  std::int64_t refused = 0;                  // publishes, by a full broker
  bool ignores_until = false;                // the run ended too early to give the measure a value

  // The longest share of that kind, preferably at that part. Null if there is none.
  [[nodiscard]] const TimeShare* share_of(TimeUse use) const;
};

// Whether the goal limits a time or a throughput.
bool limits_speed(const Goal& goal);

// By how much the value misses such a goal. It is negative if the value is better than the goal's bound.
std::int64_t overrun_of(const Goal& goal, std::int64_t value);

// Returns nothing unless the goal limits the speed, and the run is too slow for it. It simulates the run
// twice, and the late job's time once more. It keeps no trace.
std::optional<TimeAccount> account_for_time(const RunRecipe& recipe, const Goal& goal);

}  // namespace ackboard
