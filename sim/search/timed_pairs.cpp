#include "sim/search/timed_pairs.hpp"

#include <algorithm>
#include <map>
#include <numeric>

#include "sim/search/fault_places.hpp"
#include "sim/search/probes.hpp"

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

class PairTimer {
 public:
  PairTimer(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options)
      : board_(board),
        goals_(goals),
        options_(options),
        judge_(board, goals, options),
        jobs_(first_jobs(board, 1)) {
    if (job_number(jobs_.back()) < board.jobs) jobs_.push_back(JobId{board.jobs - 1});
  }

  SearchResult search(std::uint64_t most_events) {
    extend({}, most_events);
    if (options_.stage) options_.stage("timed pairs", longest_.size() + shorter_.size());
    // The first schedule that meets a situation stands for the others, so the longest faults go first.
    for (const Schedule* firsts : {&longest_, &shorter_}) {
      for (const auto& [round, first] : in_turns(*firsts)) {
        if (!goes_on() || is_past(most_events)) break;
        // A first fault that starts a tight retry loop must not use up the work of all others.
        extend({first}, judge_.work() + most_events / 32);
        if (options_.progress) options_.progress(1);
      }
    }
    result_.exhausted = !judge_.was_stopped();
    result_.fault = judge_.fault();
    return std::move(result_);
  }

 private:
  bool goes_on() { return result_.breaks.empty() && !judge_.ask_to_stop(); }

  bool is_past(std::uint64_t work) {
    result_.has_more_timed_pairs |= judge_.work() > work;
    return judge_.work() > work;
  }

  void extend(Schedule schedule, std::uint64_t most_work) {
    const Assumptions assumed = options_.assumed(board_);
    const std::vector<Probe> probes = probes_at(board_, options_, jobs_, schedule, &seen_);
    Situations* const after = schedule.empty() || options_.tries_all_timings ? nullptr : &after_pairs_;
    Injection& fault = schedule.emplace_back();
    for (const Probe& probe : probes) {
      fault = probe.fault;
      if (!goes_on() || is_past(most_work)) return;
      if (schedule.size() > 1 && fault.at == schedule.front().at && fault.point == schedule.front().point)
        continue;
      const Assumption assumption = assumption_of(fault);
      if (assumption == &Assumptions::retry_within) fault.amount = assumed.retry_within.value_or(0s);
      const bool varies = assumption != nullptr && fault.amount > 0s && fault.amount != kEndless;
      std::vector<Duration> durations;
      judge(schedule, {.last_hits_at = probe.at, .shorter = varies ? &durations : nullptr, .seen = after},
            longest_);
      if (varies && assumption != &Assumptions::pause) durations.emplace_back(0s);
      for (const Duration duration : durations) {
        fault.amount = duration;
        judge(schedule, {.last_hits_at = probe.at, .seen = duration == 0s ? after : nullptr}, shorter_);
      }
    }
  }

  void judge(const Schedule& schedule, const RunJudge::How& how, Schedule& firsts) {
    const std::optional<MissedGoals> judged = judge_.judge(schedule, how);
    if (!judged) return;
    MissedGoals missed = *judged;
    if (missed != 0) missed &= goals_on_harm(goals_, judge_.last_ending());
    const bool is_single = schedule.size() == 1;
    if (is_single) firsts.push_back(schedule.front());
    SafeAndBroken& count = is_single ? result_.timings : result_.timed_pairs;
    ++(missed == 0 ? count.safe : count.broken);
    if (missed != 0) result_.add({missed, schedule, {}, is_single});
  }

  const Board& board_;
  const std::vector<Goal>& goals_;
  const SearchOptions& options_;
  RunJudge judge_;
  std::vector<JobId> jobs_;
  Situations seen_, after_pairs_;
  Schedule longest_, shorter_;  // the first faults, with the assumed duration and with others
  SearchResult result_;
};

}  // namespace

SearchResult search_timed_pairs(const Board& board, const std::vector<Goal>& goals,
                                const SearchOptions& options, std::uint64_t most_events) {
  return PairTimer(board, goals, options).search(most_events);
}

}  // namespace ackboard
