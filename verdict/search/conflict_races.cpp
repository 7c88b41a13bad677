#include "verdict/search/conflict_races.hpp"

#include <algorithm>

#include "sim/parts/scheduler.hpp"
#include "sim/search/timers.hpp"
#include "verdict/search/declines.hpp"

namespace ackboard {

ConflictRaces::ConflictRaces(const Board& board, const SearchOptions& options)
    : board_(board),
      options_(options),
      conflicts_(board),
      pause_(options.assumed(board).pause.value_or(0s)),
      contested_(board.handlers.size()),
      simulation_(board) {
  for (const BoardHandler& one : board.handlers) {
    for (const BoardHandler& other : board.handlers)
      contested_[index(board.id_of(one))] |= conflicts_.steps(one, other);
  }
}

void ConflictRaces::for_each_race(const Schedule& base, JobId job, Time from, const Visit& visit) {
  if (board_.workers < 2 || pause_ == 0s) return;
  job_ = job;
  fork_ = {};
  const std::vector<Sighting> seen = observe(base, from, kNever);
  for (std::size_t at = 0; at < seen.size(); ++at) {
    const Sighting& held = seen[at];
    const auto is_there = [&held](const Injection& fault) { return fault.point == held.point; };
    if (held.point.question != Question::pausing || std::any_of(base.begin(), base.end(), is_there) ||
        !is_new_meeting(base, held, std::span(seen).subspan(at + 1)))
      continue;
    fork_ = {held.at, base.size()};
    if (!hold(base, held, nullptr, visit)) return;
  }
}

// `from` and `to` limit the times of the sightings. Of a long series of retries, only those remain that are
// near the first sighting of some step. Retries may never end, so the run ends after a stretch of events in
// which no step was new and no long wait was pending.
std::vector<ConflictRaces::Sighting> ConflictRaces::observe(const Schedule& schedule, Time from, Time to) {
  constexpr std::size_t kNearSightings = 400;
  checkpoints_.start(
      simulation_,
      {.seed = options_.seed, .event_limit = events_until_late_scan(board_), .has_long_faults = true},
      schedule, fork_);
  run_until(simulation_, from);
  const std::uint64_t& events = simulation_.state().counters.events;
  const std::uint64_t stretch = 30 * usual_run_length(board_);
  std::uint64_t stretch_end = events + stretch;
  simulation_.set_event_limit(events_until_late_scan(board_) + 2 * stretch);
  simulation_.watch(&points_, only(Question::pausing) | only(Question::step_boundary));
  EventQueue<Event>& queue = simulation_.state().queue;
  std::vector<Sighting> seen;
  std::vector<std::uint32_t> steps(board_.subscribers.size());
  std::size_t placed = 0, kept = 0;
  bool has_new_step = true;
  Time awaited = kStart;
  const auto goes_on = [&] {
    if (events < stretch_end) return true;
    if (std::exchange(has_new_step, false)) awaited = end_of_long_waits(from, to);
    if (simulation_.now() >= awaited) return false;
    is_cut_short_ = is_cut_short_ || events >= events_until_late_scan(board_);
    stretch_end += stretch;
    return !is_cut_short_;
  };
  for (points_.clear(); queue.has_until(to - 1ns) && goes_on() && simulation_.step(); points_.clear()) {
    for (const FaultPoint& point : points_) {
      if (!is_contested(point)) continue;
      std::uint32_t& known = steps[index(board_.subscriber_at(point))];
      if ((known >> point.step & 1U) == 0) {
        kept = seen.size() + kNearSightings;
        has_new_step = true;
      }
      known |= 1U << point.step;
      seen.push_back(sighting_at(point));
    }
    for (; placed < seen.size() && simulation_.instant_is_over(); ++placed)
      seen[placed].just_after =
          round_time_between(simulation_.now(), queue.empty() ? to : std::min(queue.next_time(), to));
    if (placed < kept + 2 * kNearSightings) continue;
    const auto repeats = seen.begin() + static_cast<std::ptrdiff_t>(kept);
    seen.erase(repeats, repeats + kNearSightings);
    placed -= kNearSightings;
  }
  simulation_.watch(nullptr);
  seen.resize(std::min(seen.size(), kept));
  return seen;
}

// One pause after the last thing that can bring a rival into a series of retries: the end of a lasting fault,
// or a timer that has outlived many retries, such as a scan.
Time ConflictRaces::end_of_long_waits(Time from, Time to) {
  Time end = from;
  const auto await = [&](Time at) {
    if (at >= simulation_.now() && at < std::min({to, kForGood, later(kStart, board_.until)}))
      end = std::max(end, later(at, pause_));
  };
  for (const Injection& fault : simulation_.injections()) {
    if (fault.is_lasting()) await(fault.at);
  }
  // The pending scan may be for an older job.
  for (const PartId scheduler : board_.schedulers) {
    const ScanRow& row = simulation_.state().scans[board_.parts[index(scheduler)].rows_at + index(job_)];
    if (row.is_candidate) await(board_.params<SchedulerParams>(scheduler).scan_from(row.old_enough));
  }
  EventQueue<Event>& queue = simulation_.state().queue;
  std::uint64_t newest = 0;
  queue.for_each([&](Time, std::uint64_t sequence, const Event&) { newest = std::max(newest, sequence); });
  queue.for_each([&](Time at, std::uint64_t sequence, const Event& event) {
    if (newest - sequence > usual_run_length(board_) && event.signal != Signal::message_expires) await(at);
  });
  return end;
}

bool ConflictRaces::is_contested(const FaultPoint& point) const {
  return point.job == job_ && (point.question == Question::pausing || point.after) &&
         board_.parts[point.place].handlers > 0 &&
         (contested_[index(board_.id_of(*board_.handler_at(point)))] >> point.step & 1U) != 0;
}

ConflictRaces::Sighting ConflictRaces::sighting_at(const FaultPoint& point) {
  Sighting sighting{point, simulation_.now(), simulation_.now()};
  if (point.question != Question::pausing || fork_.at != kStart) return sighting;
  for (std::size_t effect = 0; effect < board_.effects_of(job_).size(); ++effect)
    sighting.standing = 3 * sighting.standing + std::uint64_t{simulation_.stands(job_, effect)};
  simulation_.state().queue.for_each([&](Time at, std::uint64_t, const Event& event) {
    if (event.signal == Signal::scan_due && at - sighting.at < pause_ &&
        conflicts_.steps(*board_.handler_at(point), event.part) != 0)
      sighting.near_scans |= std::uint64_t{1} << index(event.part) % 64;
  });
  return sighting;
}

// Two deliveries of one message are left to sim/search/races.hpp.
bool ConflictRaces::are_rivals(const FaultPoint& one, const FaultPoint& other) const {
  return (one.queue != other.queue || one.route != other.route || one.copy != other.copy) &&
         (conflicts_.steps(one, other) >> one.step & 1U) != 0 &&
         (conflicts_.steps(other, one) >> other.step & 1U) != 0;
}

// A meeting is the held step, the faults that still last, the scans that its pause would let select the job,
// and the steps that its rivals run meanwhile.
bool ConflictRaces::is_new_meeting(const Schedule& base, const Sighting& held,
                                   std::span<const Sighting> later_ones) {
  std::vector<std::uint64_t> meeting(board_.subscribers.size());
  bool meets = held.near_scans != 0;
  for (const Sighting& each : later_ones) {
    if (each.at - held.at >= pause_) break;
    if (each.point.question != Question::pausing || !are_rivals(held.point, each.point)) continue;
    meeting[index(board_.subscriber_at(each.point))] |= std::uint64_t{1} << each.point.step;
    meets = true;
  }
  meeting.insert(meeting.end(), {index(job_), index(board_.subscriber_at(held.point)), held.point.step,
                                 held.standing, held.near_scans});
  for (const Injection& fault : base) {
    if (fault.is_lasting() && held.at < fault.at)
      meeting.insert(meeting.end(), {fault.point.place, index(fault.point.route), fault.point.step,
                                     std::uint64_t{fault.point.after}});
  }
  return meets && (options_.tries_all_timings || meetings_.insert(std::move(meeting)).second);
}

// Pauses `held` until each step of its rivals. If a `first` handler is paused already, only that one is a
// rival.
bool ConflictRaces::hold(Schedule schedule, const Sighting& held, const Sighting* first, const Visit& visit) {
  schedule.push_back({held.point, pause_});
  std::set<std::pair<MessageStep, bool>> steps;  // a retry of a step adds no order
  Time judged = kNever;
  for (const Sighting& rival : observe(schedule, held.at, later(held.at, pause_))) {
    const FaultPoint& point = rival.point;
    if (!are_rivals(held.point, point) || rival.just_after <= held.at ||
        (first != nullptr &&
         (board_.subscriber_at(point) != board_.subscriber_at(first->point) || !point.after)) ||
        !steps.emplace(message_step(point), point.after).second)
      continue;
    schedule.back().amount = rival.just_after - held.at;
    if (std::exchange(judged, rival.just_after) != rival.just_after && !visit(schedule, held.at))
      return false;
    if (first == nullptr && !point.after && !hold(schedule, rival, &held, visit)) return false;
  }
  return true;
}

}  // namespace ackboard
