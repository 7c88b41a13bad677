// Where the time went in a run that missed a time goal, as numbers. overrun.hpp puts them into words.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "explain/time/critical_path.hpp"
#include "explain/time/tied_limits.hpp"
#include "sim/goals.hpp"

namespace ackboard {

struct TimeShare {
  TimeUse use;  // names the first replica of its part
  Duration time{};
  std::size_t legs = 0;  // of the path that have this use
  QueueId queue{};       // of the last of those legs
};

// The traffic of one queue until the late job ended.
struct QueueLoad {
  std::int64_t workers = 0, arrivals = 0, handled = 0, redeliveries = 0, expired_leases = 0;
  std::map<PartId, std::int64_t> first_deliveries;  // by consumer
  Duration work{};                                  // of all finished attempts
  Time first_arrival{}, last_arrival{};
};

// Faults whose removal removes most of the overrun.
struct FaultBlame {
  std::vector<std::size_t> faults;  // of the board; empty for the faults of a search
  std::int64_t value_without = 0;   // of the measure
};

struct TimeAccount {
  LateJob late;
  CriticalPath path{};
  std::vector<TimeShare> shares{};  // in the order of their first use; they add up to the job's span
  std::size_t main = 0;             // the share that a cause names
  std::vector<TiedLimit> tied{};    // with that share
  std::optional<FaultBlame> blame{};
  std::vector<QueueLoad> loads{};            // by queue
  std::vector<std::uint64_t> queue_peaks{};  // messages in all brokers, in equal slices of time
  std::int64_t refused = 0;                  // publishes, by a full broker
  bool arrives_too_late = false;             // the arrival alone violates the goal
  bool ignores_until = false;                // the run ended too early to give the measure a value

  [[nodiscard]] Duration time_of(TimeUse use) const;
};

// Returns nothing unless the goal limits a time or a throughput, and the run is too slow for it. It simulates
// the run a few times, and keeps no trace.
std::optional<TimeAccount> account_for_time(const RunRecipe& recipe, const Goal& goal);

}  // namespace ackboard
