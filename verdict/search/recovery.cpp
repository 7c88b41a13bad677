#include "verdict/search/recovery.hpp"

#include <algorithm>

#include "sim/parts/scheduler.hpp"
#include "sim/search/fault_menu.hpp"
#include "sim/search/probes.hpp"
#include "sim/search/timers.hpp"

namespace ackboard {
namespace {

constexpr std::size_t kMostFaultsInRecovery = 400, kMostEventsAfterScan = 80;
constexpr std::uint64_t kEventsOfRecoveryPairs = 10'000'000;

class RecoverySearch {
 public:
  RecoverySearch(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options)
      : board_(board),
        goals_(goals),
        options_(options),
        menu_(board, options, {}),
        judge_(board, goals, options),
        simulation_(board),
        jobs_(first_jobs(board, 1)) {}

  SearchResult run() {
    const std::vector<Probe> probes = faults_from({}, kStart);
    const bool has_pairs = options_.most_faults >= 2;
    if (options_.stage) options_.stage("compensations and scans", probes.size() * (has_pairs ? 2 : 1));
    for (const bool are_pairs : {false, true}) {
      for (const Probe& probe : probes) {
        if (are_pairs && (!has_pairs || !result_.breaks.empty())) break;
        most_work_ = judge_.work() + kEventsOfRecoveryPairs / probes.size() * 4;
        try_lasting_failure({}, probe, are_pairs);
        for (const PartId scheduler : board_.schedulers) try_pauses(probe, scheduler, are_pairs);
        if (are_pairs) try_lasting_failures_after(probe);
        if (options_.progress) options_.progress(1);
      }
    }
    result_.exhausted = !judge_.was_stopped();
    result_.fault = judge_.fault();
    return std::move(result_);
  }

 private:
  void start(const Schedule& schedule, std::uint64_t run_lengths) {
    simulation_.reset({.seed = options_.seed,
                       .event_limit = run_lengths * usual_run_length(board_),
                       .has_long_faults = true});
    simulation_.inject(schedule);
  }

  // The faults at the injection points that a run with this schedule reaches from that time on.
  std::vector<Probe> faults_from(const Schedule& schedule, Time from) {
    start(schedule, 100);
    simulation_.watch(&points_);
    std::vector<Probe> probes;
    for (points_.clear(); probes.size() < kMostFaultsInRecovery && simulation_.step(); points_.clear()) {
      for (const FaultPoint& point : points_) {
        const auto is_hit = [&](const Injection& fault) { return fault.hits(point, simulation_.now()); };
        if (simulation_.now() < from || std::find(jobs_.begin(), jobs_.end(), point.job) == jobs_.end() ||
            menu_.kind_at(point) == nullptr || std::any_of(schedule.begin(), schedule.end(), is_hit))
          continue;
        const std::vector<Duration> pause{options_.assumed(board_).pause.value_or(0s)};
        for (const Duration amount : point.question == Question::pausing ? pause : menu_.amounts_at(point))
          probes.push_back({{point, amount}, simulation_.now()});
      }
    }
    return probes;
  }

  // An earlier attempt may have left more behind than the one that gives up.
  void try_lasting_failures_after(const Probe& first) {
    for (const Probe& second : faults_from({first.fault}, first.at)) {
      const FaultPoint& point = second.fault.point;
      if (point.number == 2 || (point.number == 1 && point.copy == 2))
        try_lasting_failure({first.fault}, second, false);
    }
  }

  void try_lasting_failure(Schedule schedule, const Probe& probe, bool adds_faults) {
    const FaultPoint& point = probe.fault.point;
    if (point.question != Question::answering || judge_.ask_to_stop()) return;
    const Part& worker = board_.parts[point.place];
    if (!worker.compensates() || point.step >= worker.handler_steps ||
        worker.steps[point.step].role == StepRole::acknowledges)
      return;
    schedule.push_back({point, probe.at - kStart, kNever - 1ns});
    start(schedule, 10);
    const std::vector<AttemptRow>& attempts = simulation_.state().attempts;
    const auto gives_up = [&](const AttemptRow& row) {
      if (!row.gives_up || !row.is_active()) return false;
      const Passage whose = simulation_.passage_of(simulation_.state().deliveries[row.delivery]);
      return whose.job == point.job && whose.copy == point.copy && whose.queue == point.queue;
    };
    while (std::none_of(attempts.begin(), attempts.end(), gives_up)) {
      if (!simulation_.step()) return;
    }
    const Time now = simulation_.now();
    schedule.back().at = later(now, 1s - (now - kStart) % 1s);
    adds_faults ? add_each_fault(schedule, now, true) : judge(schedule, true);
  }

  // A pause that the file assumes limits this one too. The margins then show how far the scan is.
  void try_pauses(const Probe& probe, PartId scheduler, bool adds_faults) {
    const FaultPoint& point = probe.fault.point;
    const Part& part = board_.parts[index(scheduler)];
    if (point.question != Question::pausing || part.first_replica != index(scheduler)) return;
    const Schedule endless{{point, options_.assume.pause.value_or(kLongestDuration)}};
    start(endless, 100);
    State& state = simulation_.state();
    const ScanRow& row = state.scans[part.rows_at + index(point.job)];
    const Time end = later(probe.at, endless.front().amount);
    const auto is_selecting = [&] {
      return state.queue.next().part == scheduler && state.queue.next().signal == Signal::scan_due &&
             row.is_candidate && state.queue.next_time() >= std::max(row.old_enough, probe.at);
    };
    do {
      if (!simulation_.step() || !state.queue.has_until(end - 1ns)) return;
    } while (!is_selecting());
    const Time scan = state.queue.next_time(),
               next_scan = later(scan, board_.params<SchedulerParams>(scheduler).every);
    std::vector<Duration> pauses;
    while (pauses.size() < kMostEventsAfterScan && state.queue.has_until(std::min(end, next_scan) - 1ns) &&
           simulation_.step()) {
      if (simulation_.instant_is_over())
        pauses.push_back(
            round_time_between(simulation_.now(), state.queue.empty() ? end : state.queue.next_time()) -
            probe.at);
    }
    if (adds_faults && pauses.size() > 2) pauses.erase(pauses.begin() + 1, pauses.end() - 1);
    for (const Duration pause : pauses)
      adds_faults ? add_each_fault({{point, pause}}, scan, false) : judge({{point, pause}}, false);
  }

  void add_each_fault(const Schedule& first, Time from, bool forces_failure) {
    for (const Probe& second : faults_from(first, from)) judge({first.front(), second.fault}, forces_failure);
  }

  void judge(const Schedule& schedule, bool forces_failure) {
    const bool is_single = schedule.size() == 1, is_over = !is_single && judge_.work() > most_work_;
    result_.has_more_timed_pairs |= is_over;
    if (is_over || judge_.ask_to_stop()) return;
    MissedGoals missed = judge_.judge(schedule).value_or(0);
    missed &= goals_on_harm(goals_, judge_.last_ending());
    if (missed != 0) missed &= ~excused(missed, forces_failure);
    SafeAndBroken& count = is_single ? result_.timings : result_.timed_pairs;
    ++(missed == 0 ? count.safe : count.broken);
    result_.add({missed, schedule, {}, is_single});
  }

  // The search has made the job fail or wait, so it may end in a dead-letter queue or undone, but never half
  // done.
  MissedGoals excused(MissedGoals missed, bool forces_failure) {
    const Tally& tally = judge_.simulation().finish();
    const auto on = [this](ToldBy told_by) {
      MissedGoals bits = 0;
      for (std::size_t at = 0; at < goals_.size(); ++at)
        bits |= MissedGoals{goals_[at].measure->told_by == told_by} << at;
      return bits;
    };
    const bool has_ended_cleanly =
        tally.half_done == 0 && (forces_failure || tally.undone > 0) && tally.ending == Ending::drained;
    MissedGoals bits = on(ToldBy::dead_letter) | on(ToldBy::undone);
    if (has_ended_cleanly || (missed & on(ToldBy::half_done)) != 0)
      bits |= on(ToldBy::unapplied) | on(ToldBy::lost_write) | on(ToldBy::stale);
    return bits;
  }

  const Board& board_;
  const std::vector<Goal>& goals_;
  const SearchOptions& options_;
  FaultMenu menu_;
  RunJudge judge_;
  Simulation simulation_;
  std::vector<JobId> jobs_;
  std::vector<FaultPoint> points_;
  std::uint64_t most_work_ = 0;  // for the pairs of the present first fault
  SearchResult result_;
};

}  // namespace

bool has_recovery(const Board& board) {
  return !board.schedulers.empty() || std::any_of(board.parts.begin(), board.parts.end(),
                                                  [](const Part& part) { return part.compensates(); });
}

SearchResult search_recovery(const Board& board, const std::vector<Goal>& goals,
                             const SearchOptions& options) {
  return RecoverySearch(board, goals, options).run();
}

}  // namespace ackboard
