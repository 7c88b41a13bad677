#include "sim/search/timed_pairs.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <mutex>
#include <numeric>

#include "sim/run_on_threads.hpp"
#include "sim/search/fault_places.hpp"
#include "sim/search/probes.hpp"
#include "sim/search/state_table.hpp"

namespace ackboard {
namespace {

// Spreads a limited amount of work: the kinds and places take turns, each with times from all over the run.
std::multimap<std::size_t, Injection> in_turns(const Schedule& faults) {
  std::size_t stride = faults.size() * 5 / 8 + 1;
  while (std::gcd(stride, faults.size()) > 1) ++stride;
  std::map<PlaceCode, std::size_t> rounds;
  std::multimap<std::size_t, Injection> turns;
  for (std::size_t at = 0; turns.size() < faults.size(); at = (at + stride) % faults.size())
    turns.emplace(rounds[code_of(faults[at].point)]++, faults[at]);
  return turns;
}

// What one more fault did at one point, in each of its durations.
struct ProbeResult {
  struct Run {
    Duration amount;
    MissedGoals missed;
    bool is_longest;
  };
  std::vector<Run> runs;
  std::vector<std::pair<std::uint64_t, bool>>
      situations;  // that the runs met, and whether each counted as new
  std::uint64_t work = 0;
};

// Only the first pair that meets a situation is run to its end. Threads work ahead on later first faults and
// guess which pairs those are; commit() checks each guess, so the result is that of one thread.
class PairTimer {
 public:
  PairTimer(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options,
            std::uint64_t most_events)
      : board_(board),
        goals_(goals),
        options_(options),
        retry_within_(options.assumed(board).retry_within.value_or(0s)),
        most_events_(most_events),
        judges_(std::max(options.threads, 1U)),
        jobs_(first_jobs(board, 1)) {
    if (job_number(jobs_.back()) < board.jobs) jobs_.push_back(JobId{board.jobs - 1});
  }

  SearchResult search() {
    commit(0, {{}, probes_at(board_, options_, jobs_, {}, &seen_), {}}, most_events_);
    // The first schedule that meets a situation stands for the others, so the longest faults go first.
    for (const Schedule* faults : {&longest_, &shorter_}) {
      for (const auto& [round, first] : in_turns(*faults)) tasks_.push_back({{first}, {}, {}});
    }
    if (options_.stage) options_.stage("timed pairs", tasks_.size());
    for_each_in_order(
        judges_.size(), result_.breaks.empty() ? tasks_.size() : 0,
        [this](std::size_t thread, std::size_t at) { return prepare(thread, at); },
        [this](std::size_t thread, std::size_t, const Task& task) {
          if (!goes_on(thread, most_events_)) return false;
          commit(thread, task, work_ + most_events_ / kShares);
          if (options_.progress) options_.progress(1);
          return result_.breaks.empty();
        });
    result_.exhausted = true;
    for (const auto& judge : judges_) {
      if (judge && judge->was_stopped()) result_.exhausted = false;
      if (judge && result_.fault.empty()) result_.fault = judge->fault();
    }
    return std::move(result_);
  }

 private:
  // A first fault that starts a tight retry loop must not use up the work of all others.
  static constexpr std::uint64_t kShares = 32;

  struct Task {
    Schedule first;
    std::vector<Probe> probes;
    std::vector<ProbeResult> ahead;  // for the first probes
  };

  RunJudge& judge_of(std::size_t thread) {
    if (!judges_[thread]) judges_[thread] = std::make_unique<RunJudge>(board_, goals_, options_);
    return *judges_[thread];
  }

  bool goes_on(std::size_t thread, std::uint64_t most_work) {
    if (!result_.breaks.empty() || judge_of(thread).ask_to_stop()) return false;
    result_.has_more_timed_pairs |= work_ > most_work;
    return work_ <= most_work;
  }

  Task prepare(std::size_t thread, std::size_t at) {
    for (const std::scoped_lock lock(mutex_); probed_ <= at; ++probed_)
      tasks_[probed_].probes = probes_at(board_, options_, jobs_, tasks_[probed_].first, &seen_);
    Task task = std::move(tasks_[at]);
    const auto claims = [this, at](std::uint64_t situation) {
      const StateTable::Hash hash{situation, situation >> 32U};
      if (claimed_.find(hash).value_or(UINT64_MAX) <= at) return false;
      claimed_.insert(hash, at);
      return true;
    };
    std::uint64_t work = 0;
    for (const Probe& probe : task.probes) {
      if (judges_.size() == 1 || work > most_events_ / kShares || judge_of(thread).ask_to_stop()) break;
      ProbeResult& result = task.ahead.emplace_back();
      run(thread, task.first, probe, claims, result);
      work += result.work;
      if (std::any_of(result.runs.begin(), result.runs.end(),
                      [](const auto& each) { return each.missed != 0; }))
        break;
    }
    return task;
  }

  void commit(std::size_t thread, const Task& task, std::uint64_t most_work) {
    const auto is_new = [this](std::uint64_t situation) { return after_pairs_.insert(situation).second; };
    for (std::size_t at = 0; at < task.probes.size() && goes_on(thread, most_work); ++at) {
      const bool is_done = at < task.ahead.size() && confirms(task.ahead[at]);
      if (!is_done) run(thread, task.first, task.probes[at], is_new, redone_);
      count(task.first, task.probes[at].fault, is_done ? task.ahead[at] : redone_);
    }
  }

  // Adds the result's situations if every guess was right, and otherwise none.
  bool confirms(const ProbeResult& result) {
    for (std::size_t at = 0; at < result.situations.size(); ++at) {
      const auto [situation, is_new] = result.situations[at];
      if (is_new ? after_pairs_.insert(situation).second : after_pairs_.contains(situation)) continue;
      for (const auto& [earlier, was_new] : std::span(result.situations).first(at)) {
        if (was_new) after_pairs_.erase(earlier);
      }
      return false;
    }
    return true;
  }

  void run(std::size_t thread, const Schedule& first, const Probe& probe,
           const std::function<bool(std::uint64_t)>& is_new, ProbeResult& result) {
    result.runs.clear();
    result.situations.clear();
    result.work = 0;
    if (!first.empty() && probe.fault.at == first.front().at && probe.fault.point == first.front().point)
      return;
    RunJudge& judge = judge_of(thread);
    std::array pair{first.empty() ? probe.fault : first.front(), probe.fault};
    const auto try_with = [&](Duration amount, bool is_longest, std::vector<Duration>* shorter) {
      RunJudge::How how{.last_hits_at = probe.at, .shorter = shorter};
      if (!first.empty() && !options_.tries_all_timings && (is_longest || amount == 0s))
        how.is_new = [&](std::uint64_t each) {
          return result.situations.emplace_back(each, is_new(each)).second;
        };
      pair.back().amount = amount;
      if (const auto missed = judge.judge(std::span(pair).last(first.size() + 1), how))
        result.runs.push_back(
            {amount, *missed == 0 ? 0 : *missed & goals_on_harm(goals_, judge.last_ending()), is_longest});
    };
    const std::uint64_t work = judge.work();
    const Assumption assumption = assumption_of(probe.fault);
    const Duration longest = assumption == &Assumptions::retry_within ? retry_within_ : probe.fault.amount;
    const bool varies = assumption != nullptr && longest > 0s && longest != kEndless;
    std::vector<Duration> durations;
    try_with(longest, true, varies ? &durations : nullptr);
    for (const Duration duration : durations) try_with(duration, false, nullptr);
    if (varies && assumption != &Assumptions::pause) try_with(0s, false, nullptr);
    result.work = judge.work() - work;
  }

  void count(const Schedule& first, Injection fault, const ProbeResult& result) {
    work_ += result.work;
    SafeAndBroken& sum = first.empty() ? result_.timings : result_.timed_pairs;
    for (const auto& [amount, missed, is_longest] : result.runs) {
      fault.amount = amount;
      if (first.empty()) (is_longest ? longest_ : shorter_).push_back(fault);
      ++(missed == 0 ? sum.safe : sum.broken);
      if (missed != 0)
        result_.add(
            {missed, first.empty() ? Schedule{fault} : Schedule{first.front(), fault}, {}, first.empty()});
    }
  }

  StateTable claimed_;  // for each situation, the first task that has met it so far
  const Board& board_;
  const std::vector<Goal>& goals_;
  const SearchOptions& options_;
  Duration retry_within_;
  std::uint64_t most_events_;
  std::vector<std::unique_ptr<RunJudge>> judges_;  // by thread
  std::vector<JobId> jobs_;
  std::vector<Task> tasks_;
  std::mutex mutex_;  // guards `seen_` and `probed_`
  Situations seen_;
  std::size_t probed_ = 0;  // tasks that have their probes
  Situations after_pairs_;
  ProbeResult redone_;
  std::uint64_t work_ = 0;
  Schedule longest_, shorter_;  // the first faults, with the assumed duration and with others
  SearchResult result_;
};

}  // namespace

SearchResult search_timed_pairs(const Board& board, const std::vector<Goal>& goals,
                                const SearchOptions& options, std::uint64_t most_events) {
  return PairTimer(board, goals, options, most_events).search();
}

}  // namespace ackboard
