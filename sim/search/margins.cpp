#include "sim/search/margins.hpp"

#include <algorithm>
#include <memory>
#include <mutex>

#include "sim/run_on_threads.hpp"

namespace ackboard {
namespace {

// Products of timers, such as attempts times backoff, lie between these and are found by bisection.
constexpr Duration kRoundDurations[] = {10s, 1min, 10min, 2h, 24h, 7 * 24h, kLongestMargin};

constexpr int kWaitsAfterDeadline = 4;

// Each thread has its own.
class MarginProber {
 public:
  MarginProber(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options,
               bool tries_deadlines)
      : board_(board),
        goals_(goals),
        assumed_(options.assumed(board)),
        tries_deadlines_(tries_deadlines),
        judge_(board, goals, options) {}

  struct Result {
    Margin before, after;
    std::uint64_t work = 0;
    bool was_stopped = false;
  };

  // Without durations in `fault`, it chooses them.
  Result probe(const TimerMeeting& fault, const Margin& margin) {
    Result result{margin, margin};
    const std::uint64_t work = judge_.work();
    at_ = fault.at;
    if (!judge_.ask_to_stop())
      fault.durations.empty() ? lower(fault.schedule, result.after) : lower_at_timers(fault, result.after);
    result.work = judge_.work() - work;
    result.was_stopped = judge_.was_stopped();
    return result;
  }

 private:
  // Lowers the margin that this schedule belongs to, if its last fault violates a goal sooner. A fault can do
  // harm that a longer one does not, so it also ends on each side of each deadline.
  void lower(const Schedule& schedule, Margin& margin) {
    const Duration assumed = (assumed_.*margin.assumption).value_or(0s);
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
    lower_with(schedule, durations, margin);
  }

  // A fault that ends well before the tick can still delay its job until then, so a known limit is tried too.
  void lower_at_timers(const TimerMeeting& fault, Margin& margin) {
    std::vector<Duration> durations = fault.durations;
    if (std::erase_if(durations, [&margin](Duration each) { return each >= margin.safe_up_to; }) > 0)
      durations.push_back(margin.safe_up_to);
    lower_with(fault.schedule, durations, margin);
  }

  void lower_with(const Schedule& schedule, const std::vector<Duration>& durations, Margin& margin) {
    const Duration assumed = (assumed_.*margin.assumption).value_or(0s);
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
  Time at_{};  // when the present fault begins
  bool tries_deadlines_;
  RunJudge judge_;
};

// Few faults lower a margin, so the threads rarely start from an outdated one.
class MarginFinder {
 public:
  MarginFinder(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options,
               const MarginPlan& plan)
      : board_(board),
        goals_(goals),
        assumed_(options.assumed(board)),
        options_(options),
        plan_(plan),
        margins_(plan.known),
        probers_(std::max(options.threads, 1U)) {}

  std::optional<std::vector<Margin>> find() {
    const std::size_t tasks = plan_.probes.size() + plan_.redrives.size() + plan_.meetings.size();
    if (options_.stage) options_.stage("margins", tasks);
    for_each_in_order(
        probers_.size(), tasks, [this](std::size_t thread, std::size_t task) { return probe(thread, task); },
        [this](std::size_t thread, std::size_t task, const Probed& result) {
          return commit(thread, task, result);
        });
    if (was_stopped_ || options_.is_stopped()) return std::nullopt;
    // A duration just past a timer, such as 86401 s, is rounded down.
    for (Margin& margin : margins_) {
      const Duration safe = margin.safe_up_to, assumed = (assumed_.*margin.assumption).value_or(0s);
      margin.safe_up_to = std::max(safe - safe % resolution_at(safe), safe >= assumed ? assumed : 0s);
    }
    return std::move(margins_);
  }

 private:
  using Probed = std::optional<MarginProber::Result>;

  [[nodiscard]] bool is_left_out(std::size_t task) const {
    return task >= plan_.required && task < plan_.probes.size() && work_ >= plan_.most_events;
  }

  auto find_margin(const Margin& like) {
    return std::find_if(margins_.begin(), margins_.end(), [&like](const Margin& each) {
      return each.assumption == like.assumption && each.where == like.where;
    });
  }

  // The tasks are the plan's probes, then its redrives, and then its meetings.
  [[nodiscard]] TimerMeeting fault_of(std::size_t task) const {
    if (task < plan_.probes.size()) return {{plan_.probes[task].fault}, plan_.probes[task].at, {}};
    task -= plan_.probes.size();
    if (task >= plan_.redrives.size()) return plan_.meetings[task - plan_.redrives.size()];
    const Schedule& redrive = plan_.redrives[task];
    return {redrive, redrive.back().at - redrive.back().amount, {}};
  }

  Probed probe(std::size_t thread, std::size_t task) {
    if (is_left_out(task)) return std::nullopt;
    const TimerMeeting fault = fault_of(task);
    const Injection& last = fault.schedule.back();
    Margin margin{assumption_of(last), component_of(board_, last), kLongestMargin};
    if (margin.assumption == nullptr || assumed_.*margin.assumption >= kLongestMargin) return std::nullopt;
    if (const std::scoped_lock lock(mutex_); find_margin(margin) != margins_.end())
      margin = *find_margin(margin);
    if (!probers_[thread])
      probers_[thread] = std::make_unique<MarginProber>(board_, goals_, options_, plan_.known.empty());
    return probers_[thread]->probe(fault, margin);
  }

  bool commit(std::size_t thread, std::size_t task, const Probed& result) {
    if (is_left_out(task)) return !plan_.redrives.empty() || !plan_.meetings.empty();
    if (result) {
      const auto known = find_margin(result->before);
      if (known != margins_.end() && (known->safe_up_to != result->before.safe_up_to ||
                                      known->limit.faults != result->before.limit.faults))
        return commit(thread, task, probe(thread, task));
      const std::scoped_lock lock(mutex_);
      (known == margins_.end() ? margins_.emplace_back() : *known) = result->after;
      work_ += result->work;
      was_stopped_ = result->was_stopped;
    }
    if (options_.progress) options_.progress(1);
    return !was_stopped_;
  }

  const Board& board_;
  const std::vector<Goal>& goals_;
  Assumptions assumed_;
  const SearchOptions& options_;
  const MarginPlan& plan_;
  std::mutex mutex_;  // guards `margins_`, which only commit() changes
  std::vector<Margin> margins_;
  std::vector<std::unique_ptr<MarginProber>> probers_;
  std::atomic<std::uint64_t> work_{0};
  bool was_stopped_ = false;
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
  return MarginFinder(board, goals, options, plan).find();
}

}  // namespace ackboard
