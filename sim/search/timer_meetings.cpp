#include "sim/search/timer_meetings.hpp"

#include <algorithm>
#include <set>

#include "sim/parts/scheduler.hpp"
#include "sim/search/timers.hpp"

namespace ackboard {
namespace {

constexpr std::size_t kMostMeetingSteps = 12;  // on each side
constexpr std::uint64_t kRunLengthsToTimer = 10;
constexpr Duration kMeetingWindow = 1min;

Duration period_of_work(const Part& part) {
  return find_duration(part, part.role == Role::scheduler ? "every" : "redrive_every");
}

// Within this time, each timer has met a job that waits for it, also one that another timer has handled
// first.
Duration horizon_of_timers(const Board& board) {
  Duration periods{}, age{};
  for (std::size_t at = 0; at < board.parts.size(); ++at) {
    const Part& part = board.parts[at];
    if (part.first_replica != at || period_of_work(part) == kEndless) continue;
    periods = std::max(periods, period_of_work(part));
    if (part.role == Role::scheduler) age = std::max(age, find_duration(part, "older_than"));
  }
  return sum_of(sum_of(age, kMeetingWindow), sum_of(periods, periods));
}

class MeetingFinder {
 public:
  MeetingFinder(const Board& board, const SearchOptions& options, const Assumptions& longest)
      : board_(board),
        options_(options),
        longest_(longest),
        horizon_(horizon_of_timers(board)),
        simulation_(board) {}

  void add(const Schedule& schedule, Time at, std::vector<TimerMeeting>& meetings) {
    const Assumption assumption = assumption_of(schedule.back());
    if (assumption == nullptr || options_.is_stopped()) return;
    const Duration longest = std::min((longest_.*assumption).value_or(0s), horizon_);
    if (longest == 0s) return;
    std::set<Duration> durations;
    for (const Tick& tick : ticks_during(with_duration(schedule, sum_of(longest, kMeetingWindow)), at)) {
      const Duration wait = tick.at - at;
      durations.insert(wait - edge_of(wait));
      durations.insert(tick.steps.back() - at + 1s);
      for (const Duration lag :
           lags_after(with_duration(schedule, wait - std::min(wait / 2, kMeetingWindow)), at, tick.at)) {
        for (const Time step : tick.steps) durations.insert(step - lag - at);
      }
    }
    std::erase_if(durations, [longest](Duration each) { return each <= 0s || each > longest; });
    if (!durations.empty()) meetings.push_back({schedule, at, {durations.begin(), durations.end()}});
  }

 private:
  struct Tick {
    Time at;
    std::vector<Time> steps;  // `at`, and then the starts of the steps that follow
  };

  void start(const Schedule& schedule) {
    simulation_.reset({.seed = options_.seed,
                       .event_limit = kRunLengthsToTimer * usual_run_length(board_),
                       .has_long_faults = true});
    simulation_.inject(schedule);
    simulation_.watch(&points_, only(Question::pausing));
    steps_seen_.clear();
  }

  bool step_before(Time end) {
    points_.clear();
    return simulation_.state().queue.has_until(end - 1ns) && simulation_.step();
  }

  // Whether the last event began a step that another attempt can notice or influence. A retry does not count.
  bool began_shared_step() {
    bool began = false;
    for (const FaultPoint& point : points_) {
      const BoardStep& step = board_.step_at(point);
      if (step.key != KeyOf::none || step.uses_rows || has_effect(step.role))
        began = steps_seen_.emplace(index(board_.subscriber_at(point)), point.step).second || began;
    }
    return began;
  }

  // The first tick of each timer during the last fault, unless an earlier call has met its situation.
  std::vector<Tick> ticks_during(const Schedule& schedule, Time at) {
    start(schedule);
    EventQueue<Event>& queue = simulation_.state().queue;
    const Time end = later(at, schedule.back().amount);
    std::set<std::uint16_t> timers;
    std::vector<Tick> ticks;
    while (step_before(end)) {
      if (!ticks.empty() && ticks.back().steps.size() <= kMostMeetingSteps && began_shared_step())
        ticks.back().steps.push_back(simulation_.now());
      if (!queue.has_until(end - 1ns) || queue.next_time() <= at) continue;
      const Event& next = queue.next();
      const bool is_tick = next.signal == Signal::scan_due ||
                           (next.signal == Signal::dead_letters_back && next.subject == kNone);
      if (!is_tick || !timers.insert(board_.parts[index(next.part)].first_replica).second) continue;
      if (!ticks.empty() && ticks.back().at == queue.next_time()) continue;
      if (!situations_.insert(simulation_.situation_hash().low).second) return ticks;
      ticks.push_back({queue.next_time(), {queue.next_time()}});
      steps_seen_.clear();
    }
    if (!queue.has_until(end - 1ns)) add_idle_scans(timers, at, end, ticks);
    return ticks;
  }

  // A scan that finds nothing during the fault is no event, but a late job can meet its `if` just in time for
  // it.
  void add_idle_scans(const std::set<std::uint16_t>& busy, Time at, Time end, std::vector<Tick>& ticks) {
    for (const PartId id : board_.schedulers) {
      const Part& part = board_.parts[index(id)];
      const auto& params = board_.params<SchedulerParams>(id);
      if (params.if_true.empty() || part.first_replica != index(id) || busy.contains(part.first_replica))
        continue;
      Time old_enough = kNever;
      for (const ScanRow& row : std::span(simulation_.state().scans).subspan(part.rows_at, board_.jobs))
        old_enough = std::min(old_enough, row.old_enough);
      const Time scan = old_enough < end ? params.scan_from(std::max(old_enough, at + 1ns)) : kNever;
      if (scan < end && situations_.insert(simulation_.situation_hash().low + index(id) + 1).second)
        ticks.push_back({scan, {scan}});
    }
  }

  // Zero, and the times from the end of the last fault to the steps that follow before `tick`.
  std::vector<Duration> lags_after(const Schedule& schedule, Time at, Time tick) {
    start(schedule);
    const Time end = later(at, schedule.back().amount);
    std::vector<Duration> lags{0s};
    while (lags.size() <= kMostMeetingSteps && step_before(tick)) {
      if (simulation_.now() >= end && began_shared_step()) lags.push_back(simulation_.now() - end);
    }
    return lags;
  }

  const Board& board_;
  const SearchOptions& options_;
  Assumptions longest_;
  Duration horizon_;
  Simulation simulation_;
  std::vector<FaultPoint> points_;
  std::set<std::pair<std::uint8_t, std::uint8_t>> steps_seen_;  // by queue and step
  Situations situations_;
};

}  // namespace

bool has_periodic_work(const Board& board) {
  return std::any_of(board.parts.begin(), board.parts.end(),
                     [](const Part& part) { return period_of_work(part) != kEndless; });
}

std::vector<TimerMeeting> meetings_with_timers(const Board& board, const SearchOptions& options,
                                               const Assumptions& longest) {
  if (!has_periodic_work(board)) return {};
  MeetingFinder finder(board, options, longest);
  std::vector<TimerMeeting> meetings;
  for (const Schedule& redrive : redrive_probes(board, options))
    finder.add(redrive, redrive.back().at - redrive.back().amount, meetings);
  Situations seen;
  const std::vector<Probe> probes = probes_at(board, options, first_jobs(board, 1), {}, &seen);
  for (std::size_t at = probes.size(); at-- > 0;) finder.add({probes[at].fault}, probes[at].at, meetings);
  std::reverse(meetings.begin(), meetings.end());
  // A single fault at a fixed time makes the plainest counterexample.
  std::stable_partition(meetings.begin(), meetings.end(), [](const TimerMeeting& each) {
    return each.schedule.size() == 1 && each.schedule.front().point.question == Question::moment;
  });
  return meetings;
}

}  // namespace ackboard
