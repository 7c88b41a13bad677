// Finds how long a single fault may last before it violates a goal.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/search/timer_meetings.hpp"

namespace ackboard {

inline constexpr Duration kLongestMargin = 30 * 24h;

// How exactly a margin of about this length is found.
constexpr Duration resolution_at(Duration length) {
  return length < 5s ? 100ms : length < 5min ? 1s : length < 5h ? 1min : Duration{1h};
}

struct Margin {
  Assumption assumption = nullptr;
  std::string where;      // the component that is down or paused; empty for retries and redrives
  Duration safe_up_to{};  // the longest duration that passed with every fault that was tried
  // The shortest counterexample; its last fault has the duration. Empty if none was found up to
  // kLongestMargin, or before the runs became too long to simulate.
  Break limit{};
};

std::string component_of(const Board& board, const Injection& fault);  // its Margin::where

// The faults that margins are measured with. The `required` first ones are always tried, and the others
// until the work exceeds `most_events`.
struct MarginPlan {
  std::vector<Probe> probes;
  std::size_t required = 0;
  std::uint64_t most_events = 0;
  std::vector<Schedule> redrives{};
  std::vector<Margin> known{};  // from another board; the result starts with these, and can only lower them
  std::vector<TimerMeeting> meetings{};  // these are tried only with their own durations
};

// One margin for each assumption and component. Returns nothing if options.stop ends it.
std::optional<std::vector<Margin>> find_margins(const Board& board, const std::vector<Goal>& goals,
                                                SearchOptions options, const MarginPlan& plan);

}  // namespace ackboard
