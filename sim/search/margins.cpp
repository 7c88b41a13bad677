#include "sim/search/margins.hpp"

#include <algorithm>
#include <iterator>

#include "sim/search/job_cycle.hpp"
#include "sim/search/timers.hpp"

namespace ackboard {
namespace {

// Products of timers, such as attempts times backoff, lie between these and are found by bisection.
constexpr Duration kRoundDurations[] = {10s, 1min, 10min, 2h, 24h, 7 * 24h, kLongestMargin};

// How exactly a margin of about this length is found.
Duration resolution_at(Duration length) {
  return length < 5s ? 100ms : length < 5min ? 1s : length < 5h ? 1min : Duration{1h};
}

// An outage of a link is one of its server, as its client sees it; a webhook sender sees its endpoint down.
// Every pause is that of one process.
std::string component_of(const Board& board, const Injection& fault, Assumption assumption) {
  if (assumption != &Assumptions::outage && assumption != &Assumptions::pause) return {};
  if (!is_moment_of(fault.point, Signal::disconnect)) return board.parts[fault.point.place].drafted;
  const Link& link = board.links[fault.point.place];
  const bool is_to_endpoint =
      link.talk == Talk::consuming && board.parts[index(link.server)].queue_kind->is_sender;
  return board.parts[index(assumption == &Assumptions::outage && !is_to_endpoint ? link.server : link.client)]
      .drafted;
}

class MarginFinder {
 public:
  MarginFinder(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options)
      : board_(board),
        goals_(goals),
        assumed_(options.assumed(board)),
        timers_(timers_of(board)),
        cycle_(JobCycle::of(board, goals, {.seed = options.seed, .has_long_faults = true})),
        judge_(board, goals, options, cycle_.get()) {}

  // Lowers the margin that this schedule belongs to, if its last fault violates a goal sooner.
  void add(const Schedule& schedule) {
    const Assumption assumption = assumption_of(schedule.back());
    if (assumption == nullptr) return;
    Duration safe = (assumed_.*assumption).value_or(0s);
    if (safe >= kLongestMargin || judge_.was_stopped() || judge_.ask_to_stop()) return;
    Margin& margin = margin_of(assumption, component_of(board_, schedule.back(), assumption));
    for (const Duration duration : durations_between(safe, margin.safe_up_to)) {
      const std::optional<MissedGoals> missed = judge(schedule, duration);
      if (missed == MissedGoals{0}) {
        safe = duration;
        continue;
      }
      if (missed)
        return bisect(schedule, safe, {*missed, with_duration(schedule, duration), {}, true}, margin);
      // The run was too long. A margin whose limit is known is about as exact without this fault.
      if (margin.limit.faults.empty()) margin.safe_up_to = safe;
      return;
    }
  }

  std::optional<std::vector<Margin>> take() {
    if (judge_.was_stopped()) return std::nullopt;
    // A duration just past a timer, such as 86401 s, is rounded down.
    for (Margin& margin : margins_) {
      const Duration rounded = margin.safe_up_to - margin.safe_up_to % resolution_at(margin.safe_up_to);
      margin.safe_up_to = std::max(rounded, (assumed_.*margin.assumption).value_or(0s));
    }
    std::vector<Margin> sorted;
    for (const Assumption assumption : {&Assumptions::outage, &Assumptions::pause, &Assumptions::retry_within,
                                        &Assumptions::redrive_within}) {
      std::copy_if(margins_.begin(), margins_.end(), std::back_inserter(sorted),
                   [assumption](const Margin& margin) { return margin.assumption == assumption; });
    }
    return sorted;
  }

 private:
  Margin& margin_of(Assumption assumption, const std::string& where) {
    for (Margin& margin : margins_) {
      if (margin.assumption == assumption && margin.where == where) return margin;
    }
    margins_.push_back({assumption, where, kLongestMargin, {}});
    return margins_.back();
  }

  // Ascending, up to and including `longest`.
  [[nodiscard]] std::vector<Duration> durations_between(Duration shortest, Duration longest) const {
    std::vector<Duration> durations = just_past(timers_, shortest, longest);
    for (const Duration each : kRoundDurations) {
      if (each > shortest && each < longest) durations.push_back(each);
    }
    std::sort(durations.begin(), durations.end());
    if (longest > shortest) durations.push_back(longest);
    return durations;
  }

  // Nothing if the run takes too many events, or `until` ends it.
  std::optional<MissedGoals> judge(const Schedule& schedule, Duration duration) {
    const Schedule longer = with_duration(schedule, duration);
    const std::optional<MissedGoals> missed = judge_.judge(longer, 20'000 + 4 * usual_run_length(board_));
    if (!missed) return std::nullopt;
    const Assumption assumption = assumption_of(schedule.back());
    const Ending ending = judge_.last_ending();
    const bool is_disruption = assumption == &Assumptions::outage || assumption == &Assumptions::pause;
    const MissedGoals counted =
        *missed & (is_disruption && ending != Ending::until ? ~kEndlessRun : goals_on_harm(goals_, ending));
    return counted == 0 && ending == Ending::until ? std::nullopt : std::optional(counted);
  }

  void bisect(const Schedule& schedule, Duration safe, Break limit, Margin& margin) {
    for (;;) {
      const Duration broken = limit.faults.back().amount, unit = resolution_at(safe);
      const Duration middle = std::max((safe + broken) / 2 / unit, safe / unit + 1) * unit;
      const std::optional<MissedGoals> missed = middle < broken ? judge(schedule, middle) : std::nullopt;
      if (!missed) break;
      if (*missed == 0) safe = middle;
      if (*missed != 0) limit = {*missed, with_duration(schedule, middle), {}, true};
    }
    limit.bit &= ~(limit.bit - 1);
    margin.safe_up_to = safe;
    margin.limit = std::move(limit);
  }

  const Board& board_;
  const std::vector<Goal>& goals_;
  Assumptions assumed_;
  std::vector<Duration> timers_;
  std::unique_ptr<JobCycle> cycle_;
  RunJudge judge_;
  std::vector<Margin> margins_;
};

}  // namespace

std::optional<std::vector<Margin>> find_margins(const Board& board, const std::vector<Goal>& goals,
                                                const SearchOptions& options) {
  MarginFinder finder(board, goals, options);
  // The last job has the consumers to itself, so it uses up its attempts soonest.
  std::vector<JobId> jobs = first_jobs(board, 1);
  if (job_number(jobs.back()) < board.jobs) jobs.push_back(JobId{board.jobs - 1});
  for (const Probe& probe : probes_at(board, options, jobs)) finder.add({probe.fault});
  for (const Schedule& redrive : redrive_probes(board, options)) finder.add(redrive);
  // A stop may have cut the list of redrives short.
  return options.stop && options.stop() ? std::nullopt : finder.take();
}

}  // namespace ackboard
