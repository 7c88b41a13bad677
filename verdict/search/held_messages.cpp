#include "verdict/search/held_messages.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <tuple>

#include "sim/search/fault_menu.hpp"
#include "sim/search/timers.hpp"

namespace ackboard {
namespace {

// A series of retries can have many more, of which the later ones add no order.
constexpr std::size_t kMostOvertakingRuns = 40;

void start_observing(Simulation& simulation, std::uint64_t seed, const Schedule& schedule) {
  simulation.reset(
      {.seed = seed, .event_limit = 30 * usual_run_length(simulation.board()), .has_long_faults = true});
  simulation.inject(schedule);
}

// A queue, a route, a copy and an attempt.
using HandlerRun = std::tuple<std::uint8_t, RouteId, std::uint32_t, std::uint32_t>;

// Adds a hold for each run that is not `covered`. Returns the runs that begin before the held message's own.
std::set<HandlerRun> add_overtaking_handlers(Simulation& simulation, std::uint64_t seed, HeldMessage& held,
                                             const std::set<HandlerRun>& covered) {
  const Schedule schedule{{held.point, held.longest}};
  start_observing(simulation, seed, schedule);
  std::vector<FaultPoint> points;
  simulation.watch(&points, only(Question::pausing) | only(Question::travelling));
  while (!std::ranges::contains(points, held.point) && simulation.step()) held.at = simulation.now();
  points.clear();
  const Time end = later(held.at, held.longest);
  EventQueue<Event>& queue = simulation.state().queue;
  std::map<HandlerRun, std::size_t> runs;
  std::set<HandlerRun> earlier;
  bool is_delivered = false;
  while (runs.size() < kMostOvertakingRuns && queue.has_until(end - 1ns) && simulation.step()) {
    if (!simulation.instant_is_over()) continue;
    const Time next = queue.empty() ? end : std::min(queue.next_time(), end);
    for (const FaultPoint& point : points) {
      if (point.job != held.point.job || point.question != Question::pausing) continue;
      const HandlerRun handler{point.queue, point.route, point.copy, point.number};
      if (covered.contains(handler)) continue;
      is_delivered |=
          point.queue == held.point.queue && point.route == held.point.route && point.copy == held.point.copy;
      if (!is_delivered) earlier.insert(handler);
      const Duration hold = round_time_between(simulation.now(), next) - held.at;
      const auto [run, is_new] = runs.try_emplace(handler, runs.size());
      if (is_new) {
        held.until_begun.push_back(hold);
        held.until_done.push_back(hold);
      }
      held.until_done[run->second] = hold;
    }
    points.clear();
  }
  simulation.watch(nullptr);
  return earlier;
}

}  // namespace

std::vector<HeldMessage> held_messages(const Board& board, const SearchOptions& options,
                                       const std::vector<JobId>& jobs) {
  const Duration pause = options.assumed(board).pause.value_or(0s);
  if (!board.has_services || pause == 0s) return {};
  const Duration longest = options.assume.pause ? pause : sum_of(pause, board.longest_delay);
  const FaultMenu menu(board, options, {});
  Simulation simulation(board);
  const Schedule none;
  start_observing(simulation, options.seed, none);
  std::vector<FaultPoint> points;
  simulation.watch(&points, only(Question::crossing));
  std::vector<HeldMessage> all;
  for (; simulation.step(); points.clear()) {
    for (FaultPoint point : points) {
      point.question = Question::travelling;
      if (Crossing{point.what} == Crossing::delivery && point.number == 1 &&
          std::ranges::contains(jobs, point.job) && menu.kind_at(point) != nullptr)
        all.push_back({point, simulation.now(), longest});
    }
  }
  simulation.watch(nullptr);
  std::vector<HeldMessage> in_queues;
  for (HeldMessage& held : all) {
    HeldMessage in_queue = held;
    in_queue.point.after = true;
    const std::set<HandlerRun> covered = add_overtaking_handlers(simulation, options.seed, held, {});
    add_overtaking_handlers(simulation, options.seed, in_queue, covered);
    if (!in_queue.until_done.empty()) in_queues.push_back(std::move(in_queue));
  }
  all.insert_range(all.end(), in_queues);
  return all;
}

}  // namespace ackboard
