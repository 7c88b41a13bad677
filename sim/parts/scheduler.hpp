// A periodic job, such as a sweeper or a reconciler. It scans the accepted jobs, and publishes those again
// that are old enough and meet its conditions. It sees only committed effects, and no queued or running work.
#pragma once

#include <string>

#include "sim/board.hpp"

namespace ackboard {

struct SchedulerParams {
  Duration every = 1min, older_than{};
  std::string if_true, unless, topic;
  std::int64_t replicas = 1;

  // These follow from the board.
  std::uint8_t needed = BoardStep::kNoRequirement, excluded = BoardStep::kNoRequirement;  // effects
  Duration longest_memory{};  // the longest finite lifetime of a key

  // The first scan at or after that time.
  [[nodiscard]] Time scan_from(Time at) const {
    const Duration past = (at - kStart) % every;
    return past == 0s && at > kStart ? at : later(at, every - past);
  }
};

// Must be called when the job is accepted, and when one of its effects begins or ceases to stand.
void tell_schedulers(Simulation& simulation, JobId job);

// Whether a future scan would select the job.
bool awaits_scan(const Simulation& simulation, JobId job);

// Whether a scheduler would go on selecting the same jobs for ever.
bool scans_without_end(const Simulation& simulation);

}  // namespace ackboard
