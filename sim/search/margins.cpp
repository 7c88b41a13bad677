#include "sim/search/margins.hpp"

#include <algorithm>

#include "sim/search/timers.hpp"

namespace ackboard {
namespace {

// Products of timers, such as attempts times backoff, lie between these and are found by bisection.
constexpr Duration kRoundDurations[] = {10s, 1min, 10min, 2h, 24h, 7 * 24h, kLongestMargin};

constexpr int kWaitsAfterDeadline = 4;

class MarginFinder {
 public:
  MarginFinder(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options)
      : board_(board),
        goals_(goals),
        assumed_(options.assumed(board)),
        options_(options),
        judge_(board, goals, options) {}

  std::optional<std::vector<Margin>> find(const MarginPlan& plan) {
    margins_ = plan.known;
    tries_deadlines_ = plan.known.empty();
    if (options_.stage) options_.stage("margins", plan.probes.size() + plan.redrives.size());
    for (std::size_t at = 0;
         at < plan.probes.size() && (at < plan.required || judge_.work() < plan.most_events); ++at)
      add({plan.probes[at].fault}, plan.probes[at].at);
    for (const Schedule& redrive : plan.redrives) add(redrive, redrive.back().at - redrive.back().amount);
    if (judge_.ask_to_stop()) return std::nullopt;
    // A duration just past a timer, such as 86401 s, is rounded down.
    for (Margin& margin : margins_) {
      const Duration safe = margin.safe_up_to, assumed = (assumed_.*margin.assumption).value_or(0s);
      margin.safe_up_to = std::max(safe - safe % resolution_at(safe), safe >= assumed ? assumed : 0s);
    }
    return std::move(margins_);
  }

 private:
  // Lowers the margin that this schedule belongs to, if its last fault violates a goal sooner. A fault can do
  // harm that a longer one does not, so it also ends on each side of each deadline.
  void add(const Schedule& schedule, Time at) {
    if (options_.progress) options_.progress(1);
    const Assumption assumption = assumption_of(schedule.back());
    if (assumption == nullptr || assumed_.*assumption >= kLongestMargin || judge_.ask_to_stop()) return;
    Margin& margin = margin_of(assumption, component_of(board_, schedule.back()));
    const Duration assumed = (assumed_.*assumption).value_or(0s);
    at_ = at;
    std::vector<Duration> durations;
    if (judge(schedule, margin.safe_up_to, tries_deadlines_ ? &durations : nullptr) != MissedGoals{0}) {
      durations.insert(durations.end(), std::begin(kRoundDurations), std::end(kRoundDurations));
      durations.push_back(assumed);
      std::erase_if(durations, [&margin](Duration each) { return each >= margin.safe_up_to; });
      std::sort(durations.begin(), durations.end());
      durations.push_back(margin.safe_up_to);
    } else if (margin.safe_up_to >= assumed) {
      std::erase_if(durations, [assumed](Duration each) { return each <= assumed; });
    }
    Duration safe{};
    for (const Duration duration : durations) {
      const std::optional<MissedGoals> missed = judge(schedule, duration);
      if (missed.value_or(0) != 0)
        return bisect(schedule, safe, {*missed, with_duration(schedule, duration), {}, true}, margin);
      if (!missed) {
        // The run was too long. A margin whose limit is known is about as exact without this fault.
        if (margin.limit.faults.empty()) margin.safe_up_to = std::max(safe, assumed);
        return;
      }
      safe = duration;
    }
  }

  Margin& margin_of(Assumption assumption, const std::string& where) {
    for (Margin& margin : margins_) {
      if (margin.assumption == assumption && margin.where == where) return margin;
    }
    margins_.push_back({assumption, where, kLongestMargin, {}});
    return margins_.back();
  }

  // Nothing if the run takes too many events, or `until` ends it.
  std::optional<MissedGoals> judge(const Schedule& schedule, Duration duration,
                                   std::vector<Duration>* shorter = nullptr) {
    const Schedule longer = with_duration(schedule, duration);
    const std::optional<MissedGoals> missed =
        judge_.judge(longer, {at_, 20'000 + 4 * usual_run_length(board_), shorter, kWaitsAfterDeadline});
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
    const MissedGoals harm = limit.bit & goals_on_harm(goals_, Ending::drained);
    limit.bit = lowest_goal(harm != 0 ? harm : limit.bit);
    margin.safe_up_to = safe;
    margin.limit = std::move(limit);
  }

  const Board& board_;
  const std::vector<Goal>& goals_;
  Assumptions assumed_;
  const SearchOptions& options_;
  Time at_{};  // when the present fault begins
  bool tries_deadlines_ = true;
  RunJudge judge_;
  std::vector<Margin> margins_;
};

}  // namespace

// An outage of a link is one of its server, as its client sees it; a webhook sender sees its endpoint down.
// Every pause is that of one process.
std::string component_of(const Board& board, const Injection& fault) {
  const Assumption assumption = assumption_of(fault);
  if (assumption != &Assumptions::outage && assumption != &Assumptions::pause) return {};
  if (!is_moment_of(fault.point, Signal::disconnect)) return board.parts[fault.point.place].drafted;
  const Link& link = board.links[fault.point.place];
  const bool is_to_endpoint =
      link.talk == Talk::consuming && board.parts[index(link.server)].queue_kind->is_sender;
  return board.parts[index(assumption == &Assumptions::outage && !is_to_endpoint ? link.server : link.client)]
      .drafted;
}

std::optional<std::vector<Margin>> find_margins(const Board& board, const std::vector<Goal>& goals,
                                                SearchOptions options, const MarginPlan& plan) {
  options.excuses_pauses = false;
  return MarginFinder(board, goals, options).find(plan);
}

}  // namespace ackboard
