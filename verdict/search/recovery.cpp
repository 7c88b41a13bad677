#include "verdict/search/recovery.hpp"

#include <algorithm>
#include <map>
#include <set>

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
    for (const Probe& probe : probes) {
      if (probe.fault.point.question == Question::asking_again) repeats_[probe.fault.point.job] = probe;
    }
    const bool has_pairs = options_.most_faults >= 2;
    if (options_.stage) options_.stage("compensations and scans", probes.size() * (has_pairs ? 2 : 1));
    for (const bool are_pairs : {false, true}) {
      for (const Probe& probe : probes) {
        if (are_pairs && (!has_pairs || !result_.breaks.empty())) break;
        most_work_ = work_ + judge_.work() + kEventsOfRecoveryPairs / probes.size() * 4;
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
    return faults_from(schedule, from, jobs_);
  }
  std::vector<Probe> faults_from(const Schedule& schedule, Time from, const std::vector<JobId>& jobs) {
    start(schedule, 100);
    simulation_.watch(&points_);
    std::vector<Probe> probes;
    for (points_.clear(); probes.size() < kMostFaultsInRecovery && simulation_.step(); points_.clear()) {
      for (const FaultPoint& point : points_) {
        const auto is_hit = [&](const Injection& fault) {
          return fault.hits(board_, point, simulation_.now());
        };
        if (simulation_.now() < from || std::find(jobs.begin(), jobs.end(), point.job) == jobs.end() ||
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
      if (point.number + point.copy <= 3 && !is_over()) try_lasting_failure({first.fault}, second, false);
    }
  }

  void try_lasting_failure(Schedule schedule, const Probe& probe, bool adds_faults) {
    const FaultPoint& point = probe.fault.point;
    if (point.question != Question::answering || judge_.ask_to_stop()) return;
    const Part& worker = board_.parts[point.place];
    if ((!worker.compensates() && board_.schedulers.empty()) || point.step >= worker.handler_steps ||
        worker.steps[point.step].role == StepRole::acknowledges)
      return;
    schedule.push_back({point, probe.at - kStart, kNever - 1ns});
    start(schedule, 30);
    while (simulation_.injections_hit() == 0 || simulation_.now() < probe.at || !has_led_to_recovery(point)) {
      ++work_;
      if (!simulation_.step()) return;
    }
    const Time now = simulation_.now();
    schedule.back().at = later(now, 1s - (now - kStart) % 1s);
    adds_faults ? add_each_fault(schedule, now, true) : judge(schedule, true);
    if (!adds_faults && schedule.size() == 1 && board_.total_rows > 0 && board_.jobs > 1)
      race_next_job(schedule.front(), now);
  }

  // The worker gives up, the broker has given the message up, or a scan is about to select the job.
  bool has_led_to_recovery(const FaultPoint& point) {
    State& state = simulation_.state();
    const auto is_its = [&point](const MessageRow& row) {
      return row.job == point.job && row.copy == point.copy && index(row.queue) == point.queue;
    };
    const auto gives_up = [&](const AttemptRow& row) {
      return row.gives_up && row.is_active() &&
             is_its(state.messages[index(state.deliveries[row.delivery].message)]);
    };
    const auto is_gone = [&](const MessageRow& row) {
      return is_its(row) && row.state > MessageState::unsettled;
    };
    return std::any_of(state.attempts.begin(), state.attempts.end(), gives_up) ||
           std::any_of(state.messages.begin(), state.messages.end(), is_gone) ||
           (!options_.assume.pause && !state.queue.empty() && state.queue.next().signal == Signal::scan_due);
  }

  // The next job of the entity waits until the recovery is about to write, and the recovery then waits for
  // that job.
  void race_next_job(const Injection& failure, Time from) {
    const std::vector<Probe> rivals = faults_from({failure}, kStart, {JobId{job_number(failure.point.job)}});
    const auto is_before_step = [](const Probe& probe) {
      return probe.fault.point.question == Question::pausing;
    };
    const auto rival = std::find_if(rivals.begin(), rivals.end(), is_before_step);
    if (rival == rivals.end()) return;
    for (const Probe& own : faults_from({failure}, std::max(from, rival->at + 1ns))) {
      if (is_before_step(own))
        judge({failure, {rival->fault.point, own.at - rival->at}, own.fault}, true, true);
    }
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
    const std::vector<Probe> seconds = faults_from(first, from);
    // A client retry is injected at the job's arrival, and timed to come during the recovery and after it.
    if (const auto repeat = repeats_.find(first.front().point.job); repeat != repeats_.end()) {
      const Duration latest = options_.assumed(board_).retry_within.value_or(0s);
      std::set<Duration> delays{latest};
      for (const Probe& second : seconds) {
        if (second.fault.point.question == Question::pausing)
          delays.insert(std::min(second.at - repeat->second.at, latest));
      }
      for (const Duration delay : delays)
        judge({{repeat->second.fault.point, delay}, first.front()}, forces_failure);
    }
    for (const Probe& second : seconds) judge({first.front(), second.fault}, forces_failure);
  }

  bool is_over() {
    const bool is_over = !options_.tries_all_timings && work_ + judge_.work() > most_work_;
    result_.has_more_timed_pairs |= is_over;
    return is_over;
  }

  void judge(const Schedule& schedule, bool forces_failure, bool is_race = false) {
    const bool is_single = schedule.size() == 1 || is_race;
    if ((!is_single && is_over()) || judge_.ask_to_stop()) return;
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
  std::map<JobId, Probe> repeats_;
  std::vector<FaultPoint> points_;
  std::uint64_t most_work_ = 0;  // for the pairs of the present first fault
  std::uint64_t work_ = 0;       // events outside the judge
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
