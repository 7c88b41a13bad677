#include "verdict/search/disruptions.hpp"

#include <algorithm>

#include "io/text/unit_text.hpp"
#include "verdict/search/chosen_jobs.hpp"

namespace ackboard {
namespace {

constexpr std::uint64_t kEventsBackToBack = 10'000'000;
constexpr std::uint64_t kDeliveriesOfStorm = 10'000;

// One fault of each kind for each component that the job meets. An outage hits all replicas.
Schedule disruptions_during(const Board& board, const SearchOptions& options, JobId job) {
  const auto first_replica = [&board](const FaultPoint& point) {
    return kind_of(board, point).is_of_link ? board.links[point.place].first_replica
                                            : board.parts[point.place].first_replica;
  };
  Schedule faults;
  for (const Probe& probe : probes_during(board, options, job)) {
    const FaultPoint& point = probe.fault.point;
    if (point.question != Question::moment || probe.fault.amount == 0s) continue;
    const auto known = std::find_if(faults.begin(), faults.end(), [&](const Injection& each) {
      return each.point.what == point.what && each.point.after == point.after &&
             first_replica(each.point) == first_replica(point);
    });
    if (known == faults.end()) {
      faults.push_back(probe.fault);
    } else if (probe.fault.hits_all_replicas() && !known->hits_all_replicas()) {
      *known = probe.fault;
    }
  }
  return faults;
}

}  // namespace

SearchResult search_back_to_back(const Board& board, const std::vector<Goal>& goals,
                                 const SearchOptions& options) {
  SearchOptions both = options;
  const Assumptions assumed = options.assumed(board);
  const Duration longest = std::max(assumed.pause, assumed.outage).value_or(0s);
  both.assume.pause = sum_of(longest, longest);
  const Schedule faults = disruptions_during(board, options, busiest_job(board, both));
  const std::size_t count = faults.size();
  SearchResult result;
  RunJudge judge(board, goals, options);
  if (options.stage) options.stage("timed pairs", count * count);
  // The worst pair is usually one fault twice, so those come first and are never left out.
  for (std::size_t at = 0; at < count * count && result.breaks.empty() && !judge.ask_to_stop(); ++at) {
    result.has_more_timed_pairs =
        !options.tries_all_timings && at >= count && judge.work() > kEventsBackToBack;
    if (result.has_more_timed_pairs) break;
    if (options.progress) options.progress(1);
    Schedule pair{faults[at % count], faults[(at + at / count) % count]};
    pair[1].at = later(later(pair[0].at, pair[0].amount), 1ms);
    if (pair[1].at >= later(kStart, board.until)) continue;
    MissedGoals missed = judge.judge(pair).value_or(0);
    missed &= goals_on_harm(goals, judge.last_ending());
    ++(missed == 0 ? result.timed_pairs.safe : result.timed_pairs.broken);
    result.add({missed, pair, {}});
  }
  result.exhausted = !judge.was_stopped();
  result.fault = judge.fault();
  return result;
}

std::optional<std::string> doubt_about_retry_storm(const Board& board, const SearchOptions& options,
                                                   std::uint64_t most_events) {
  Simulation simulation(board);
  const Counters& counters = simulation.state().counters;
  for (const Injection& fault : disruptions_during(board, options, JobId{0})) {
    if (!is_moment_of(fault.point, Signal::crash) || options.is_stopped()) continue;
    simulation.reset(
        {.seed = options.seed, .event_limit = most_events, .has_long_faults = fault.amount > kLongFault});
    simulation.inject({&fault, 1});
    while (simulation.now() < later(fault.at, fault.amount) && simulation.step()) {
    }
    if (counters.events >= most_events &&
        counters.deliveries > kDeliveriesOfStorm + std::uint64_t{board.jobs} * board.queues.size())
      return "an outage of " + component_of(board, fault) + " for " + exact_text(fault.amount) +
             " causes more than " + number_text(counters.deliveries / 1000 * 1000) +
             " deliveries, which are too many to search; set or raise the worker's retry delay "
             "(\"requeue_after\"), "
             "assume a shorter outage, or use --all-jobs";
  }
  return std::nullopt;
}

}  // namespace ackboard
