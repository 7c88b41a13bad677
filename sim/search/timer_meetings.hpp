// Ends long faults so that the work that they held up meets the work of a scan or a scheduled redrive.
//
// Such a race is only milliseconds wide, and the delayed job needs some time after the fault to reach its
// steps. One run shows when the timer's steps run, and another how long after the fault the delayed steps
// run. Each pair of steps then gives one duration.
#pragma once

#include <vector>

#include "sim/search/probes.hpp"

namespace ackboard {

struct TimerMeeting {
  Schedule schedule;                // its last fault gets the durations
  Time at{};                        // when that fault begins
  std::vector<Duration> durations;  // sorted
};

// Whether a scheduler or a scheduled redrive can hand a job to a worker.
bool has_periodic_work(const Board& board);

// The outages, pauses, client retries and redrives at the first job of each producer, each at most as long as
// `longest` says. Of the faults that leave the timer the same situation, it keeps the one that begins last.
std::vector<TimerMeeting> meetings_with_timers(const Board& board, const SearchOptions& options,
                                               const Assumptions& longest);

}  // namespace ackboard
