// A declined call, such as the charge of a card without funds, can succeed at any later retry.
#pragma once

#include <tuple>
#include <vector>

#include "sim/search/probes.hpp"
#include "sim/search/run_judge.hpp"

namespace ackboard {

// A step of the handler that takes one queue's messages of one route.
using MessageStep = std::tuple<std::uint8_t, RouteId, std::uint8_t>;
inline MessageStep message_step(const FaultPoint& point) { return {point.queue, point.route, point.step}; }

// The most events that a run may take on its way to a late scan, such as a deadline after a month of retries.
inline std::uint64_t events_until_late_scan(const Board& board) { return 500 * usual_run_length(board); }

// The times at which a decline could end so that the next delivery's call succeeds. Each list is sorted.
struct DeclineEnds {
  // Of a long series of retries, six at each end and those next to the work of another queue. If all timings
  // are asked for, every retry.
  std::vector<Time> singles;
  std::vector<Time> pairs;      // the first retry, the last, and those next to the work of another queue
  Time after_scans = kForGood;  // by then, each scheduler has had its first chance to select the job
  bool is_cut_short = false;    // the retries until then exceed the limit on work
};

// `call` is the first request that is declined.
DeclineEnds ends_of_decline(const Board& board, const SearchOptions& options, const Probe& call);

}  // namespace ackboard
