#include "sim/search/timers.hpp"

#include <algorithm>

#include "sim/parts/broker.hpp"

namespace ackboard {
namespace {

void add_timers(const Board& board, std::size_t at, std::vector<Duration>& timers) {
  const Part& part = board.parts[at];
  for (const ParamSpec& spec : part.kind->params()) {
    if (spec.type != ParamType::duration && spec.type != ParamType::durations) continue;
    if (spec.in_vain != nullptr && !spec.in_vain(board, at).empty()) continue;
    const Value value = spec.get(part.params);
    if (const auto* one = std::get_if<Duration>(&value)) timers.push_back(*one);
    if (const auto* list = std::get_if<SharedList<Duration>>(&value))
      timers.insert(timers.end(), list->begin(), list->end());
  }
  for (const BoardStep& step : board.steps_of(part)) {
    if (step.destination != kNoDestination)
      timers.push_back(board.destinations[index(step.destination)].delay);
    if (step.link != kNoLink && !board.links[index(step.link)].to_store) timers.push_back(step.timeout);
    const std::span<const ParamSpec> options = step.kind->options();
    for (std::size_t option = 0; option < options.size(); ++option) {
      if (options[option].type == ParamType::duration) timers.emplace_back(step.options.at(option));
    }
  }
}

}  // namespace

std::vector<Duration> timers_of(const Board& board) {
  std::vector<Duration> timers;
  for (std::size_t at = 0; at < board.parts.size(); ++at) {
    if (board.parts[at].first_replica == at) add_timers(board, at, timers);
  }
  // A broker gives up on a connection at most three heartbeat intervals after its last traffic.
  for (const Link& link : board.links) timers.push_back(std::min(link.heartbeat, kLongestDuration / 3) * 3);
  std::erase_if(timers,
                [](Duration timer) { return timer == Duration::zero() || timer >= kLongestDuration; });
  std::sort(timers.begin(), timers.end());
  timers.erase(std::unique(timers.begin(), timers.end()), timers.end());
  return timers;
}

std::vector<Duration> just_past(const std::vector<Duration>& timers, Duration shortest, Duration longest) {
  std::vector<Duration> past;
  for (const Duration timer : timers) {
    const Duration duration = timer + edge_of(timer);
    if (duration > shortest && duration < longest) past.push_back(duration);
  }
  return past;
}

Duration shortest_wait(const Board& board) {
  Duration longest = 10ms;
  for (const Link& link : board.links) longest = std::max(longest, link.round_trip);
  return longest;
}

std::vector<Duration> durations_around_deadlines(Simulation& simulation, Time start, const Injection& fault,
                                                 int waits) {
  EventQueue<Event>& queue = simulation.state().queue;
  const Duration wait = shortest_wait(simulation.board());
  while (queue.has_until(start) && simulation.step()) {
  }
  // Slow work takes its usual time too, so the fault's own duration begins that much later.
  Time end = kNever;
  queue.for_each([&](Time at, std::uint64_t, const Event& event) {
    if ((event.signal == Signal::work_done || event.signal == Signal::step_done) &&
        at >= later(start, fault.amount))
      end = std::min(end, at);
  });
  if (fault.point.question != Question::working || end == kNever) end = later(start, fault.amount);
  start = end - fault.amount;
  std::vector<Duration> durations;
  int waits_left = 0;  // since the last deadline
  Duration longest_gap{};
  for (Time now = std::max(start, simulation.now()); now < end;) {
    const Time next = std::min(queue.empty() ? kNever : queue.next_time(), end);
    const bool is_long = next - now > std::max(wait, std::min((now - start) / 4, longest_gap / 4 * 5));
    longest_gap = std::max(longest_gap, next - now);
    if (next - now > wait && (waits_left-- > 0 || (is_long && !durations.empty())))
      durations.push_back(now - start + edge_of(next - now));
    // The keys of many jobs expire one after the other, and the first stands for those that follow closely.
    while (is_long && now < next) {
      const Time deadline = std::min(next, next_expiry(simulation, now + (now - start) / 64));
      if (deadline < end) durations.push_back(deadline - start - edge_of(deadline - now));
      if (deadline < next) durations.push_back(deadline - start + edge_of(next - deadline));
      now = deadline;
      waits_left = waits;
    }
    if (next == end || !simulation.step()) break;
    now = std::max(now, next);
  }
  std::sort(durations.begin(), durations.end());
  return durations;
}

std::uint64_t situation_of(const Simulation& simulation, const Assumptions& assumed) {
  const Time now = simulation.now(), expiry = next_expiry(simulation, now);
  std::uint64_t order = magnitude_of(expiry - now);
  for (const Time end :
       {expiry, later(now, assumed.outage.value_or(0s)), later(now, assumed.pause.value_or(0s))}) {
    order = order * 4096 + (expiry < end ? 2048 : 0);
    simulation.state().queue.for_each(
        [&](Time at, std::uint64_t, const Event&) { order += at < end ? 1U : 0U; });
  }
  return simulation.situation_hash().low + order;
}

Time next_expiry(const Simulation& simulation, Time after, bool with_windows) {
  const State& state = simulation.state();
  const Board& board = simulation.board();
  Time first = kNever;
  const auto add = [&](Time end) { first = end > after ? std::min(first, end) : first; };
  for (std::size_t at = 0; at < board.parts.size(); ++at) {
    const Part& part = board.parts[at];

    for (std::uint32_t key = state.parts[at].oldest_key; key != kNone; key = state.kept[key].next)
      add(later(state.kept[key].at, part.key_lifetime));
    const auto* broker =
        with_windows && board.known > 0 ? std::any_cast<BrokerParams>(&part.params) : nullptr;
    if (broker == nullptr || !broker->drops_repeats_for) continue;
    for (const RouteId route : part.routes) {
      for (std::size_t row = board.routes[index(route)].known_at; row < state.known.size();
           row += board.known)
        add(later(state.known[row], *broker->drops_repeats_for));
    }
  }
  for (const StoreRow& row : state.store_rows) add(row.expires);
  return first;
}

Duration marker_lifetime(const Board& board, const BoardStep& step) {
  if (step.role == StepRole::records && step.link != kNoLink) {
    const Part& store = board.parts[index(board.links[index(step.link)].server)];
    return store.kind->keeps_records ? store.key_lifetime : kEndless;
  }
  const std::span<const ParamSpec> options = step.kind->options();
  for (std::size_t at = 0; at < options.size(); ++at) {
    if (options[at].type == ParamType::duration) return Duration{step.options.at(at)};
  }
  return kEndless;
}

Duration shortest_time_to_live(const Board& board) {
  Duration shortest = kEndless;
  for (const Part& part : board.parts) shortest = std::min(shortest, find_duration(part, "time_to_live"));
  return shortest;
}

Time round_time_between(Time after, Time before) {
  for (Duration unit = 1ms; unit > Duration::zero(); unit /= 10) {
    const Time next = later(after, unit - (after - kStart) % unit);
    if (next < before) return next;
  }
  return after;
}

}  // namespace ackboard
