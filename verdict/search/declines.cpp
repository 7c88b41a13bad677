#include "verdict/search/declines.hpp"

#include <set>
#include <tuple>

#include "sim/search/timers.hpp"

namespace ackboard {
namespace {

constexpr std::size_t kRetriesAtEachEnd = 6;

struct DeclinedRetries {
  std::vector<Time> ends;
  std::set<std::size_t> turns;  // the places in `ends` that follow a step which had never run before
};

// The next whole day, hour, minute or second that lies well before `before`.
Time plain_time_between(Time after, Time before) {
  for (const Duration unit : {Duration{24h}, Duration{1h}, Duration{1min}, Duration{1s}}) {
    const Time next = after + (unit - (after - kStart) % unit);
    if (before - next > unit / 2) return next;
  }
  return round_time_between(after, before);
}

DeclinedRetries retries_during(const Board& board, std::uint64_t seed, const Injection& decline) {
  Simulation simulation(board);
  simulation.reset({.seed = seed, .event_limit = 30 * usual_run_length(board), .has_long_faults = true});
  simulation.inject({&decline, 1});
  std::vector<FaultPoint> points;
  simulation.watch(&points, only(Question::answering));
  DeclinedRetries retries;
  std::set<std::pair<std::uint8_t, std::uint8_t>> steps;
  for (Time last = kNever; simulation.step(); points.clear()) {
    for (const FaultPoint& point : points) {
      if (point.job == decline.point.job && steps.emplace(point.queue, point.step).second)
        retries.turns.insert(retries.ends.size());
      if (!decline.hits(board, point, simulation.now())) continue;
      if (point.request == 1 && last < simulation.now())
        retries.ends.push_back(plain_time_between(last, simulation.now()));
      last = simulation.now();
    }
  }
  return retries;
}

}  // namespace

std::vector<Time> ends_of_decline(const Board& board, const SearchOptions& options,
                                  const Injection& decline) {
  const auto [all, turns] = retries_during(board, options.seed, decline);
  std::vector<Time> ends;
  for (std::size_t at = 0; at < all.size(); ++at) {
    if (options.tries_all_timings || at < kRetriesAtEachEnd || at + kRetriesAtEachEnd >= all.size() ||
        turns.contains(at) || turns.contains(at + 1))
      ends.push_back(all[at]);
  }
  return ends;
}

}  // namespace ackboard
