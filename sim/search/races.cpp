#include "sim/search/races.hpp"

#include <algorithm>

#include "sim/entities.hpp"
#include "sim/job_end.hpp"
#include "sim/parts/users.hpp"
#include "sim/search/job_cycle.hpp"
#include "sim/search/timers.hpp"

namespace ackboard {
namespace {

// A fault can redeliver many jobs, and one job many times. The first few stand for the others.
constexpr std::size_t kMostRacedJobs = 2, kMostRacedAttempts = 3, kMostSightings = 2'000;

bool is_same_attempt(const FaultPoint& one, const FaultPoint& other) {
  return one.job == other.job && one.copy == other.copy && one.number == other.number &&
         one.queue == other.queue && one.route == other.route;
}

bool has_keyed_step(const BoardHandler& handler) {
  return std::any_of(handler.steps.begin(), handler.steps.end(),
                     [](const BoardStep& step) { return step.key != KeyOf::none || step.uses_rows; });
}

Schedule with_pause(Schedule schedule, const FaultPoint& point, Duration pause) {
  schedule.push_back({point, pause});
  return schedule;
}

}  // namespace

Duration longest_race_pause(const Board& board, const SearchOptions& options) {
  return std::min(options.assumed(board).pause, with_defaults({}, board).pause).value_or(0s);
}

Races::Races(const Board& board, const SearchOptions& options, const JobCycle* cycle)
    : board_(board),
      options_(options),
      cycle_(cycle),
      longest_pause_(longest_race_pause(board, options)),
      can_race_(board.workers > 1 && longest_pause_ > 0s &&
                (board.has_entities || std::ranges::any_of(board.handlers, has_keyed_step))),
      simulation_(board) {
  simulation_.remember_draws();
}

// A commit publishes the key that its transaction recorded.
bool Races::uses_key(const FaultPoint& point) const {
  const BoardHandler& handler = *board_.handler_at(point);
  const BoardStep& step = handler.steps[point.step];
  const bool closes = step.role == StepRole::closes;
  return step.key != KeyOf::none || step.uses_rows ||
         ((board_.has_conditions || board_.has_statuses) && has_effect(step.role)) ||
         (closes && has_keyed_step(handler)) ||
         (races_jobs_ && (closes || step.sets || step.role == StepRole::fetches));
}

// Attempts of different subscribers only meet at a key that both use.
bool Races::is_rival(const FaultPoint& one, const FaultPoint& other) const {
  if ((one.job != other.job) != races_jobs_ || is_same_attempt(one, other)) return false;
  const bool compete = board_.subscriber_at(one) == board_.subscriber_at(other);
  if (!races_jobs_ && options_.uses_conflicts) return compete || conflicts_.steps(one, other) != 0;
  const auto is_alike = [this](JobId job) { return producer_of(board_, job).content == Content::alike; };
  if (races_jobs_ && !board_.has_tag_keys && !board_.stores_offsets &&
      !(is_alike(one.job) && is_alike(other.job)) && !have_same_entity(board_, one.job, other.job))
    return false;
  const std::vector<BoardStep>& own = board_.handler_at(one)->steps;
  const std::vector<BoardStep>& others = board_.handler_at(other)->steps;
  return compete || board_.has_rows || (races_jobs_ && board_.shares_entities) ||
         std::find_first_of(own.begin(), own.end(), others.begin(), others.end(),
                            [](const BoardStep& a, const BoardStep& b) {
                              return a.key != KeyOf::none && b.key != KeyOf::none &&
                                     a.key_space == b.key_space;
                            }) != own.end();
}

bool Races::is_running(const FaultPoint& attempt) const {
  const State& state = simulation_.state();
  return std::any_of(state.attempts.begin(), state.attempts.end(), [&](const AttemptRow& row) {
    if (!row.is_active()) return false;
    const Passage whose = simulation_.passage_of(state.deliveries[row.delivery]);
    return whose.job == attempt.job && whose.copy == attempt.copy && whose.number == attempt.number &&
           whose.queue == attempt.queue && whose.route == attempt.route;
  });
}

// Without `held`, returns what all attempts do after the schedule's fault. With it, returns what one other
// attempt of that job does while the schedule's last fault holds this one.
std::vector<Races::Sighting> Races::observe(const Schedule& schedule, const Sighting* held,
                                            SubscriberId rival) {
  checkpoints_.start(simulation_, {.seed = options_.seed, .event_limit = 10 * usual_run_length(board_)},
                     schedule, held != nullptr ? fork_ : Fork{});
  simulation_.watch(&points_, only(Question::pausing) | only(Question::step_boundary));
  const Injection last = schedule.empty() ? fault_at_moment({}, 0, kStart, 0s) : schedule.back();
  const bool is_timed = last.point.question == Question::moment;
  EventQueue<Event>& queue = simulation_.state().queue;
  std::vector<Sighting> seen;
  std::size_t placed = 0;
  for (points_.clear(); seen.size() < kMostSightings && simulation_.step(); points_.clear()) {
    const Time now = simulation_.now();
    if (held != nullptr ? now < held->at : is_timed ? now < last.at : simulation_.injections_hit() == 0)
      continue;
    if (held != nullptr && now >= later(held->at, last.amount)) break;
    for (const FaultPoint& point : points_) {
      if ((point.question == Question::step_boundary && !point.after) || !uses_key(point)) continue;
      // An attempt that the pause itself brought about is the work of a slow handler, and not a race of this
      // fault.
      const auto is_this = [&point](const Sighting& each) { return is_same_attempt(each.point, point); };
      if (held != nullptr && is_rival(point, held->point) &&
          std::none_of(unpaused_.begin(), unpaused_.end(), is_this))
        return seen;
      const bool is_wanted =
          held == nullptr || (board_.subscriber_at(point) == rival && is_rival(point, held->point) &&
                              (seen.empty() || is_same_attempt(point, seen.front().point)));
      if (is_wanted) seen.push_back({point, now, now});
    }
    if (!queue.empty() && queue.next_time() == now) continue;
    for (; placed < seen.size(); ++placed)
      seen[placed].just_after = round_time_between(now, queue.empty() ? kNever : queue.next_time());
    if (held != nullptr && !seen.empty() && !is_running(seen.front().point)) break;
    if (held == nullptr && cycle_ != nullptr && simulation_.is_at_arrival() && is_idle(simulation_)) break;
  }
  return seen;
}

void Races::for_each_race(const Probe& probe, const Visit& visit) {
  races_jobs_ = false;
  if (can_race_ && (probe.fault.point.question != Question::asking_again || place_repeat(probe, visit)))
    race_after({probe.fault}, visit);
}

void Races::for_each_race_of_jobs(const Visit& visit) {
  races_jobs_ = true;
  if (can_race_) race_after({}, visit);
  races_jobs_ = false;  // two services can race for one job
  if (can_race_ && (board_.has_conditions || board_.has_statuses)) race_after({}, visit);
}

void Races::race_after(const Schedule& schedule, const Visit& visit) {
  unpaused_ = observe(schedule, nullptr);
  const std::vector<Sighting>& seen = unpaused_;
  std::vector<JobId> jobs;
  std::vector<FaultPoint> attempts;
  for (auto first = seen.begin(); first != seen.end(); ++first) {
    const FaultPoint& point = first->point;
    if (point.question != Question::pausing) continue;
    std::vector<SubscriberId> rivals;  // of the attempts that it could meet
    for (auto each = first; each != seen.end(); ++each) {
      const SubscriberId rival = board_.subscriber_at(each->point);
      if (!std::ranges::contains(rivals, rival) && is_rival(each->point, point)) rivals.push_back(rival);
    }
    if (rivals.empty()) continue;
    const auto is_own = [&](const FaultPoint& each) { return is_same_attempt(each, point); };
    if (std::none_of(attempts.begin(), attempts.end(), is_own)) {
      if (std::find(jobs.begin(), jobs.end(), point.job) == jobs.end()) jobs.push_back(point.job);
      const auto of_job = std::count_if(attempts.begin(), attempts.end(), [&](const FaultPoint& each) {
        return each.job == point.job && board_.subscriber_at(each) == board_.subscriber_at(point);
      });
      const auto rank = static_cast<std::size_t>(
          std::count_if(jobs.begin(), std::find(jobs.begin(), jobs.end(), point.job), [&](JobId job) {
            if (board_.has_services) return &end_rules_of(board_, job) == &end_rules_of(board_, point.job);
            return !board_.shares_entities || &board_.users_of(job) == &board_.users_of(point.job);
          }));
      if (rank >= kMostRacedJobs || static_cast<std::size_t>(of_job) >= kMostRacedAttempts) continue;
      attempts.push_back(point);
    }
    for (const SubscriberId rival : rivals) {
      if (!pause_at(schedule, *first, rival, visit)) return;
    }
  }
}

// The second copy follows the first by as long as the first takes to reach each of its steps.
bool Races::place_repeat(const Probe& probe, const Visit& visit) {
  const Schedule schedule{probe.fault};
  std::optional<Sighting> first;
  std::optional<Duration> last;
  for (const Sighting& each : observe(schedule, nullptr)) {
    if (each.point.job != probe.fault.point.job) continue;
    if (!first) first = each;
    const Duration delay = each.at - first->at;
    if (!is_same_attempt(each.point, first->point)) continue;
    if (each.point.question == Question::pausing && !outlast_holds(probe, each, delay, visit)) return false;
    if (delay == last) continue;
    last = delay;
    if (delay <= options_.assumed(board_).retry_within && !visit(with_duration(schedule, delay), {}))
      return false;
  }
  return true;
}

// The attempt pauses until a claim that it made earlier has expired, and the second copy arrives just then.
// `age` is the time since the attempt's first step with a key.
bool Races::outlast_holds(const Probe& probe, const Sighting& held, Duration age, const Visit& visit) {
  for (const BoardStep& step : std::span(board_.handler_at(held.point)->steps).first(held.point.step)) {
    if (step.hold == kEndless) continue;
    for (const Duration expired : just_past({step.hold}, 0s, longest_pause_)) {
      if (age + expired > options_.assumed(board_).retry_within) continue;
      const Schedule late = with_duration({probe.fault}, age + expired);
      if (!visit(with_pause(late, held.point, std::min(expired + 1s, longest_pause_)), {})) return false;
    }
  }
  return true;
}

bool Races::pause_at(const Schedule& schedule, const Sighting& first, SubscriberId rival,
                     const Visit& visit) {
  // Each pause that this adds begins at first.at or later, so all its runs are alike until then.
  fork_ = options_.reuses_episodes ? Fork{first.at, schedule.size()} : Fork{};
  Time judged = kNever;
  for (const Sighting& second : observe(with_pause(schedule, first.point, longest_pause_), &first, rival)) {
    if (second.just_after <= first.at) continue;
    const Schedule once = with_pause(schedule, first.point, second.just_after - first.at);
    if (std::exchange(judged, second.just_after) != second.just_after && !visit(once, fork_)) return false;
    if (second.point.question != Question::pausing) continue;
    Time resumed = kNever;
    for (const Sighting& third : observe(with_pause(once, second.point, longest_pause_), &second,
                                         board_.subscriber_at(first.point))) {
      if (third.point.question == Question::pausing || third.just_after <= second.at) continue;
      if (std::exchange(resumed, third.just_after) == third.just_after) continue;
      if (!visit(with_pause(once, second.point, third.just_after - second.at), fork_)) return false;
    }
  }
  return true;
}

}  // namespace ackboard
