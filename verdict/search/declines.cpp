#include "verdict/search/declines.hpp"

#include <algorithm>
#include <set>

#include "sim/parts/scheduler.hpp"
#include "sim/search/timers.hpp"

namespace ackboard {
namespace {

constexpr std::size_t kRetriesAtEachEnd = 6;

struct DeclinedRetries {
  std::vector<Time> ends;
  std::set<std::size_t> turns;  // the places in `ends` that follow a step which had never run before
  bool is_cut_short = false;
};

// The next whole day, hour, minute or second that lies well before `before`.
Time plain_time_between(Time after, Time before) {
  for (const Duration unit : {Duration{24h}, Duration{1h}, Duration{1min}, Duration{1s}}) {
    const Time next = after + (unit - (after - kStart) % unit);
    if (before - next > unit / 2) return next;
  }
  return round_time_between(after, before);
}

Time after_first_scans(const Board& board, Time accepted, Duration most_delay = kEndless) {
  Time last = accepted;
  for (const PartId id : board.schedulers) {
    const auto& params = board.params<SchedulerParams>(id);
    last = std::max(last, later(params.scan_from(later(accepted, params.older_than)),
                                std::min(params.every / 2, most_delay)));
  }
  return std::min(last, kForGood);
}

DeclinedRetries retries_during(const Board& board, std::uint64_t seed, const Injection& decline,
                               std::uint64_t most_events) {
  Simulation simulation(board);
  simulation.reset({.seed = seed, .event_limit = most_events, .has_long_faults = true});
  simulation.inject({&decline, 1});
  std::vector<FaultPoint> points;
  simulation.watch(&points, only(Question::answering));
  DeclinedRetries retries;
  std::set<MessageStep> steps;
  std::set<std::pair<std::uint8_t, RouteId>> queues;
  for (Time last = kNever; simulation.now() < decline.at && simulation.step(); points.clear()) {
    for (const FaultPoint& point : points) {
      if (point.job == decline.point.job && steps.insert(message_step(point)).second) {
        retries.turns.insert(retries.ends.size());
        // The other queue may keep the next retry from calling at all, but only by winning a race against it.
        if (queues.emplace(point.queue, point.route).second && last < simulation.now()) {
          retries.ends.push_back(plain_time_between(last, simulation.now()));
          retries.turns.insert(retries.ends.size());
        }
      }
      if (!decline.hits(board, point, simulation.now())) continue;
      if (point.request == 1 && last < simulation.now())
        retries.ends.push_back(plain_time_between(last, simulation.now()));
      last = simulation.now();
    }
  }
  retries.is_cut_short = simulation.state().counters.events >= most_events;
  return retries;
}

void add_chosen_ends(std::vector<Time>& chosen, const DeclinedRetries& retries, std::size_t at_each_end) {
  const std::size_t at_last = retries.is_cut_short ? 0 : at_each_end;  // an endless series has no last retry
  for (std::size_t at = 0; at < retries.ends.size(); ++at) {
    if (at < at_each_end || retries.ends.size() - at <= at_last || retries.turns.contains(at) ||
        retries.turns.contains(at + 1))
      chosen.push_back(retries.ends[at]);
  }
  std::sort(chosen.begin(), chosen.end());
  chosen.erase(std::unique(chosen.begin(), chosen.end()), chosen.end());
}

}  // namespace

DeclineEnds ends_of_decline(const Board& board, const SearchOptions& options, const Probe& call) {
  DeclineEnds ends;
  const auto add = [&](const DeclinedRetries& retries) {
    add_chosen_ends(ends.singles, retries, options.tries_all_timings ? SIZE_MAX : kRetriesAtEachEnd);
    add_chosen_ends(ends.pairs, retries, 1);
  };
  add(retries_during(board, options.seed, {call.fault.point, 0s, kForGood}, 30 * usual_run_length(board)));
  if (board.schedulers.empty()) return ends;
  // Under a decline for good, a scheduler soon skips its scans as futile, and other retries may never end.
  // Neither shows the retry that meets a late scan.
  Injection finite{call.fault.point, 0s, after_first_scans(board, call.at)};
  DeclinedRetries retries = retries_during(board, options.seed, finite, events_until_late_scan(board));
  // Only the retries within a pause of the last scan can race it.
  const Time sooner = after_first_scans(board, call.at, options.assumed(board).pause.value_or(0s));
  if (retries.is_cut_short && !retries.ends.empty() && retries.ends.back() > sooner) {
    finite.at = *std::upper_bound(retries.ends.begin(), retries.ends.end(), sooner);
    retries = retries_during(board, options.seed, finite, events_until_late_scan(board));
  }
  ends.is_cut_short = retries.is_cut_short;
  if (!retries.is_cut_short) {
    add(retries);
    ends.after_scans = finite.at;
  } else if (options.reached != nullptr) {
    options.reached->note_work_limit();
  }
  return ends;
}

}  // namespace ackboard
